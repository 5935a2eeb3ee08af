// Tests whose a scan is. Amélie was at the copier from second 0 to 40, and Paul has been since second 120.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import {
  findScanOwner,
  joinScanVerdicts,
  type ScanEvidence,
  type ScanVerdict,
} from "#features/scans/rules/scan-owner.ts";

const amelie = "amelie" as UserId;
const paul = "paul" as UserId;
const zoe = "zoe" as UserId;
const hers = { user: amelie, from: 0, to: 40_000 };
const his = { user: paul, from: 120_000 };
const usual: ScanEvidence = { recipients: [], lags: [1_000], arrivedAt: 130_000, sessions: [hers, his] };
const afterHer = { sessions: [hers], arrivedAt: 55_000 };

const made = (second: number) => ({ stated: { at: second * 1000, isOfScan: true } });
const mailed = (second: number) => ({ stated: { at: second * 1000, isOfScan: false } });

function describe({ owner, isMakerUnknown, copyFor = [], doubt, claimants = [] }: ScanVerdict): string {
  const lead = owner ? `${owner} ${isMakerUnknown ? "gets it" : "pays"}` : doubt;
  return [
    lead,
    ...copyFor.map((user) => `${user} gets it`),
    ...claimants.map((user) => `${user} may claim`),
  ].join(", ");
}

const stories: readonly (readonly [string, Partial<ScanEvidence>, string])[] = [
  ["to Zoé, just after a sign-out", { ...afterHer, recipients: [zoe], ...made(54) }, "zoe gets it"],
  ["to Zoé, in his session", { recipients: [zoe], ...made(128) }, "zoe gets it"],
  ["to two people", { recipients: [zoe, amelie], ...made(128) }, "zoe gets it, amelie gets it"],
  ["to Zoé and himself", { recipients: [zoe, paul], ...made(128) }, "paul pays, zoe gets it"],
  ["to him, made in her session", { recipients: [paul], ...made(20) }, "paul gets it"],
  ["to him, without a time", { recipients: [paul] }, "paul gets it"],
  ["to her, made in her session", { recipients: [amelie], ...made(20) }, "amelie pays"],
  ["from and to somebody who never signed in", { sender: zoe, recipients: [zoe], sessions: [] }, "zoe pays"],
  ["from and to Zoé, made in his session", { sender: zoe, recipients: [zoe], ...made(128) }, "zoe gets it"],
  ["to an address that two people share", { mayBeFor: [zoe], ...made(128) }, "several, zoe may claim"],
  ["to an address of nobody", { mayBeFor: [], ...made(128) }, "several"],
  ["from him to Zoé", { sender: paul, recipients: [zoe] }, "zoe gets it"],
  ["from somebody absent to Zoé", { sender: amelie, recipients: [zoe], ...made(128) }, "zoe gets it"],
  ["from her, made in her session", { sender: amelie, ...made(20) }, "several, amelie may claim"],
  ["from her, without a time", { sender: amelie }, "sender, amelie may claim"],
  ["from her, made in his session", { sender: amelie, ...made(128) }, "sender"],
  ["from Zoé, with nobody signed in", { sender: zoe, sessions: [] }, "sender, zoe may claim"],
  ["made in his session, which he may have left open", made(128), "several, paul may claim"],
  [
    "made in the second of his sign-in",
    { ...made(119.5), arrivedAt: 120_100, lags: [100] },
    "several, paul may claim",
  ],
  ["made in her session", made(20), "clock, amelie may claim"],
  ["made in her session by an unknown clock", { ...made(20), lags: [] }, "clock"],
  ["made just after her sign-out", { ...afterHer, ...made(41) }, "nobody"],
  ["just after her sign-out, by a slow clock", { ...afterHer, ...made(30), lags: [25_000] }, "clock"],
  ["just after her sign-out, without a time", afterHer, "nobody"],
  ["made between the two, arriving in his session", made(80), "nobody"],
  ["after the change to summer time", { ...made(20), arrivedAt: 3_625_000 }, "clock"],
  ["as late as its clock is ahead", { ...made(130), lags: [-110_000] }, "clock"],
  ["dated by its sending", mailed(130), "several"],
  ["without a time", {}, "several"],
  ["without a time, hours after her session", { arrivedAt: 30_000_000 }, "several"],
  ["without a time, after an erased person", { sessions: [{ from: 0, to: 40_000 }, his] }, "several"],
  ["of the day's only user", { sessions: [his] }, "several, paul may claim"],
  [
    "of the day's only user, by a clock that is ahead",
    { sessions: [his], ...made(900) },
    "clock, paul may claim",
  ],
  ["mailed before the day's only user came", { sessions: [his], ...mailed(80) }, "nobody"],
  ["at a panel that is not locked", { sessions: [{ ...his, isUnguarded: true }], ...made(128) }, "several"],
  ["at another box", { sessions: undefined }, "other-box"],
  ["to Zoé, at another box", { sessions: undefined, recipients: [zoe] }, "zoe gets it"],
];

for (const [story, evidence, expected] of stories)
  test(`a scan ${story}: ${expected}`, () => {
    assert.equal(describe(findScanOwner({ ...usual, ...evidence })), expected);
  });

test("a scan in parts has a maker only if no part may be another's, and always reaches its recipient", () => {
  const join = (seconds: readonly number[], recipients: readonly UserId[], hasFirstPart = true): string => {
    const verdicts = seconds.map((second) => findScanOwner({ ...usual, ...made(second), recipients }));
    return describe(joinScanVerdicts(verdicts, hasFirstPart));
  };
  assert.deepEqual(
    [join([125, 128], []), join([20, 25], []), join([20, 128], []), join([125, 128], [], false)],
    ["several, paul may claim", "clock, amelie may claim", "clock", "several"],
  );
  assert.deepEqual(
    [join([128, 20], [paul]), join([125, 128], [paul], false), join([128], [zoe], false)],
    ["paul gets it", "paul pays", "zoe gets it"],
  );
});
