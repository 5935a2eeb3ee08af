// Tests identifying a user by IP address: the one who has a page open there, or none if that is ambiguous.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "../../../../daemon/domain/ids.ts";
import { SignedInPeople } from "../../../../daemon/features/sign-in/signed-in-people.ts";
import { ManualClock } from "../../../fakes/clock.ts";

const [ann, ben] = ["ann", "ben"] as UserId[] as [UserId, UserId];

const sessionOf = (user: UserId) => ({ user, id: `session of ${user}` });

test("an address is a person's while their page is open there, alone, and for five minutes after", () => {
  const clock = new ManualClock();
  const present = new SignedInPeople(clock);
  assert.equal(present.at("10.0.0.1")?.user, undefined);
  present.seen("10.0.0.1", sessionOf(ann));
  assert.deepEqual([present.at("10.0.0.1")?.user, present.at("10.0.0.2")?.user], [ann, undefined]);
  present.seen("10.0.0.1", sessionOf(ben));
  assert.equal(present.at("10.0.0.1")?.user, undefined, "two behind one address");
  present.left("10.0.0.1", ben);
  assert.equal(present.at("10.0.0.1")?.user, ann);
  clock.advance(4 * 60_000);
  assert.equal(present.at("10.0.0.1")?.user, ann);
  clock.advance(60_000);
  assert.equal(present.at("10.0.0.1")?.user, undefined);
});

test("ten thousand addresses are remembered, and the longest quiet one is forgotten first", () => {
  const present = new SignedInPeople(new ManualClock());
  present.seen("first", sessionOf(ann));
  present.seen("second", sessionOf(ann));
  present.seen("first", sessionOf(ann));
  for (let i = 0; i < 9_999; i++) present.seen(`address ${i}`, sessionOf(ben));
  assert.deepEqual([present.at("first")?.user, present.at("second")?.user], [ann, undefined]);
});
