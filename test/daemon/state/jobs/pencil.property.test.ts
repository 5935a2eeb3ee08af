// Property test that compares the product with an independent model written from the manual. It compares
// prices; the quotas of users, departments and activities; and both kinds of credit, the user's own money and
// granted credit.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type CommandId,
  type JobId,
  type PriceName,
  type ReservationId,
  refundCommandId,
} from "#domain/ids.ts";
import { plainTicket, type Ticket } from "#domain/jobs/document.ts";
import { type QuotaOwner, quotaAccount, spanAt } from "#domain/limits/quota.ts";
import { type Account, ownMoney } from "#domain/money/account.ts";
import { money } from "#domain/money/money.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { computeCurrentCredit } from "#state/money/current-credit.ts";
import { keys } from "#state/storage/keys.ts";
import { fc } from "#test/runner/properties.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import {
  acceptTestJob,
  amelie,
  asAmelie,
  operator as by,
  byBox,
  createSchool,
  hall,
  jobOf,
  printedEvidence,
} from "../school.ts";
import { box, type World } from "../world.ts";
import {
  AccountModel,
  calculateUse,
  type Limit,
  type PageKind,
  type PaidPrint,
  type PrintOptions,
  type Tariff,
} from "./pricing-model.ts";

const zone = "Europe/Paris";
const fullCapabilities: Capabilities = {
  makeModel: "Test",
  formats: ["application/pdf"],
  color: true,
  duplex: true,
  copies: 99,
  media: [],
  askedAt: 1,
  colorModes: ["auto", "color", "monochrome"],
  finishes: ["staple", "fold-half"],
  paperTypes: ["cardstock"],
};
const dayMs = 86_400_000;
const noon = Date.UTC(2026, 7, 25, 12);

const owners: Readonly<Record<Limit["owner"], QuotaOwner>> = {
  user: { kind: "user", name: amelie },
  department: { kind: "department", name: "physics" },
  activity: { kind: "activity", name: "P-2026" },
};
const inPermille = (typed: string): number => Math.round(Number(typed) * 1000);

/** One user with a department and an activity, in both the real state and the model. */
class SchoolOffice {
  readonly world: World = createSchool(money(0));
  readonly notebook: AccountModel;
  readonly #limits: readonly Limit[];
  readonly #tariff: Tariff;
  readonly #paid: {
    readonly reservation: ReservationId;
    readonly price: number;
    readonly paid: PaidPrint;
  }[] = [];
  #serial = 0;

  constructor(limits: readonly Limit[], tariff: Tariff) {
    this.#limits = limits;
    this.#tariff = tariff;
    this.notebook = new AccountModel(limits);
    const { world } = this;
    world.now = noon;
    world.must({ name: "report-printer", by: byBox, printer: hall, capabilities: fullCapabilities });
    const groups = tariff.groups.map((_, i) => `group ${i}`);
    world.must({
      name: "change-user",
      by,
      user: amelie,
      change: { department: "physics", activities: ["P-2026"], groups },
    });
    const profile = {
      name: "default" as PriceName,
      mono: money(tariff.mono),
      color: money(tariff.color),
      sizes: { a5: inPermille(tariff.a5), a3: inPermille(tariff.a3) },
      duplex: inPermille(tariff.duplex),
      sheet: money(tariff.sheet),
      finishing: money(tariff.finishing),
      finishes: { fold: money(tariff.fold) },
      paperTypes: { cardstock: money(tariff.card) },
      groups: Object.fromEntries(tariff.groups.map((share, i) => [`group ${i}`, inPermille(share)])),
    };
    world.must({ name: "set-price", by, profile });
    for (const [kind, theirs] of Map.groupBy(limits, ({ owner }) => owner)) {
      const byUnit = theirs.map(({ unit, limit }) => [unit === "sheets" ? "pages" : unit, limit] as const);
      const sheets = theirs.some(({ unit }) => unit === "sheets") ? { sheets: true as const } : {};
      const { span } = theirs[0] as Limit;
      world.must({
        name: "set-quota",
        by,
        quota: { owner: owners[kind], limits: Object.fromEntries(byUnit), span, zone, ...sheets },
      });
    }
  }

  get #now(): Date {
    return new Date(this.world.now);
  }

  #id = (): CommandId => `c-${this.#serial++}` as CommandId;

  topUp(amount: number): void {
    this.world.must({
      name: "top-up",
      by,
      id: this.#id(),
      user: amelie,
      amount: money(amount),
      reason: "cash",
    });
    this.notebook.own += amount;
  }

  grant(amount: number, days: number): void {
    const day = (after: number): string =>
      new Date(this.world.now + after * dayMs).toISOString().slice(0, 10);
    const next = day(days + 1);
    this.world.must({
      name: "grant-credit",
      by,
      id: this.#id(),
      user: amelie,
      amount: money(amount),
      next,
      zone,
      reason: "term",
    });
    this.notebook.free.push({ amount, last: day(days) });
  }

  wait(days: number): void {
    this.world.now += days * dayMs;
  }

  /**
   * Prints a document. The printer stops after `printedPages` pages; stopping early is supported only for a
   * single copy.
   */
  print(document: readonly PageKind[], options: PrintOptions, printedPages: number): void {
    const { world, notebook } = this;
    const id = `j${this.#serial++}` as JobId;
    const ticket: Ticket = {
      ...plainTicket,
      copies: options.copies,
      color: options.black ? "monochrome" : "auto",
      ...(options.bothSides ? { sides: "two-sided-long-edge" } : {}),
      ...(options.staple ? { finishing: "staple" } : {}),
      ...(options.fold ? { finishes: ["fold-half"] } : {}),
      ...(options.card ? { paperType: "cardstock" } : {}),
    };
    acceptTestJob(world, { ...jobOf(id, { pages: document, copiesInside: 1, engine: "test" }), ticket });
    const all = calculateUse(document, options, this.#tariff);
    const lacking = notebook.findShortfalls(all, this.#now);
    const held = world.execute({ name: "reserve", by: asAmelie, job: id, printer: hall, settler: box });
    if (isRefusal(held))
      return assert.ok(lacking.has(lackOf(held)), `${JSON.stringify(held)}, by the manual ${[...lacking]}`);
    assert.equal(lacking.size, 0, `printed, by the manual it lacks ${[...lacking]}`);
    assert.equal(held.quote.total, all.price);
    const onWholeSheets = printedPages - (options.bothSides ? printedPages % 2 : 0);
    const isStopped =
      options.copies === 1 &&
      onWholeSheets > 0 &&
      printedPages < all.pages &&
      document.every(({ size }) => size !== "a3");
    const out = isStopped ? calculateUse(document, options, this.#tariff, onWholeSheets) : all;
    const evidence = isStopped ? printedEvidence(printedPages, "aborted") : printedEvidence(out.pages);
    const answer = world.must({ name: "settle", by: byBox, reservation: held.id, evidence });
    assert.equal(answer.charged, out.price);
    this.#paid.push({ reservation: held.id, price: out.price, paid: notebook.print(out, this.#now) });
  }

  refund(which: number): void {
    const { reservation, price, paid } = this.#paid[which % this.#paid.length] ?? {};
    if (!reservation || !paid || !price || paid.refunded) return;
    const command = {
      name: "refund",
      by,
      id: refundCommandId(reservation),
      user: amelie,
      reservation,
      amount: money(price),
      reason: "blank",
    };
    this.world.must(command as Parameters<World["must"]>[0]);
    this.notebook.refund(paid);
  }

  /** Asserts that the product shows the same values as the model. */
  audit(): void {
    const { world, notebook } = this;
    const account = computeCurrentCredit(
      world as Parameters<typeof computeCurrentCredit>[0],
      amelie,
      world.now,
    )?.account as Account;
    assert.deepEqual([ownMoney(account), account.granted ?? 0], [notebook.own, notebook.freeNow(this.#now)]);
    const left = this.#limits.map(({ owner, unit, span, limit }) => {
      const { first } = spanAt({ span, zone }, world.now);
      const counter = world.get(
        keys.account(quotaAccount(owners[owner], unit === "sheets" ? "pages" : unit, first)),
      ) as Account | undefined;
      return counter?.balance ?? limit;
    });
    assert.deepEqual(left, notebook.leftNow(this.#now));
  }
}

const lackOf = ({ refused, with: facts }: Refusal): string =>
  refused === "account-limit-reached"
    ? "credit"
    : refused === "quota-reached"
      ? String(facts?.["owner"])
      : refused;

const share = fc.constantFrom("0", "0.333", "0.5", "0.9", "1", "1.001", "2");
const tariff: fc.Arbitrary<Tariff> = fc.record({
  mono: fc.integer({ min: 1, max: 999 }),
  color: fc.integer({ min: 1, max: 2999 }),
  a5: fc.constantFrom("0.5", "0.705", "1"),
  a3: fc.constantFrom("1", "1.5", "2"),
  duplex: fc.constantFrom("0.9", "0.333", "1"),
  sheet: fc.constantFrom(0, 7, 50),
  finishing: fc.constantFrom(0, 133),
  groups: fc.array(share, { maxLength: 2 }),
  fold: fc.constantFrom(0, 71),
  card: fc.constantFrom(0, 333),
});
const limitOf = (owner: Limit["owner"]): fc.Arbitrary<readonly Limit[]> =>
  fc
    .record({
      span: fc.constantFrom("day", "week", "month", "year"),
      pages: fc.option(fc.nat(30), { nil: undefined }),
      color: fc.option(fc.nat(12), { nil: undefined }),
      amount: fc.option(fc.nat(30_000), { nil: undefined }),
      sheets: fc.boolean(),
    })
    .map(({ span, sheets, ...limits }) =>
      (["pages", "color", "amount"] as const).flatMap((unit) => {
        const limit = limits[unit];
        return limit === undefined
          ? []
          : [{ owner, unit: unit === "pages" && sheets ? "sheets" : unit, limit, span }];
      }),
    );
const limits = fc.tuple(limitOf("user"), limitOf("department"), limitOf("activity")).map((all) => all.flat());

const pageKind: fc.Arbitrary<PageKind> = fc.record({
  color: fc.boolean(),
  size: fc.constantFrom("a4", "a4", "a5", "a3"),
});
const anyOptions: fc.Arbitrary<PrintOptions> = fc.record({
  copies: fc.constantFrom(1, 1, 2, 3),
  black: fc.boolean(),
  bothSides: fc.boolean(),
  staple: fc.boolean(),
  fold: fc.boolean(),
  card: fc.boolean(),
});
type Act = (office: SchoolOffice) => void;
const acts: fc.Arbitrary<Act> = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.tuple(fc.array(pageKind, { minLength: 1, maxLength: 7 }), anyOptions, fc.nat(9)).map(
      (args): Act =>
        (office) =>
          office.print(...args),
    ),
  },
  {
    weight: 2,
    arbitrary: fc.integer({ min: 1, max: 20_000 }).map(
      (amount): Act =>
        (office) =>
          office.topUp(amount),
    ),
  },
  {
    weight: 2,
    arbitrary: fc.tuple(fc.integer({ min: 1, max: 9_000 }), fc.nat(9)).map(
      (args): Act =>
        (office) =>
          office.grant(...args),
    ),
  },
  fc.nat(99).map(
    (which): Act =>
      (office) =>
        office.refund(which),
  ),
  fc.integer({ min: 1, max: 9 }).map(
    (days): Act =>
      (office) =>
        office.wait(days),
  ),
);

test("three pages at 0.05 printed duplex with a 10 % duplex discount cost 0.135", () => {
  const list: Tariff = {
    mono: 500,
    color: 2000,
    a5: "1",
    a3: "2",
    duplex: "0.9",
    sheet: 0,
    finishing: 0,
    fold: 0,
    card: 0,
    groups: [],
  };
  const black = { color: false, size: "a4" } as const;
  const order: PrintOptions = {
    copies: 1,
    black: false,
    bothSides: true,
    staple: false,
    fold: false,
    card: false,
  };
  assert.equal(calculateUse([black, black, black], order, list).price, 1350);
  const office = new SchoolOffice([], list);
  office.topUp(1350);
  office.print([black, black, black], order, 0);
  office.audit();
  assert.equal(office.notebook.own, 0);
});

test("after any mix of prints, free credit and refunds, a user has the credit and quota left that the manual's rules give", async () => {
  await fc.assert(
    fc.property(limits, tariff, fc.array(acts, { maxLength: 25, size: "max" }), (given, list, all) => {
      const office = new SchoolOffice(given, list);
      for (const act of all) {
        act(office);
        office.audit();
      }
      assert.deepEqual(office.world.breaches(), []);
    }),
    { numRuns: isSweep ? 2_000 : 600 },
  );
});
