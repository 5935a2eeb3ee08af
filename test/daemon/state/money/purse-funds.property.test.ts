// Property test: whatever a purse's terms and past, everything that asks what it can pay gets the same answer. A
// black side costs 0.05 and one in colour 0.20, as a print and as a copy.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type CommandId, type OrderId, refundCommandId, userAccount } from "#domain/ids.ts";
import { budgetAccount, type Purse, toBudgetName } from "#domain/limits/purse.ts";
import { money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal } from "#domain/refusal.ts";
import { dayMs } from "#domain/time-units.ts";
import { listAffordableFunctions } from "#features/copiers/allowed-functions.ts";
import type { Command } from "#state/commands.ts";
import { defaultPrice } from "#state/decide/jobs/price-profiles.ts";
import type { BudgetChange } from "#state/decide/limits/budgets.ts";
import { budgetFields } from "#state/fields/limits.ts";
import { checkPages } from "#state/money/purse-funds.ts";
import { answerQuery } from "#state/queries.ts";
import { Rehearsal } from "#state/release/release-explanation.ts";
import { SamplePrints } from "#state/release/sample-prints.ts";
import { SampleSite } from "#state/release/sample-site.ts";
import { keys } from "#state/storage/keys.ts";
import { fc } from "#test/runner/properties.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { allocate, lastJobRow, letters, setBudget, setPayer, theatre } from "../limits/budget-fixtures.ts";
import { changeAmelie, print, sendJob, settle, tryRelease } from "../limits/counted-jobs.ts";
import { readWithPeople } from "../limits/peopled-sites.ts";
import { addCopier, library, makeCopies } from "../printers/copier-fixtures.ts";
import { amelie, asAmelie, byBox, createSchool, hall, operator } from "../school.ts";
import { box, World } from "../world.ts";

const side = 500;
const amount = fc.integer({ min: 1, max: 60 }).map((hundredths) => money(hundredths * 100));
const period = { amount, span: fc.constantFrom("day", "month"), zone: fc.constant("UTC") } as const;

/** A new term of a budget does not compile until it is tried here. The site's first day is 5 January 2026. */
const terms: {
  readonly [Term in keyof BudgetChange]-?: fc.Arbitrary<Exclude<BudgetChange[Term], undefined>>;
} = {
  pays: fc.boolean(),
  groups: fc.constant(null),
  code: fc.constant("L-1"),
  unlimited: fc.constant(true),
  refill: fc.record({ ...period, way: fc.constantFrom("add", "fill-up") }),
  share: fc.record(period),
  warnBelow: amount,
  lastDay: fc.constantFrom("2026-01-04", "2026-01-05", "2026-02-13", "2026-02-14"),
};

const purses = fc.record({
  purse: fc.constantFrom<Purse>("credit", toBudgetName(letters), toBudgetName(letters)),
  // Few terms at once, so that one which stops a budget does not hide the others.
  change: fc
    .tuple(
      fc.record(terms),
      fc.subarray(Object.keys(terms) as (keyof BudgetChange)[], { minLength: 1, maxLength: 3 }),
    )
    .map(([all, names]): BudgetChange => Object.fromEntries(names.map((name) => [name, all[name]]))),
  funded: amount,
  overdraft: fc.constantFrom(money(0), money(700)),
  grant: fc.option(amount),
  printed: fc.nat(2),
  printing: fc.nat(2),
  daysLater: fc.constantFrom(0, 1, 40),
});
type Story = typeof purses extends fc.Arbitrary<infer Value> ? Value : never;

/** Amélie may use only this purse. A third one pays a print of hers, which can then be moved. */
function createSite({ purse, change, funded, overdraft, grant, printed, printing, daysLater }: Story): World {
  const world = createSchool(purse === "credit" ? funded : money(0));
  world.must(addCopier());
  world.must({ name: "set-print-room", by: operator, room: { open: true, papers: [], bindings: [] } });
  changeAmelie(world, { overdraft });
  if (purse !== "credit") {
    changeAmelie(world, { department: letters.name });
    setBudget(world, letters, change);
    allocate(world, letters, funded);
  }
  if (grant) {
    const gift = { id: "gift" as CommandId, amount: grant, reason: "term", next: "2026-02-01", zone: "UTC" };
    world.must({ name: "grant-credit", by: operator, user: amelie, ...gift });
  }
  setPayer(world, herself, purse === "credit" ? { pays: purse } : { pays: purse, forbidsCredit: true });
  const earlier = printed > 0 && tryRelease(world, sendJob(world, printed));
  if (earlier && !isRefusal(earlier)) settle(world, earlier.id, printed);
  if (printing > 0) tryRelease(world, sendJob(world, printing));
  world.now += daysLater * dayMs;
  return world;
}

const herself = { kind: "user", name: amelie } as const;

function copyOf(world: World): World {
  const copy = Object.assign(new World(), { now: world.now, revision: world.revision });
  for (const [key, record] of world.records) copy.records.set(key, record);
  return copy;
}

/** Each way says whether the purse pays for all of so many sides. */
const ways: Readonly<Record<string, (world: World, purse: Purse, sides: number) => boolean>> = {
  "a print": (world, _purse, sides) => !isRefusal(tryRelease(world, sendJob(world, sides))),
  "a print's explanation": (world, _purse, sides) => {
    const job = world.reader.get(keys.job(sendJob(world, sides)));
    return job !== undefined && !new Rehearsal(readWithPeople(world), "verdict").examine(job, hall).refusal;
  },
  "a session at a copier": (world, purse, sides) => {
    const slice = { copier: library, user: amelie, purse, amount: money(sides * side), made: money(0) };
    const run = [{ color: false, size: "a4", count: sides - 1 }] as const;
    const terms = answerQuery({ name: "copier-terms", copier: library, user: amelie, run }, world.reader);
    const { reserved } = world.must({ name: "reserve-copies", by: byBox, ...slice });
    return !terms?.declined?.copy && (reserved === slice.amount || isWithoutLimit(world, purse));
  },
  copies: (world, purse, sides) => bookAtCopier(world, purse, makeCopies("c1", sides)),
  scans: (world, purse, sides) => {
    world.must({
      name: "set-price",
      by: operator,
      profile: { name: defaultPrice, copier: { scan: money(side) } },
    });
    return bookAtCopier(world, purse, { ...makeCopies("c1", sides), service: "scan" });
  },
  "an order": (world, _purse, sides) => {
    const [order, price] = [{ user: amelie, order: "o1" as OrderId }, money(sides * side)];
    world.must({
      name: "place-order",
      by: asAmelie,
      ...order,
      job: sendJob(world, sides),
      wish: { copies: 1 },
    });
    world.must({ name: "quote-order", by: operator, ...order, price });
    return !isRefusal(world.execute({ name: "answer-order", by: asAmelie, ...order, price }));
  },
  "a moved charge": moveCharge,
};

function moveCharge(world: World, purse: Purse, black: number, color = 0): boolean {
  setBudget(world, theatre, { unlimited: true });
  setPayer(world, herself, { pays: toBudgetName(theatre) });
  const reservation = print(world, black, color);
  const move = {
    id: refundCommandId(reservation),
    user: amelie,
    reservation,
    purse,
    reason: "wrong payer",
  };
  return !isRefusal(world.execute({ name: "move-charge", by: operator, ...move }));
}

const isWithoutLimit = (world: World, purse: Purse): boolean =>
  answerQuery({ name: "purse", user: amelie, purse }, world.reader)?.spendable === undefined;

/** Pages that are made already are always booked. What the purse cannot pay is another part, or a debt. */
function bookAtCopier(world: World, purse: Purse, pages: Command<"book-copies">): boolean {
  world.must(pages);
  if (purse === "credit") return !world.reader.get(keys.account(userAccount(amelie)))?.owed;
  return lastJobRow(world)?.purse === purse;
}

test("prints, copies, scans, orders, moved charges, allowances, screens and samples agree on every purse", async () => {
  const seen = new Set<string>();
  const check = (story: Story): void => {
    const { purse } = story;
    const world = createSite(story);
    const reader = readWithPeople(world);
    const spendable = answerQuery({ name: "purse", user: amelie, purse }, reader)?.spendable;
    const sides = Math.floor((spendable ?? 1_000 * side) / side);
    seen.add(`${purse} ${spendable === undefined ? "unlimited" : Math.min(sides, 1)}`);
    const accepts = (count: number, impressions = count): boolean =>
      !checkPages(reader, purse, { total: money(count * side), impressions, impressionsColor: 0 });
    for (const [way, pays] of Object.entries(ways)) {
      for (const count of new Set(sides > 0 ? [1, sides] : []))
        assert.equal(
          pays(copyOf(world), purse, count),
          accepts(count, way === "scans" ? 0 : count),
          `${way} of ${count} of the ${sides} sides that are shown as spendable`,
        );
      if (spendable !== undefined) assert.ok(!pays(copyOf(world), purse, sides + 1), `${way} of a side more`);
    }
    const terms = answerQuery({ name: "copier-terms", copier: library, user: amelie }, reader);
    assert.equal(terms?.credit, spendable, "the copier's screen");
    const samples = new SamplePrints(new SampleSite(reader), reader.get(keys.user(amelie)) as User);
    assert.equal(samples.findBlocker() === undefined, sides > 0 && accepts(1), "the console's sample");
    const whole =
      purse === "credit"
        ? answerQuery({ name: "user-credit", user: amelie }, reader)?.spendable
        : answerQuery({ name: "budget", owner: letters }, reader)?.spendable;
    if (spendable !== undefined && (purse === "credit" || !story.change.share))
      assert.equal(whole, spendable, "the console's page");
    const account = purse === "credit" ? userAccount(amelie) : budgetAccount(letters);
    const { granted } = world.must({ name: "grant-allowance", by: byBox, box, account, wanted: money(0) });
    assert.ok(granted <= (whole ?? 0), "a box is lent no more than can be spent");
  };
  await fc.assert(fc.property(purses, check), { numRuns: 100 });
  assert.equal(seen.size, 5, [...seen].join());
});

test("a copier opens colour, and a purse pays a colour copy or a moved colour page, only if it pays a colour print", async () => {
  const check = (story: Story): void => {
    const { purse } = story;
    const world = createSite(story);
    const printing = copyOf(world);
    const pays = !isRefusal(tryRelease(printing, sendJob(printing, 0, 1)));
    const terms = answerQuery({ name: "copier-terms", copier: library, user: amelie }, world.reader);
    assert.equal(terms && listAffordableFunctions(terms, []).includes("copy-color"), pays, "the copier");
    assert.equal(bookAtCopier(copyOf(world), purse, makeCopies("c1", 0, 1)), pays, "a copy");
    assert.equal(moveCharge(copyOf(world), purse, 0, 1), pays, "a moved charge");
  };
  await fc.assert(fc.property(purses, check), { numRuns: 100 });
});

test("each term by which a budget declines has a sentence of its own, which names the budget", async () => {
  const told = new Set<string>();
  const check = (story: Story, count: number, impressionsColor: number): void => {
    const pages = { total: money(count * side), impressions: count, impressionsColor };
    const refusal = checkPages(createSite(story).reader, story.purse, pages);
    if (!refusal) return;
    told.add(String(refusal.with?.term));
    assert.match(refusalSentence("en", refusal, "EUR"), /^[^{]*“Lettres”[^{]*\.$/);
  };
  await fc.assert(fc.property(purses, fc.integer({ min: 1, max: 100 }), fc.nat(1), check), { numRuns: 200 });
  const bounds = Object.entries(budgetFields).flatMap(([term, facts]) => ("bound" in facts ? [term] : []));
  assert.deepEqual([...told].sort(), bounds.sort());
});
