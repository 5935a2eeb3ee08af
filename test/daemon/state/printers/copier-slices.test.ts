// Tests the money that a session at a copier reserves. Amélie has 1.00, and a black side costs 0.05.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxId, CopierName, UserId } from "#domain/ids.ts";
import { sliceLifetimeMs } from "#domain/money/copier-slice.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { dayMs } from "#domain/time-units.ts";
import { computeSlice } from "#features/copiers/slice-keeper.ts";
import type { Command } from "#state/commands.ts";
import { computeCopierTerms } from "#state/queries/printers/copiers.ts";
import { SamplePrints } from "#state/release/sample-prints.ts";
import { SampleSite } from "#state/release/sample-site.ts";
import { keys } from "#state/storage/keys.ts";
import { balancesOf, createBudgetSchool } from "../limits/budget-fixtures.ts";
import { person, sendJob, setQuota, tryRelease } from "../limits/counted-jobs.ts";
import { readWithPeople } from "../limits/peopled-sites.ts";
import { amelie, byBox, createSchool, operator } from "../school.ts";
import { box, type World } from "../world.ts";
import { addCopier, library, makeCopies } from "./copier-fixtures.ts";

const reserveCopies = (
  world: World,
  amount: number,
  made = 0,
  more: Partial<Command<"reserve-copies">> = {},
): number =>
  world.must({
    name: "reserve-copies",
    by: byBox,
    copier: library,
    user: amelie,
    purse: "credit",
    amount: money(amount),
    made: money(made),
    ...more,
  }).reserved;

const creditAt = (world: World, copier: CopierName): number | undefined =>
  computeCopierTerms(world.reader, { name: "copier-terms", copier, user: amelie })?.credit;

function signIn(made = 0): World {
  const world = createSchool(money(10_000));
  world.must(addCopier());
  reserveCopies(world, 6_000, made);
  return world;
}

const refusal = refuse("credit-at-copier", { total: money(6_000) });

test("while copies come out, a print can spend only the money that the session has not reserved", () => {
  const world = signIn(1_000);
  assert.deepEqual(tryRelease(world, sendJob(world, 9)), refusal);
  assert.ok(!isRefusal(tryRelease(world, sendJob(world, 8))));
  assert.equal(creditAt(world, library), 6_000);
});

test("the console does not count a person as blocked whose running copies have reserved all their credit", () => {
  const world = signIn(1_000);
  reserveCopies(world, 10_000, 1_000);
  assert.partialDeepStrictEqual(tryRelease(world, sendJob(world, 1)), { refused: "credit-at-copier" });
  const reader = readWithPeople(world);
  const user = reader.get(keys.user(amelie));
  assert.ok(user);
  assert.equal(new SamplePrints(new SampleSite(reader), user).findBlocker(), undefined);
});

test("a print cannot take the offered pages on which running copies count", () => {
  const world = signIn();
  setQuota(world, person, { pages: 10 }, { offered: { beyond: "credit" } });
  const terms = computeCopierTerms(world.reader, { name: "copier-terms", copier: library, user: amelie });
  assert.ok(terms);
  reserveCopies(world, 0, 0, computeSlice(amelie, terms, [{ service: "copy", mono: 2, color: 0, at: 0 }], 0));
  assert.deepEqual(tryRelease(world, sendJob(world, 4)), refuse("credit-at-copier"));
  assert.ok(!isRefusal(tryRelease(world, sendJob(world, 3))));
});

test("before the first copy, only the person can print with the reserved money, and the copier then has none", () => {
  const world = signIn();
  const job = sendJob(world, 20);
  assert.deepEqual(tryRelease(world, job, { by: operator }), refusal);
  assert.ok(!isRefusal(tryRelease(world, job)));
  assert.equal(creditAt(world, library), 0);
});

test("the money is free again when the session ends; of a silent box, only what is copied stays reserved for a day", () => {
  const [ended, lapsed] = [signIn(1_000), signIn(1_000)];
  reserveCopies(ended, 0);
  lapsed.now += sliceLifetimeMs;
  assert.ok(!isRefusal(tryRelease(ended, sendJob(ended, 20))));
  assert.deepEqual(
    tryRelease(lapsed, sendJob(lapsed, 19)),
    refuse("credit-at-copier", { total: money(1_000) }),
  );
  lapsed.now += dayMs;
  assert.ok(!isRefusal(tryRelease(lapsed, sendJob(lapsed, 20))));
});

test("a copier at another box takes over an idle session's money, but not a running one's", () => {
  for (const [made, expected] of [
    [0, [0, 10_000]],
    [500, [6_000, 4_000]],
  ] as const) {
    const world = signIn(made);
    const copier = "annex" as CopierName;
    world.from = "box-2" as BoxId;
    world.must({
      name: "init-box",
      by: operator,
      box: world.from,
      boxName: "annex",
      incarnation: "i-1",
      currency: "EUR",
    });
    world.must(addCopier(copier));
    reserveCopies(world, 10_000, 0, { copier });
    world.from = box;
    reserveCopies(world, 6_000, made);
    assert.deepEqual([creditAt(world, library), creditAt(world, copier)], expected);
  }
});

test("one member's session keeps a budget's money from the other members, and a stranger reserves none", () => {
  const world = createBudgetSchool(10_000);
  const bruno = { user: "u-bruno" as UserId, purse: "department:Lettres" } as const;
  world.must(addCopier());
  world.must({
    name: "add-user",
    by: operator,
    user: bruno.user,
    login: "bruno",
    displayName: "Bruno",
    limited: true,
  });
  assert.throws(() => reserveCopies(world, 6_000, 0, bruno), /purse-not-allowed/);
  world.must({ name: "change-user", by: operator, user: bruno.user, change: { department: "Lettres" } });
  reserveCopies(world, 6_000, 0, bruno);
  assert.deepEqual(tryRelease(world, sendJob(world, 9)), refusal);
  assert.equal(reserveCopies(world, 6_000, 0, { purse: bruno.purse }), 4_000);
  reserveCopies(world, 6_000, 3_000, bruno);
  reserveCopies(world, 4_000, 4_000, { purse: bruno.purse });
  world.must(makeCopies("c1", 12));
  assert.deepEqual(balancesOf(world), [6_000, 8_000], "Amélie pays for what ran on");
  world.must({ ...makeCopies("c2", 12), ...bruno });
  assert.deepEqual(balancesOf(world), [0, 8_000], "her slice is not renewed yet, and takes nothing from his");
});
