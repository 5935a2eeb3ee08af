// Tests charging for the pages that a copier counted. They are charged like prints, only once, and never
// beyond the credit limit. If the user is unknown, nobody is charged.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type CommandId,
  type CopierName,
  copyReservationId,
  type JobId,
  type PriceName,
  refundCommandId,
} from "#domain/ids.ts";
import type { Rule } from "#domain/limits/print-rule.ts";
import type { JobRow, MoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import type { CopierReview, CopierService } from "#domain/printers/copier.ts";
import type { CopiesAnswer } from "#state/decide/printers/copier-charges.ts";
import { computeCopierTerms } from "#state/queries/printers/copiers.ts";
import type { Query } from "#state/queries.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { amelie, byBox, createSchool, hall, operator } from "../school.ts";
import type { World } from "../world.ts";

const copier = "library" as CopierName;

interface CopiedPages {
  readonly mono?: number;
  readonly color?: number;
  readonly service?: CopierService;
  readonly nobody?: true;
  readonly review?: CopierReview;
}

function bookCopies(
  world: World,
  job: string,
  { mono = 0, color = 0, service = "copy", nobody, review }: CopiedPages,
): CopiesAnswer {
  const sides = [
    { color: false, size: "a4" as const, count: mono },
    { color: true, size: "a4" as const, count: color },
  ].filter(({ count }) => count > 0);
  return world.must({
    name: "book-copies",
    by: byBox,
    copier,
    job: job as JobId,
    number: 7,
    service,
    title: "Copies",
    sides,
    ...(nobody ? {} : { user: amelie }),
    ...(review ? { review } : {}),
  });
}

/** Creates a school with a copier. Copies cost 0.04 and 0.15, scans 0.01, and faxes 0.10. */
function withCopier(...of: Parameters<typeof createSchool>): World {
  const world = createSchool(...of);
  const prices = { mono: money(400), color: money(1500), scan: money(100), fax: money(1000) };
  world.must({ name: "set-price", by: operator, profile: { name: "default" as PriceName, copier: prices } });
  world.must({
    name: "set-copier",
    by: operator,
    copier: { name: copier, address: "192.0.2.30", printer: hall, interface: "counters" },
  });
  return world;
}

const jobs = (world: World): JobRow[] => world.rows.filter((row): row is JobRow => row.kind === "job");
const charges = (world: World): MoneyRow[] =>
  world.rows.filter((row): row is MoneyRow => row.kind === "charge");
const balance = (world: World): number =>
  (world.get(`/q/account/user.${amelie}`) as { balance: number }).balance;

test("seven copies cost seven times the copy price, and are recorded as copies", () => {
  const world = withCopier();
  assert.deepEqual(bookCopies(world, "c1", { mono: 7 }), { impressions: 7, charged: 2800 });
  assert.equal(balance(world), 50_000 - 2800);
  const [row] = jobs(world);
  assert.deepEqual(
    [row?.service, row?.impressions, row?.charged, row?.login, row?.printer],
    ["copy", 7, 2800, "amelie", hall],
  );
  assert.deepEqual(row?.report?.sides, { a4: [7, 0] });
  assert.deepEqual(world.breaches(), []);
});

test("scans and faxes have their own prices, and copies default to the print price", () => {
  const world = withCopier();
  assert.equal(bookCopies(world, "c1", { mono: 5, service: "scan" }).charged, 500);
  assert.equal(bookCopies(world, "c2", { mono: 2, service: "fax" }).charged, 2000);
  world.must({ name: "set-price", by: operator, profile: { name: "default" as PriceName, copier: {} } });
  assert.equal(bookCopies(world, "c3", { mono: 1, color: 1 }).charged, 2500);
  assert.equal(bookCopies(world, "c4", { mono: 5, service: "scan" }).charged, 0);
});

test("copies, scans and faxes count for their maker's department, even if free, and for none without a maker", () => {
  const world = withCopier();
  world.must({ name: "change-user", by: operator, user: amelie, change: { department: "physics" } });
  for (const service of ["copy", "scan", "fax"] as const) bookCopies(world, service, { mono: 1, service });
  world.must({ name: "set-price", by: operator, profile: { name: "default" as PriceName, copier: {} } });
  bookCopies(world, "free", { mono: 1, service: "scan" });
  bookCopies(world, "unknown", { mono: 1, service: "scan", nobody: true });
  assert.deepEqual(
    jobs(world).map(({ report }) => report?.department),
    ["physics", "physics", "physics", "physics", undefined],
  );
});

test("copier pages reported twice are charged once", () => {
  const world = withCopier();
  bookCopies(world, "c1", { mono: 7 });
  assert.equal(bookCopies(world, "c1", { mono: 7 }).isRepeat, true);
  assert.equal(balance(world), 50_000 - 2800);
  assert.equal(jobs(world).length, 1);
});

test("copies beyond the credit are a debt: the person is told once, and the next payment covers it first", () => {
  const world = withCopier(money(1000));
  assert.deepEqual(bookCopies(world, "c1", { mono: 7 }), { impressions: 7, charged: 2800 });
  bookCopies(world, "c2", { mono: 1 });
  assert.deepEqual([balance(world), terms(world)?.credit, world.breaches()], [-2200, 0, []]);
  assert.deepEqual(
    world.reader.get(keys.messages(amelie))?.map(({ facts }) => facts),
    [{ owes: 1 }],
  );
  world.must({
    name: "top-up",
    by: operator,
    id: "pay" as CommandId,
    user: amelie,
    amount: money(3000),
    reason: "cash",
  });
  assert.equal(terms(world)?.credit, 800);
  assert.deepEqual(world.breaches(), []);
});

test("photocopies made by no known user, or by either of two users, are listed for review and charged to nobody", () => {
  const world = withCopier();
  assert.equal(bookCopies(world, "c1", { mono: 3, nobody: true }).review, "copied-by-nobody");
  assert.equal(
    bookCopies(world, "c2", { mono: 2, nobody: true, review: "copied-by-two" }).review,
    "copied-by-two",
  );
  assert.equal(balance(world), 50_000);
  assert.deepEqual(
    jobs(world).map(({ user, charged, price, review }) => [user, charged, price, review]),
    [
      [undefined, 0, 1200, "copied-by-nobody"],
      [undefined, 0, 800, "copied-by-two"],
    ],
  );
  assert.equal(charges(world).length, 0);
});

test("copies count in quotas, scans do not, and a refund gives back the money and the quota pages", () => {
  const world = withCopier();
  const quota = {
    owner: { kind: "user", name: amelie },
    limits: { pages: 10 },
    span: "month",
    zone: "UTC",
  } as const;
  world.must({ name: "set-quota", by: operator, quota });
  const left = () => [...world.scan("/q/account/")].find(({ id }) => id.startsWith("quota."))?.balance;
  bookCopies(world, "c1", { mono: 7 });
  bookCopies(world, "c2", { mono: 5, service: "scan" });
  assert.equal(left(), 3);
  const [row] = charges(world);
  const reservation = copyReservationId("c1" as JobId);
  assert.equal(row?.reservation, reservation);
  const refund = {
    name: "refund",
    by: operator,
    id: refundCommandId(reservation),
    user: amelie,
    reservation,
    amount: money(2800),
  } as const;
  world.must({ ...refund, reason: "streaks" });
  assert.deepEqual([balance(world), left()], [50_000 - 500, 10]);
  assert.deepEqual(world.breaches(), []);
});

test("copies made without the right to copy are charged and listed for review", () => {
  const world = withCopier();
  world.must({ name: "set-right", by: operator, group: "*", ticks: { "copy-color": false } });
  assert.equal(bookCopies(world, "c1", { mono: 1 }).review, undefined);
  assert.equal(bookCopies(world, "c2", { color: 1 }).review, "copied-without-right");
});

test("somebody who may copy only in colour is listed for review only for black copies", () => {
  const world = withCopier();
  world.must({ name: "set-right", by: operator, group: "*", ticks: { copy: false } });
  assert.equal(bookCopies(world, "c1", { color: 1 }).review, undefined);
  assert.equal(bookCopies(world, "c2", { mono: 1, color: 1 }).review, "copied-without-right");
});

test("a copier stops offering a user scanning only when all three scan destinations are denied to them", () => {
  const world = withCopier();
  world.must({
    name: "set-right",
    by: operator,
    group: "*",
    ticks: { "scan-mail": false, "scan-file": false },
  });
  assert.equal(bookCopies(world, "c1", { mono: 1, service: "scan" }).review, undefined);
  assert.equal(terms(world)?.functions.includes("scan"), true);
  world.must({ name: "set-right", by: operator, group: "*", ticks: { "scan-efile": false } });
  assert.deepEqual(bookCopies(world, "c2", { mono: 1, service: "scan" }), {
    impressions: 1,
    charged: 100,
    review: "copied-without-right",
  });
  assert.equal(terms(world)?.functions.includes("scan"), false);
});

const rules = (world: World, ...all: readonly Omit<Rule, "id">[]): void =>
  void world.must({
    name: "set-rules",
    by: operator,
    zone: "UTC",
    rules: all.map((rule, i) => ({ id: `r${i}`, ...rule })),
  });
const terms = (world: World, query: Partial<Query<"copier-terms">> = {}) =>
  computeCopierTerms({ get: (key) => world.get(key), at: world.now, today: world.now } as StateReader, {
    name: "copier-terms",
    copier,
    user: amelie,
    ...query,
  });

test("print rules forcing black or refusing over 20 pages also limit photocopies, and copies that break them go to review", () => {
  const world = withCopier();
  rules(
    world,
    { when: { groups: ["pupils"] }, action: { do: "refuse" } },
    { when: {}, action: { do: "black" } },
    { when: { pagesOver: 20 }, action: { do: "refuse" } },
    { when: { title: "*" }, action: { do: "refuse" } },
  );
  assert.deepEqual(terms(world)?.functions, ["copy", "scan", "fax"]);
  assert.deepEqual(terms(world, { made: [{ color: false, size: "a4", count: 19 }] })?.functions, [
    "copy",
    "scan",
    "fax",
  ]);
  assert.deepEqual(terms(world, { made: [{ color: false, size: "a4", count: 20 }] })?.functions, [
    "scan",
    "fax",
  ]);
  assert.equal(bookCopies(world, "c1", { mono: 20 }).review, undefined);
  assert.equal(bookCopies(world, "c2", { mono: 21 }).review, "copied-without-right");
  assert.equal(bookCopies(world, "c3", { color: 1 }).review, "copied-without-right");
  assert.equal(bookCopies(world, "c4", { mono: 21, service: "scan" }).review, undefined);
});

test("a copier blocks colour if a print rule requires approval for it, and all copying once a low-quota rule refuses the user", () => {
  const world = withCopier();
  rules(
    world,
    { when: { color: true }, action: { do: "approve", approver: { kind: "class-head" } } },
    { when: { pagesLeftUnder: 10 }, action: { do: "refuse" } },
    { when: { label: "none" }, action: { do: "refuse" } },
  );
  const quota = {
    owner: { kind: "user", name: amelie },
    limits: { pages: 12 },
    span: "month",
    zone: "UTC",
  } as const;
  world.must({ name: "set-quota", by: operator, quota });
  assert.deepEqual(terms(world)?.functions, ["copy", "scan", "fax"]);
  assert.equal(bookCopies(world, "c1", { mono: 3 }).review, undefined);
  assert.deepEqual(terms(world)?.functions, ["scan", "fax"]);
});

test("a copier is locked outside its opening hours, and photocopies made at a forbidden hour are listed for review", () => {
  const world = withCopier();
  const night = { from: "00:00", to: "00:01" };
  rules(world, { when: { hours: { from: "08:00", to: "18:00" } }, action: { do: "refuse" } });
  const noon = Date.UTC(2026, 0, 5, 12);
  const evening = Date.UTC(2026, 0, 5, 20);
  const at = (job: string, madeAt: number) =>
    world.must({
      name: "book-copies",
      by: byBox,
      copier,
      job: job as JobId,
      number: 7,
      service: "copy",
      title: "Copies",
      user: amelie,
      madeAt,
      sides: [{ color: false, size: "a4", count: 1 }],
    }).review;
  assert.equal(at("c1", noon), "copied-without-right");
  assert.equal(at("c2", evening), undefined);
  rules(world);
  const open = { hours: [night], zone: "UTC" };
  world.must({ name: "set-printer", by: operator, printer: hall, uri: "folder:/paper/hall", open });
  assert.deepEqual(terms(world)?.functions, []);
  assert.equal(at("c3", noon), "copied-without-right");
});

test("a copier offers an optional activity, but opens without an answer", () => {
  const world = withCopier();
  const change = { activities: ["grant"], optionalActivities: ["grant"], asksActivity: true };
  world.must({ name: "change-user", by: operator, user: amelie, change });
  assert.deepEqual([terms(world)?.asksActivity, terms(world)?.offersActivity], [undefined, true]);
  assert.equal(terms(world, { activity: "grant" })?.offersActivity, undefined);
});

test("a copier asks the user for a required billing code, unless a rule sets one", () => {
  const world = withCopier();
  assert.equal(terms(world)?.asksActivity, undefined);
  world.must({
    name: "change-user",
    by: operator,
    user: amelie,
    change: { activities: ["P-12", "P-13"], asksActivity: true },
  });
  assert.equal(terms(world)?.asksActivity, true);
  assert.equal(terms(world, { activity: "P-99" })?.asksActivity, true);
  assert.equal(terms(world, { activity: "P-13" })?.asksActivity, undefined);
  rules(world, { when: {}, action: { do: "activity", activity: "P-12" } });
  assert.equal(terms(world)?.asksActivity, undefined);
  bookCopies(world, "c1", { mono: 1 });
  assert.equal(jobs(world)[0]?.activity, "P-12");
});

test("a rule that changes the price also holds for copies, and for the price that the copier shows", () => {
  const world = withCopier();
  rules(world, { when: {}, action: { do: "price", permille: 500 } });
  assert.equal(terms(world)?.prices.copy, 200);
  assert.partialDeepStrictEqual(bookCopies(world, "c1", { mono: 10 }), { charged: 2000 });
});

test("scans of an unknown person are listed for review only if they have a price", () => {
  const world = withCopier();
  const scans = { mono: 2, service: "scan", nobody: true, review: "copied-by-two" } as const;
  bookCopies(world, "c1", scans);
  world.must({ name: "set-price", by: operator, profile: { name: "default" as PriceName, copier: {} } });
  bookCopies(world, "c2", scans);
  assert.deepEqual(
    jobs(world).map(({ review }) => review),
    ["copied-by-two", undefined],
  );
});
