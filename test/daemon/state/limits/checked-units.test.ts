// Tests that a print is recorded in the ledger under an activity (such as a project) only if the sender is
// allowed to use that activity or a print rule chose it. Also tests that a user must confirm a release again
// if a print rule has changed what the user was shown.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { RuleAction } from "#domain/limits/print-rule.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { asAmelie, byBox, createSchool, hall, operator } from "../school.ts";
import type { World } from "../world.ts";
import {
  changeAmelie,
  createQuotaSchool,
  formatQuotaUsage,
  print,
  project,
  sendJob,
  setQuota,
  settle,
  tryRelease,
} from "./counted-jobs.ts";

function lastActivities(world: World): readonly (string | undefined)[] {
  const { activity, namedActivity } = world.rows.findLast((row) => row.kind === "job") as JobRow;
  return [activity, namedActivity];
}

const setRule = (world: World, ...actions: readonly RuleAction[]): void =>
  void world.must({
    name: "set-rules",
    by: operator,
    zone: "UTC",
    rules: actions.map((action, i) => ({ id: `r${i}`, when: {}, action })),
  });

test("a job is never recorded under a billing code that its sender may not use", () => {
  const world = createSchool();
  setQuota(world, project, { pages: 10 });
  print(world, 2, 0, { activity: "P-1", purse: "credit" });
  assert.deepEqual(
    [lastActivities(world), formatQuotaUsage(world, project)],
    [[undefined, "P-1"], "0/10 pages a month"],
  );
  changeAmelie(world, { activities: ["P-2", "P-3"] });
  print(world, 2, 0, { activity: "P-1", purse: "credit" });
  assert.deepEqual(lastActivities(world), [undefined, "P-1"]);
  for (const activity of ["P-1", "P-2"]) {
    world.must({
      name: "cancel-job",
      by: asAmelie,
      job: sendJob(world, 1, 0, { activity }),
      reason: "wrong file",
    });
    assert.deepEqual(lastActivities(world), activity === "P-1" ? [undefined, "P-1"] : ["P-2", undefined]);
  }
  const tracked = createSchool(money(50_000), "tracked");
  changeAmelie(tracked, { activities: ["P-1"] });
  const held = tryRelease(tracked, sendJob(tracked, 1, 0, { activity: "P-1" }), { by: byBox });
  assert.ok(!isRefusal(held));
  settle(tracked, held.id, 1);
  assert.deepEqual(lastActivities(tracked), [undefined, "P-1"], "a name proves no membership");
});

test("a billing code set by a print rule is charged even if the user could not choose it", () => {
  const world = createSchool();
  setQuota(world, project, { pages: 10 });
  setRule(world, { do: "activity", activity: "P-1" });
  print(world, 2);
  assert.deepEqual(
    [lastActivities(world), formatQuotaUsage(world, project)],
    [["P-1", undefined], "2/10 pages a month"],
  );
});

for (const [action, expectedSentence] of [
  [{ do: "black" }, "A rule prints this in black."],
  [{ do: "two-sided" }, "A rule prints this on both sides."],
  [{ do: "activity", activity: "P;9" }, "A rule charges this to “P;9”."],
] as const)
  test(`a rule (${action.do}) added after a job was shown needs a new confirmation, even at the same price`, () => {
    const world = createQuotaSchool();
    const capabilities = {
      makeModel: "x",
      formats: ["application/pdf"],
      color: true,
      duplex: true,
      copies: 99,
      media: [],
      askedAt: 0,
    };
    world.must({
      name: "report-printer",
      by: operator,
      printer: hall,
      capabilities: { ...capabilities, colorModes: ["color", "monochrome"] },
    });
    const job = sendJob(world, 2);
    const other = sendJob(world, 2);
    const third = sendJob(world, 2);
    const shown = money(1_000);
    setRule(world, action);
    const refused = tryRelease(world, job, { shown, effect: "none" });
    assert.ok(isRefusal(refused) && refused.refused === "price-changed");
    assert.ok(
      refusalSentence("en", refused, "EUR")
        .replaceAll(/[\u2068\u2069]/g, "")
        .includes(expectedSentence),
    );
    const effect = String(refused.with?.["effect"]);
    assert.ok(!isRefusal(tryRelease(world, job, { shown, effect })));
    assert.ok(!isRefusal(tryRelease(world, other, { shown })), "a client that sends only the price");
    setRule(world);
    assert.partialDeepStrictEqual(tryRelease(world, third, { shown, effect }), { with: { effect: "none" } });
  });
