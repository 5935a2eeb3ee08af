// Explores every state of the model of offered pages, and checks that each planted weakness is found.
import assert from "node:assert/strict";
import { test } from "node:test";
import { explore } from "./explore.ts";
import { offeredPagesModel } from "./offered-pages.ts";

test("model checking shows that free pages never exceed the quota, and nobody pays unasked while another box reserves some", (t) => {
  const { states, violation } = explore(offeredPagesModel());
  assert.equal(violation, undefined, JSON.stringify(violation));
  t.diagnostic(`${states} states`);
});

for (const [weakness, what] of [
  ["pages held by another box count as used", /paid unasked/],
  ["a cut-off box charges without asking", /paid unasked/],
  ["a cut-off box uses all free pages that it last saw unused", /more was offered/],
  ["a recall takes the pages of a cut-off box", /more was offered/],
] as const)
  test(`the free pages model catches a planted flaw: ${weakness}`, (t) => {
    const { violation } = explore(offeredPagesModel(weakness));
    assert.match(violation?.what ?? "nothing", what);
    t.diagnostic((violation?.way ?? []).join("; "));
  });
