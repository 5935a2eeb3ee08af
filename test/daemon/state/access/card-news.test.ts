// Tests which new cards their owner is notified of.
import assert from "node:assert/strict";
import { test } from "node:test";
import { keys } from "#state/storage/keys.ts";
import { amelie, createSchool, operator } from "../school.ts";

test("a person is not notified of their first cards from the desk, but of one that is added later", () => {
  const world = createSchool();
  const add = (ends: string) =>
    world.must({ name: "add-card", by: operator, user: amelie, index: ends.repeat(16), ends });
  add("A1");
  add("A2");
  world.now += 24 * 60 * 60_000;
  add("A3");
  assert.deepEqual(
    world.reader.get(keys.messages(amelie))?.map(({ facts }) => facts),
    [{ newCard: "A3" }],
  );
});

test("a card that replaces the others ends them at once, and its owner is notified", () => {
  const world = createSchool();
  const add = (ends: string, how: { replace?: true } = {}) =>
    world.must({ name: "add-card", by: operator, user: amelie, index: ends.repeat(16), ends, ...how });
  add("A1");
  const { cards } = add("A2");
  assert.deepEqual(add("A3", { replace: true }).cards, ["A3".repeat(16)]);
  for (const card of cards) assert.equal(world.reader.get(keys.card(card)), undefined);
  assert.deepEqual(world.reader.get(keys.messages(amelie))?.at(-1)?.facts, {
    newCard: "A3",
    replaced: cards.length,
  });
});
