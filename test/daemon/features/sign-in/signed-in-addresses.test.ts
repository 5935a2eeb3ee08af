// Tests identifying a user by IP address. The user is whoever has the portal open at that address; if several
// users do, nobody is identified.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "../../../../daemon/domain/ids.ts";
import { unknownAddress } from "../../../../daemon/domain/access/network-address.ts";
import { SignedInPeople } from "../../../../daemon/features/sign-in/signed-in-addresses.ts";
import { ManualClock } from "../../../fakes/clock.ts";

const [ann, ben] = ["ann", "ben"] as UserId[] as [UserId, UserId];

const sessionOf = (user: UserId) => ({ user, id: `session of ${user}` });

test("an IP address stops identifying a user once somebody else signs in from it, and an unknown address identifies nobody", () => {
  const signedInPeople = new SignedInPeople(new ManualClock());
  signedInPeople.seen("10.0.0.1", sessionOf(ann));
  signedInPeople.arrived("10.0.0.1", sessionOf(ann));
  assert.equal(signedInPeople.at("10.0.0.1")?.user, ann);
  signedInPeople.arrived("10.0.0.1", sessionOf(ben));
  signedInPeople.seen("10.0.0.1", sessionOf(ann));
  assert.equal(signedInPeople.at("10.0.0.1"), undefined);
  signedInPeople.seen(unknownAddress, sessionOf(ann));
  assert.equal(signedInPeople.at(unknownAddress), undefined);
});

test("an IP address identifies its only portal user until five minutes after they close the page", () => {
  const clock = new ManualClock();
  const signedInPeople = new SignedInPeople(clock);
  assert.equal(signedInPeople.at("10.0.0.1")?.user, undefined);
  signedInPeople.seen("10.0.0.1", sessionOf(ann));
  assert.deepEqual(
    [signedInPeople.at("10.0.0.1")?.user, signedInPeople.at("10.0.0.2")?.user],
    [ann, undefined],
  );
  signedInPeople.seen("10.0.0.1", sessionOf(ben));
  assert.equal(signedInPeople.at("10.0.0.1")?.user, undefined, "two behind one address");
  signedInPeople.left("10.0.0.1", ben);
  assert.equal(signedInPeople.at("10.0.0.1")?.user, undefined, "the first may have gone without signing out");
  signedInPeople.seen("10.0.0.1", sessionOf(ann));
  assert.equal(signedInPeople.at("10.0.0.1")?.user, ann);
  clock.advance(4 * 60_000);
  assert.equal(signedInPeople.at("10.0.0.1")?.user, ann);
  clock.advance(60_000);
  assert.equal(signedInPeople.at("10.0.0.1")?.user, undefined);
});

test("ten thousand signed-in IP addresses are remembered, and the least recently used goes first", () => {
  const signedInPeople = new SignedInPeople(new ManualClock());
  signedInPeople.seen("first", sessionOf(ann));
  signedInPeople.seen("second", sessionOf(ann));
  signedInPeople.seen("first", sessionOf(ann));
  for (let i = 0; i < 9_999; i++) signedInPeople.seen(`address ${i}`, sessionOf(ben));
  assert.deepEqual([signedInPeople.at("first")?.user, signedInPeople.at("second")?.user], [ann, undefined]);
});
