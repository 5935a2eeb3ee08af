// Tests when a person is told that somebody else has set their password.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Actor } from "#domain/access/actor.ts";
import type { UserId } from "#domain/ids.ts";
import { isMessageCurrent } from "#domain/reports/user-notification.ts";
import { dayMs } from "#domain/time-units.ts";
import { keys } from "#state/storage/keys.ts";
import { formatWhen } from "#words/format.ts";
import { messageSentence } from "#words/messages.ts";
import { createSchool, operator } from "../school.ts";

const [user, sara] = ["tom", "sara"] as [UserId, UserId];

function setUp() {
  const world = createSchool();
  for (const [id, displayName] of [
    [user, "Tom Roy"],
    [sara, "Sara Blanc"],
  ] as const)
    world.must({ name: "add-user", by: operator, user: id, login: id, displayName, limited: true });
  world.must({ name: "change-user", by: operator, user: sara, change: { roles: ["administrator"] } });
  const setPassword = (by: Actor): void => {
    world.now += 1_000;
    world.must({ name: "change-user", by, user, change: { password: `hash ${world.now}` } });
  };
  return { world, setPassword, readMessages: () => world.reader.get(keys.messages(user)) ?? [] };
}

test("a person is told who replaced their password and when, but not of their first one or their own change", () => {
  const { world, setPassword, readMessages } = setUp();
  setPassword(operator);
  setPassword({ kind: "user", name: user });
  assert.deepEqual(readMessages(), []);
  setPassword({ kind: "operator", name: sara });
  const message = readMessages()[0] ?? assert.fail();
  assert.ok(isMessageCurrent(message, world.now + 60 * dayMs));
  const sentence = messageSentence("en", message, "EUR", "", "UTC");
  assert.ok(
    sentence.startsWith(`Sara Blanc set your password on ${formatWhen("en", world.now, "UTC")}.`),
    sentence,
  );
});

test("a person who has used a card is told of a first password, also of one on a slip", () => {
  const { world, setPassword, readMessages } = setUp();
  world.must({ name: "add-card", by: operator, user, index: "A1".repeat(16), ends: "A1" });
  world.now += dayMs;
  world.must({ name: "give-slip", by: operator, user, password: "hash", link: "link", replaces: "nothing" });
  setPassword(operator);
  assert.deepEqual(
    readMessages().map(({ facts }) => facts),
    [{ passwordBy: "" }, { passwordBy: "" }],
  );
});
