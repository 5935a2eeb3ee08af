// Tests which activities a search finds, and an export therefore holds.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createActivityFilter } from "#domain/people/activity-search.ts";

const activities = [
  { code: "1", title: "Lease", client: "Martin" },
  { code: "2", title: "Lease", client: "Martinez" },
  { code: "3", title: "Will", client: "Paul Martin" },
  { code: "4", title: "Rue Saint-Martin", client: "Dupont", notes: ["Odile Roy"] },
];
const find = (search: string, among = activities): string[] =>
  among.filter(createActivityFilter(among, search)).map(({ code }) => code);

test("a client's name finds that client, and no other whose name or project contains it", () => {
  assert.deepEqual(find(" MARTIN "), ["1"]);
  assert.deepEqual(find("martin", activities.slice(1)), ["3"]);
  assert.deepEqual(find("lease martin"), ["1"]);
});

test("a part of a word finds all activities that contain it, and an empty search finds all", () => {
  assert.deepEqual([find("mart"), find("martine"), find("roy")], [["1", "2", "3", "4"], ["2"], ["4"]]);
  assert.equal(find("").length, 4);
});
