// Tests the order of the ledger rows that one command writes when it consists of nested sub-commands.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { OutboxRow } from "#state/storage/keys.ts";
import { View } from "#state/storage/transaction-view.ts";
import { operator } from "../school.ts";
import { box } from "../world.ts";

test("ledger rows keep their order when written by nested sub-commands", () => {
  const view = new View(() => ({ value: undefined, revision: 0 }), { at: 0, box, order: 0 });
  const append = (part: View, act: string): unknown =>
    part.append(act, { kind: "audit", act: "user added", subject: "", by: operator });
  const bookEntry = (...acts: string[]): unknown =>
    view.part({ at: 0 }, (entry) => entry.part({ at: 0 }, (part) => acts.map((act) => append(part, act))));

  append(view, "before");
  bookEntry("difference", "counted");
  bookEntry("opened");
  append(view, "after");

  assert.deepEqual(
    [...view.writes.values()].map((row) => [(row as OutboxRow).id, (row as OutboxRow).index]),
    ["before", "difference", "counted", "opened", "after"].map((act, index) => [`${act}/0`, index]),
  );
});
