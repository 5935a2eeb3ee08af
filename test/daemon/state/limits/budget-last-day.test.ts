// Tests a budget that ends. The school's first day is 5 January 2026, Amélie has 1.00, and a black side costs 0.05.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { dayMs } from "#domain/time-units.ts";
import { findCopyObstacle } from "#features/copiers/allowed-functions.ts";
import { readBudget } from "#state/decide/access/effects.ts";
import { answerQuery } from "#state/queries.ts";
import { SamplePrints } from "#state/release/sample-prints.ts";
import { SampleSite } from "#state/release/sample-site.ts";
import { keys } from "#state/storage/keys.ts";
import { View } from "#state/storage/transaction-view.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { addCopier, library, makeCopies } from "../printers/copier-fixtures.ts";
import { amelie, byBox, operator } from "../school.ts";
import { box, type World } from "../world.ts";
import {
  accountOf,
  allocate,
  balancesOf,
  createBudgetSchool,
  letters,
  setBudget,
  setPayer,
  theatre,
} from "./budget-fixtures.ts";
import { changeAmelie, print, release, sendJob, settle, tryRelease } from "./counted-jobs.ts";
import { readWithPeople } from "./peopled-sites.ts";

const lastDay = "2026-01-06";
const stopped = refuse("budget-stopped", { name: "Lettres", term: "lastDay", on: lastDay });

function createEndedBudget(): World {
  const world = createBudgetSchool();
  setBudget(world, letters, { lastDay });
  world.now += 2 * dayMs;
  return world;
}

test("a budget pays until midnight of its last day in the place's time zone, and then refuses by name", () => {
  const world = createBudgetSchool();
  world.must({ name: "record-zone", by: byBox, zone: "Europe/Paris", hasPast: false });
  setBudget(world, letters, { lastDay });
  world.now = Date.UTC(2026, 0, 6, 22, 59);
  const begun = release(world, sendJob(world, 2));
  world.now += 60_000;
  const refusal = tryRelease(world, sendJob(world, 1));
  assert.ok(isRefusal(refusal));
  assert.match(
    refusalSentence("en", refusal, "EUR"),
    /^The budget of “Lettres” ended on (6 January|January 6).*\. You can pay yourself\.$/,
  );
  settle(world, begun, 2);
  print(world, 1, 0, { purse: "credit" });
  assert.deepEqual([...balancesOf(world), ...world.breaches()], [49_000, 9_500]);
});

test("a budget without a limit ends too", () => {
  const world = createEndedBudget();
  setBudget(world, letters, { unlimited: true });
  assert.partialDeepStrictEqual(tryRelease(world, sendJob(world, 1)), stopped);
});

test("copies are the budget's if they were made in time, however late they are booked, and else the person's", () => {
  const world = createEndedBudget();
  world.must(addCopier());
  world.must({ ...makeCopies("early", 4), madeAt: world.now - dayMs });
  world.must(makeCopies("late", 2));
  assert.deepEqual(balancesOf(world), [48_000, 9_000]);
  const terms = answerQuery({ name: "copier-terms", copier: library, user: amelie }, world.reader);
  assert.partialDeepStrictEqual(terms, { credit: 0, declined: { copy: stopped, "copy-color": stopped } });
  assert.equal(terms && findCopyObstacle({ ...terms, isCutOff: true }, []), "budget");
});

test("an ended budget gets the refills up to its last day, and none of those that it missed when it is prolonged", () => {
  const world = createBudgetSchool(1_000);
  const readStanding = () => answerQuery({ name: "budget", owner: letters }, world.reader);
  setBudget(world, letters, {
    lastDay,
    refill: { way: "add", amount: money(100), span: "day", zone: "UTC" },
  });
  assert.equal(readStanding()?.nextRefill, lastDay);
  world.now += 5 * dayMs;
  const { balance, spendable, nextRefill, stopped: why } = readStanding() ?? {};
  assert.deepEqual([balance, spendable, nextRefill, why], [1_200, 0, undefined, stopped]);
  setBudget(world, letters, { lastDay: null });
  assert.partialDeepStrictEqual(readStanding(), {
    balance: 1_200,
    spendable: 1_200,
    nextRefill: "2026-01-11",
  });
});

test("no box is lent anything of an ended budget, and its money can still be taken back", () => {
  const world = createEndedBudget();
  const account = accountOf(world, letters).id;
  const lent = world.must({ name: "grant-allowance", by: byBox, box, account, wanted: money(0) });
  assert.deepEqual([lent.granted, allocate(world, letters, -50_000)], [0, { balance: 0 }]);
});

test("an ended budget is listed only for those whose payer it is, and the console names it as their obstacle", () => {
  const world = createEndedBudget();
  changeAmelie(world, { activities: [theatre.name] });
  setBudget(world, theatre, { lastDay, unlimited: true });
  const { choices } = answerQuery({ name: "purses", user: amelie }, world.reader) ?? {};
  assert.deepEqual(choices, [
    { purse: "department:Lettres", title: "Lettres", spendable: 0, stopped },
    { purse: "credit", spendable: 10_000 },
  ]);
  setPayer(world, { kind: "user", name: amelie }, { pays: "department", forbidsCredit: true });
  const reader = readWithPeople(world);
  const user = reader.get(keys.user(amelie));
  assert.equal(
    user && new SamplePrints(new SampleSite(reader), user).findBlocker()?.obstacle,
    "stopped-budget",
  );
});

test("prolonging a budget without a limit needs the same safeguards as opening one, and shortening it none", () => {
  const before = { owner: letters, unlimited: true, lastDay } as const;
  const { lastDay: _lastDay, ...endless } = before;
  const view = new View(() => ({ value: undefined, revision: 0 }), createBudgetSchool().stamp);
  const counts = [
    endless,
    { ...before, lastDay: "2027-01-01" },
    before,
    { ...before, lastDay: "2026-01-01" },
  ].map((after) => readBudget({ before, after }, view, operator).length);
  assert.deepEqual(counts, [1, 1, 0, 0]);
});
