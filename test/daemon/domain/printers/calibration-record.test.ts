// Tests what a calibration asks, and what follows from the printer's counts and a person's answers.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type CalibrationAnswers,
  concludeCalibration,
  findSeenFailure,
  listOpenQuestions,
  type PrintedTest,
} from "#domain/printers/calibration-record.ts";
import type { PageCounts } from "#domain/printers/counting-rules.ts";
import { chooseCause, findWayRound } from "#domain/printers/ways-round.ts";

/** Two copies on both sides, at a black printer. */
const printedWith = (counts: PageCounts, more: Partial<PrintedTest> = {}): PrintedTest => ({
  copies: 2,
  duplex: true,
  hasRedPage: false,
  hasBlackSheet: false,
  source: "ipp",
  counts,
  ...more,
});
const inColor = { hasRedPage: true, hasBlackSheet: true };
const whole = { impressions: 6, sheets: 4 };
const total = { perCopy: false, countsBlankBacks: false, source: "ipp" };

const ask = (printed: PrintedTest, answers: CalibrationAnswers = {}): string =>
  listOpenQuestions({ at: 1, printed, answers }).join(" ");

test("a calibration asks only what the printer cannot say, or has said against itself", () => {
  assert.equal(ask(printedWith(whole)), "");
  assert.equal(ask(printedWith(whole, inColor)), "red black");
  assert.equal(ask(printedWith({ impressions: 6 })), "bothSides");
  assert.equal(ask(printedWith({})), "cameOut sheets bothSides");
  assert.equal(ask(printedWith({ impressions: 0, sheets: 0 })), "cameOut sheets bothSides");
  assert.equal(ask(printedWith({}, { copies: 1, duplex: false })), "cameOut");
  assert.equal(ask(printedWith({ impressions: 6, sheets: 6 })), "bothSides");
  assert.equal(ask(printedWith({ impressions: 3, sheets: 2 })), "sheets");
  assert.equal(ask(printedWith(whole, { ...inColor, source: "paper-log" })), "");
});

test("an answer closes its question, and the right number of sheets proves both sides", () => {
  assert.equal(ask(printedWith({}, inColor), { cameOut: true, red: true }), "sheets bothSides black");
  assert.equal(ask(printedWith({}), { sheets: 4 }), "");
});

test("six sheets counted mean that two sides are ignored, until a person has seen both sides", () => {
  const printed = printedWith({ impressions: 6, sheets: 6 });
  assert.deepEqual(concludeCalibration(printed), {
    counting: total,
    habits: { learnt: ["ignores-sides"], forgotten: [] },
  });
  // This printer counts sides as sheets, so its sheets prove nothing later.
  assert.deepEqual(concludeCalibration(printed, { bothSides: true }), {
    counting: total,
    habits: { learnt: [], forgotten: ["ignores-sides"] },
  });
});

test("a printer's sheet count is trusted only if it was right on both sides", () => {
  assert.deepEqual(concludeCalibration(printedWith(whole)).counting, { ...total, countsSheets: true });
  assert.deepEqual(concludeCalibration(printedWith({ impressions: 6 })).counting, total);
  const oneSided = printedWith({ impressions: 6, sheets: 6 }, { duplex: false });
  assert.deepEqual(concludeCalibration(oneSided), { counting: total, habits: { learnt: [], forgotten: [] } });
  assert.deepEqual(concludeCalibration(printedWith(whole), { bothSides: false }).counting, total);
});

test("the box makes the copies if one was counted, until a person has seen both", () => {
  const printed = printedWith({ impressions: 3 });
  assert.deepEqual(concludeCalibration(printed).counting, { ...total, singleCopies: true });
  assert.deepEqual(concludeCalibration(printed, { sheets: 4 }).counting, {
    ...total,
    perCopy: true,
    copiesProven: true,
  });
});

test("a person's answers become habits at a printer that counts nothing", () => {
  const learnt = (answers: CalibrationAnswers, more: Partial<PrintedTest> = {}): string =>
    concludeCalibration(printedWith({}, { ...inColor, ...more }), answers).habits.learnt.join(" ");
  assert.equal(learnt({ sheets: 5, bothSides: true, red: true, black: true }), "");
  assert.equal(learnt({ sheets: 7 }), "ignores-sides");
  assert.equal(learnt({ sheets: 3, bothSides: true }), "ignores-copies");
  assert.equal(learnt({ sheets: 4, bothSides: false }), "ignores-copies ignores-sides");
  assert.equal(learnt({ red: false }), "ignores-color");
  assert.equal(learnt({ black: false }), "ignores-black");
  assert.equal(learnt({ sheets: 11 }, { copies: 3, earlierCopies: 2 }), "");
  assert.equal(learnt({ sheets: 5 }, { copies: 3, earlierCopies: 2 }), "ignores-copies");
});

test("answers about what was not tried teach nothing", () => {
  const printed = printedWith({}, { copies: 1, duplex: false });
  const answers = { sheets: 3, bothSides: false, red: false, black: false };
  assert.deepEqual(concludeCalibration(printed, answers).habits, { learnt: [], forgotten: [] });
});

test("a calibration has failed if a person has less than one whole copy in hand", () => {
  const printed = printedWith(whole);
  assert.equal(findSeenFailure(printed, { cameOut: false }), "calibration-nothing-seen");
  assert.equal(findSeenFailure(printed, { sheets: 0 }), "calibration-nothing-seen");
  assert.equal(findSeenFailure(printed, { sheets: 1 }), "calibration-part-seen");
  assert.equal(findSeenFailure(printed, { sheets: 2 }), undefined);
});

test("of a printer's several reasons, the operator is given the one that can be mended", () => {
  assert.equal(chooseCause(["printer-holds-job", "account-info-needed"]), "account-info-needed");
  assert.equal(chooseCause(["aborted-by-system", "document-format-error"]), "document-format-error");
  assert.equal(chooseCause(["printer-busy", "printer-stopped", "media-empty"]), "media-empty");
  assert.deepEqual(["printer-holds-job", "media-empty"].map(findWayRound), ["panel", "look"]);
});
