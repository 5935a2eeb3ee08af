// Tests what is proposed to the owner of two or more boxes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type PlacedBox, type PrecautionFacts, proposePrecautions } from "#domain/boxes/precautions.ts";
import type { BoxId } from "#domain/ids.ts";

const at = (site: string, name: string, more: Partial<PlacedBox> = {}): PlacedBox => ({
  id: `id-${name}` as BoxId,
  name,
  role: "observer",
  site,
  keepers: [],
  isFitToVote: true,
  ...more,
});
const main = at("north", "main", { role: "voter" });
const propose = (boxes: readonly PlacedBox[], more: Partial<PrecautionFacts> = {}) =>
  proposePrecautions({ boxes, lacksPlan: true, lacksProof: true, declined: [], ...more });

test("a second box makes the console propose copies, a cut plan and a recovery secret, but no second voter", () => {
  assert.equal(propose([main]), undefined);
  assert.deepEqual(propose([main, at("north", "hall")])?.open, ["second-copy", "cut-plan", "recovery-proof"]);
});

test("what is taken or declined is not proposed again, but a copy on a box that is gone is", () => {
  const done = { lacksPlan: false, declined: ["recovery-proof"] };
  const hall = at("north", "hall", { keepers: ["main"] });
  assert.equal(propose([{ ...main, keepers: ["hall"] }, hall], done), undefined);
  assert.deepEqual(propose([{ ...main, keepers: ["gone"] }, hall], done)?.copies, [
    { box: "main", on: ["hall"] },
  ]);
});

test("only a lone voter needs a recovery secret", () => {
  const voters = [main, ...["hall", "port"].map((name) => at("north", name, { role: "voter" }))];
  assert.deepEqual(propose(voters)?.open, ["second-copy", "cut-plan"]);
});

test("documents leave their site only if it has no other box", () => {
  assert.deepEqual(propose([main, at("south", "far"), at("north", "hall")])?.copies, [
    { box: "main", on: ["hall"] },
    { box: "far", on: ["main", "hall"] },
    { box: "hall", on: ["main"] },
  ]);
});

test("voters are spread over the sites, and a site that keeps the majority is named", () => {
  const twoSites = [main, at("north", "hall"), at("south", "far")];
  const voting = (boxes: readonly PlacedBox[]) => [propose(boxes)?.voters, propose(boxes)?.decidingSite];
  assert.deepEqual(voting(twoSites), [["far", "hall"], "north"]);
  assert.deepEqual(voting([...twoSites, at("east", "port")]), [["far", "port"], undefined]);
});

test("no box is promoted while that would make only two voters", () => {
  const proposal = propose([main, at("north", "hall"), at("south", "far", { isFitToVote: false })]);
  assert.deepEqual([proposal?.voters, proposal?.unfit], [[], ["far"]]);
});
