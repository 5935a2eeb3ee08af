// Explores every state of the boxes' protocol models under cut links and crashes, and checks that each
// planted weakness is found.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isSweep } from "#test/runner/sweeps.ts";
import { allowanceModel } from "./allowance.ts";
import { budgetModel } from "./budget.ts";
import { drainModel } from "./drain.ts";
import { explore } from "./explore.ts";
import { handOverModel } from "./hand-over.ts";
import { pocketsModel, quotaModel } from "./quota.ts";

test("model checking shows that a job handed to another box prints once and its result is reported", (t) => {
  const { states, violation } = explore(handOverModel());
  assert.equal(violation, undefined, JSON.stringify(violation));
  t.diagnostic(`${states} states`);
});

test("model checking shows that a replicated job prints once when connected, and each offline print is paid", (t) => {
  const { states, violation } = explore(handOverModel({ copied: true }));
  assert.equal(violation, undefined, JSON.stringify(violation));
  t.diagnostic(`${states} states`);
});

for (const [weakness, what, copied] of [
  ["hand-over not fsynced", /came out 2 times/, false],
  ["spool box releases what it handed over", /came out 2 times/, false],
  ["any box may void a reservation", /came out 2 times/, false],
  ["the box with the replica does not ask the box with the original", /came out 2 times/, true],
  ["replaying a journal undoes a print at another box", /never told/, true],
] as const)
  test(`the job hand-over model catches a planted flaw: ${weakness}`, (t) => {
    const { violation } = explore(handOverModel({ weakness, copied }));
    assert.match(violation?.what ?? "nothing", what);
    t.diagnostic((violation?.way ?? []).join("; "));
  });

test("model checking shows that each offline transaction is recorded once and in order, or its box is quarantined", (t) => {
  const { states, violation } = explore(drainModel(isSweep ? 3 : 2));
  assert.equal(violation, undefined, JSON.stringify(violation));
  t.diagnostic(`${states} states`);
});

for (const [weakness, what, entries] of [
  ["journal sequence numbers are not checked", /booked twice|two histories/, 2],
  ["the journal's hash chain is not checked", /two histories/, 3],
  ["entries are deleted as soon as they are uploaded", /never booked/, 2],
  ["only the sequence number is reported", /never booked/, 2],
] as const)
  test(`the journal upload model catches a planted flaw: ${weakness}`, (t) => {
    const { violation } = explore(drainModel(entries, weakness));
    assert.match(violation?.what ?? "nothing", what);
    t.diagnostic((violation?.way ?? []).join("; "));
  });

test("model checking shows that credit set aside for an offline box is never spent twice", (t) => {
  const { states, violation } = explore(allowanceModel());
  assert.equal(violation, undefined, JSON.stringify(violation));
  t.diagnostic(`${states} states`);
});

for (const weakness of [
  "the replica is trusted for how much credit was returned",
  "a recall takes back credit that only appeared unspent",
] as const)
  test(`the offline credit model catches a planted flaw: ${weakness}`, (t) => {
    const { violation } = explore(allowanceModel(weakness));
    assert.match(violation?.what ?? "nothing", /more was spent/);
    t.diagnostic((violation?.way ?? []).join("; "));
  });

test("model checking shows that three quotas charged for the same prints stay within their limits and agree with each other", (t) => {
  const { states, violation } = explore(quotaModel());
  assert.equal(violation, undefined, JSON.stringify(violation));
  t.diagnostic(`${states} states`);
});

for (const [weakness, what] of [
  ["the three quotas are not debited atomically", /say different things/],
  ["a new period takes back pages that a box holds", /more was printed|different things/],
  ["a print counts in the period in which it ends", /more was printed/],
] as const)
  test(`the quota model catches a planted flaw: ${weakness}`, (t) => {
    const { violation } = explore(quotaModel(weakness));
    assert.match(violation?.what ?? "nothing", what);
    t.diagnostic((violation?.way ?? []).join("; "));
  });

test("model checking shows that refunded free credit never becomes paid-in credit", () => {
  assert.equal(explore(pocketsModel()).violation, undefined);
  assert.match(
    explore(pocketsModel("a refund is one's own money")).violation?.what ?? "nothing",
    /became one's own/,
  );
});

test("model checking shows that offline boxes never overspend a shared budget or touch users' own money", (t) => {
  const { states, violation } = explore(budgetModel());
  assert.equal(violation, undefined, JSON.stringify(violation));
  t.diagnostic(`${states} states`);
});

for (const [weakness, what] of [
  ["a cut-off box spends the balance that it last saw", /more was printed/],
  ["the cluster spends money that it set aside for a box", /more was printed/],
  ["an exhausted budget falls back on the user's credit", /own money moved/],
  ["a refund goes to the person", /own money moved/],
] as const)
  test(`the budget model catches a planted flaw: ${weakness}`, (t) => {
    const { violation } = explore(budgetModel(weakness));
    assert.match(violation?.what ?? "nothing", what);
    t.diagnostic((violation?.way ?? []).join("; "));
  });
