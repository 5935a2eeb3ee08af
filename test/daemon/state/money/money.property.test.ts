// Property test with random users and actions, changing prices, and duplicated or late messages. Every
// outcome and charge must match an independent model of the accounts and prices.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type CommandId,
  type JobId,
  type PriceName,
  type ReservationId,
  type UserId,
  userAccount,
} from "#domain/ids.ts";
import type { FinalState } from "#domain/jobs/charges/page-count-evidence.ts";
import { type DocumentFacts, type Page, plainTicket, type Ticket } from "#domain/jobs/document.ts";
import { type Account, spendableCredit } from "#domain/money/account.ts";
import { findUnbalancedCurrency, isMoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command, Outcome } from "#state/commands.ts";
import { keys } from "#state/storage/keys.ts";
import { fc } from "#test/runner/properties.ts";
import type { PriceList, SampleOrder } from "../jobs/price-list.ts";
import { amelie, byBox, createSchool, hall, jobOf, operator, printedEvidence } from "../school.ts";
import { box, type World } from "../world.ts";
import * as book from "./money-model.ts";

type MoneyAct = Command<"top-up"> | Command<"adjust">;

/**
 * Generates a random page, but never an A3 page. The way printers count A3 pages is a concern of
 * page-count-evidence.ts, which interprets their page counts, and not of pricing.
 */
const page: fc.Arbitrary<Page> = fc.record({
  color: fc.boolean(),
  size: fc.constantFrom("a4", "other", "a5"),
});
const anyOptions: fc.Arbitrary<SampleOrder> = fc.record({
  copies: fc.integer({ min: 1, max: 3 }),
  black: fc.boolean(),
  numberUp: fc.constantFrom(1, 2),
});
const finals: readonly FinalState[] = ["completed", "aborted", "canceled", "unknown"];
/** Prices and factors chosen so that rounding matters. */
const priceList: fc.Arbitrary<PriceList> = fc.record({
  mono: fc.integer({ min: 1, max: 999 }),
  color: fc.integer({ min: 1, max: 2999 }),
  sizes: fc.record({ other: fc.integer({ min: 1, max: 2500 }) }),
});

/** A printer that supports every option. */
const fullCapabilities: Capabilities = {
  makeModel: "Test",
  formats: ["application/pdf"],
  color: true,
  duplex: true,
  copies: 99,
  media: [],
  colorModes: ["auto", "color", "monochrome"],
  numberUp: [1, 2],
  askedAt: 1,
};

/** The state under test, together with the model that predicts its outcomes. */
class Scenario {
  readonly world: World;
  readonly people: book.Person[];
  readonly #papers: { readonly job: JobId; readonly paper: book.Paper }[] = [];
  readonly #releases: { readonly id: ReservationId; readonly release: book.Release }[] = [];
  readonly #moves: { readonly command: MoneyAct; readonly person: book.Person; answer: Outcome }[] = [];
  #list: PriceList = { mono: 500, color: 2000, sizes: { a3: 2000 } };
  #serial = 0;

  constructor() {
    this.world = createSchool(money(0));
    this.world.must({ name: "report-printer", by: byBox, printer: hall, capabilities: fullCapabilities });
    this.people = [amelie, "u-bob", "u-chloe"].map((user, i) => ({
      user: user as UserId,
      limited: i < 2,
      balance: 0,
      reserved: 0,
    }));
    for (const { user, limited } of this.people.slice(1))
      this.world.must({
        name: "add-user",
        by: operator,
        user,
        login: user.slice(2),
        displayName: user,
        limited,
      });
  }

  move(who: number, amount: number, name: MoneyAct["name"]): void {
    const person = pick(this.people, who)!;
    const id = `c-${this.#serial++}` as CommandId;
    const command = {
      name,
      by: operator,
      id,
      user: person.user,
      amount: money(amount),
      reason: "r",
    } as MoneyAct;
    const answer = this.#expect(command, book.predictMove(person, amount));
    if (!isRefusal(answer)) person.balance += amount;
    this.#moves.push({ command, person, answer });
  }

  /**
   * Sends an earlier top-up or adjustment again. If it was refused the first time, it left no record, and so
   * is decided afresh.
   */
  moveAgain(which: number, otherwise: boolean): void {
    const move = pick(this.#moves, which);
    if (!move) return;
    const { command, person, answer } = move;
    const repeated = otherwise ? { ...command, amount: money(command.amount + 1) } : command;
    if (!isRefusal(answer)) {
      const same = this.#expect(repeated, otherwise ? "command-conflict" : "done");
      if (!otherwise) assert.deepEqual(same, answer, "the same act has the same answer");
      return;
    }
    move.answer = this.#expect(command, book.predictMove(person, command.amount));
    if (!isRefusal(move.answer)) person.balance += command.amount;
  }

  limit(who: number, limited: boolean): void {
    const person = pick(this.people, who)!;
    const answer = this.#expect(
      { name: "change-user", by: operator, user: person.user, change: { limited } },
      book.predictLimitChange(person, limited),
    );
    if (!isRefusal(answer)) person.limited = limited;
  }

  reprice(list: PriceList): void {
    this.#list = list;
    const profile = {
      name: "default" as PriceName,
      mono: money(list.mono),
      color: money(list.color),
      sizes: list.sizes,
    };
    this.world.must({ name: "set-price", by: operator, profile });
  }

  send(who: number, pages: readonly Page[]): void {
    const owner = pick(this.people, who)!;
    const facts: DocumentFacts = { pages, copiesInside: 1, engine: "test" };
    const job = jobOf(`j${this.#serial++}`, facts, "named", owner.user);
    this.world.must({ name: "accept-job", by: byBox, job });
    this.#papers.push({
      job: job.id,
      paper: { owner, pages, state: "held", attempts: 0, givenUp: new Set() },
    });
  }

  release(which: number, options: SampleOrder, shown: "nothing" | "the price" | "another"): void {
    const found = pick(this.#papers, which);
    if (!found) return;
    const { job, paper } = found;
    const price = book.priceNow(paper, options, this.#list);
    const seen = { nothing: undefined, "the price": price, another: price + 1 }[shown];
    const ticket: Ticket = {
      ...plainTicket,
      copies: options.copies,
      numberUp: options.numberUp,
      color: options.black ? "monochrome" : "auto",
    };
    const reserve = { name: "reserve", by: operator, job, printer: hall, ticket, settler: box } as const;
    const answer = this.#expect(
      seen === undefined ? reserve : { ...reserve, shown: money(seen) },
      book.predictRelease(paper, price, seen),
    );
    if (isRefusal(answer)) return;
    const release = book.release(paper, options, this.#list);
    assert.equal(answer.quote.total, release.price, "what is set aside is the price of that moment");
    this.#releases.push({ id: answer.id, release });
  }

  /** Releases a job when the user has exactly enough credit, or 0.0001 too little. */
  releaseToThePenny(which: number, options: SampleOrder, missing: number): void {
    const paper = pick(this.#papers, which)?.paper;
    if (!paper) return;
    const { balance, reserved } = paper.owner;
    const amount = book.priceNow(paper, options, this.#list) - missing - (balance - reserved);
    if (amount !== 0) this.move(this.people.indexOf(paper.owner), amount, "adjust");
    this.release(which, options, "nothing");
  }

  settle(which: number, impressions: number | undefined, final: FinalState, sent: boolean): void {
    const found = pick(this.#releases, which);
    if (!found) return;
    const { id, release } = found;
    // A person stops these prints, so they leave no rest. The simulator audits jams.
    const evidence = { ...printedEvidence(impressions, final), sent, stoppedBy: operator };
    const answer = this.world.execute({ name: "settle", by: byBox, reservation: id, evidence });
    assert.equal(isRefusal(answer), release.state !== "open", "a reservation ends once");
    if (isRefusal(answer)) return;
    const printedSides = book.settle(release, evidence);
    assert.deepEqual([answer.charged, answer.heldAgain], [printedSides.charged, printedSides.heldAgain]);
    assert.equal(answer.charged + answer.refunded, release.price);
  }

  void(which: number): void {
    const found = pick(this.#releases, which);
    if (!found) return;
    const { id, release } = found;
    const job = id.split(".")[0] as JobId;
    const answer = this.world.execute({ name: "void", by: byBox, reservation: id, job, reason: "r" });
    if (release.state === "open") book.giveUp(release);
    else if (release.state === "settled") assert.ok(isRefusal(answer), "what is settled is not voided");
  }

  /**
   * Cancels the reservation of a job's next release attempt before it is made, so that the attempt cannot
   * commit if it arrives later.
   */
  voidAhead(which: number): void {
    const found = pick(this.#papers, which);
    if (!found) return;
    const { job, paper } = found;
    const attempt = paper.attempts + 1;
    const reservation = `${job}.${box}.1.${attempt}` as ReservationId;
    this.#expect(
      { name: "void", by: byBox, reservation, job, reason: "r" },
      paper.state === "gone" ? "job-not-found" : "done",
    );
    paper.givenUp.add(attempt);
  }

  cancel(which: number): void {
    const found = pick(this.#papers, which);
    if (!found) return;
    const { job, paper } = found;
    const expected = { held: "done", printing: "job-not-possible", gone: "job-not-found" } as const;
    const answer = this.#expect(
      { name: "cancel-job", by: operator, job, reason: "unwanted" },
      expected[paper.state],
    );
    if (!isRefusal(answer)) paper.state = "gone";
  }

  #expect<N extends Command["name"]>(command: Command<N>, expected: book.ExpectedOutcome): Outcome<N> {
    const answer = this.world.execute(command);
    assert.equal(
      isRefusal(answer) ? answer.refused : "done",
      expected,
      `${JSON.stringify(command)} → ${JSON.stringify(answer)}`,
    );
    return answer;
  }
}

const pick = <T>(list: readonly T[], which: number): T | undefined => list[which % list.length];

type Act = Exclude<keyof Scenario, "world" | "people">;
type Arbitraries<Args extends readonly unknown[]> = { [I in keyof Args]: fc.Arbitrary<Args[I]> };

interface ScenarioStep {
  readonly act: Act;
  readonly args: readonly unknown[];
}

const stepOf = <A extends Act>(
  act: A,
  ...args: Arbitraries<Parameters<Scenario[A]>>
): fc.Arbitrary<ScenarioStep> =>
  fc.record({ act: fc.constant(act), args: fc.tuple(...(args as fc.Arbitrary<unknown>[])) });

const anyPerson = fc.nat(2);
const anyIndex = fc.nat(99);
const often = <T>(arbitrary: fc.Arbitrary<T>): fc.WeightedArbitrary<T> => ({ weight: 3, arbitrary });

const anyStep = fc.oneof(
  often(stepOf("move", anyPerson, fc.integer({ min: 1, max: 30_000 }), fc.constant("top-up"))),
  stepOf("move", anyPerson, fc.integer({ min: -20_000, max: 20_000 }).filter(Boolean), fc.constant("adjust")),
  stepOf("moveAgain", anyIndex, fc.boolean()),
  stepOf("limit", anyPerson, fc.boolean()),
  stepOf("reprice", priceList),
  often(stepOf("send", anyPerson, fc.array(page, { minLength: 1, maxLength: 6 }))),
  often(stepOf("release", anyIndex, anyOptions, fc.constantFrom("nothing", "the price", "another"))),
  stepOf("releaseToThePenny", anyIndex, anyOptions, fc.nat(1)),
  often(
    stepOf(
      "settle",
      anyIndex,
      fc.option(fc.nat(20), { nil: undefined }),
      fc.constantFrom(...finals),
      fc.boolean(),
    ),
  ),
  stepOf("void", anyIndex),
  stepOf("voidAhead", anyIndex),
  stepOf("cancel", anyIndex),
);

function audit({ world, people }: Scenario): void {
  assert.deepEqual(world.breaches(), []);
  for (const person of people) {
    const account = world.get(keys.account(userAccount(person.user))) as Account;
    assert.deepEqual(
      [account.balance, account.reserved, account.limited],
      [person.balance, person.reserved, person.limited],
    );
    assert.ok(!person.limited || (account.balance >= account.reserved && spendableCredit(account) >= 0));
    const legs = world.rows
      .filter(isMoneyRow)
      .flatMap((row) => row.legs)
      .filter((leg) => leg.account === account.id);
    assert.deepEqual(
      legs.map((leg) => leg.n),
      legs.map((_, i) => i + 1),
      "the counter is dense",
    );
    let running = 0;
    for (const leg of legs) assert.equal(leg.balance, (running += leg.amount));
    assert.equal(running, account.balance, "balance is the sum of its rows");
  }
  for (const row of world.rows.filter(isMoneyRow)) assert.equal(findUnbalancedCurrency(row.legs), undefined);
}

test("under random actions and repeated or late commands, each print is charged once, at the prices in force on release", async () => {
  await fc.assert(
    fc.property(fc.array(anyStep, { maxLength: 80, size: "max" }), (list) => {
      const town = new Scenario();
      for (const { act, args } of list)
        (town[act] as (...args: readonly unknown[]) => void).call(town, ...args);
      audit(town);
    }),
    { numRuns: 600 },
  );
});
