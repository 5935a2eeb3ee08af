// Tests enrolling a card from the portal: the user starts there, then presents the card at a reader. Only the
// first unknown card is accepted, and only within a short time. Only one user at a time can be enrolling at a
// terminal.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { TerminalName, UserId } from "#domain/ids.ts";
import { CardReading } from "#features/people/card-enrolment-from-web.ts";

const ann = "ann" as UserId;
const ben = "ben" as UserId;
const hall = "hall" as TerminalName;
const door = "door" as TerminalName;

function setUp() {
  const clock = { at: 0, monotonic: () => clock.at };
  return { clock, cards: new CardReading(clock) };
}

test("while a user waits at a reader to register a card, the first card tapped there is offered to them and others are ignored", () => {
  const { cards } = setUp();
  assert.equal(cards.seen(hall, "C0FFEE"), false, "nobody waits");
  assert.equal(cards.begin(ann, hall), true);
  assert.equal(cards.begin(ben, hall), false, "one at a time");
  assert.equal(cards.seen(door, "C0FFEE"), false, "another reader");
  assert.equal(cards.seen(hall, "C0FFEE"), true);
  assert.equal(cards.seen(hall, "C0FFEE"), true, "readers repeat");
  assert.equal(cards.seen(hall, "BADCAFE"), false);
  assert.deepEqual([cards.of(ann), cards.of(ben)], [{ terminal: hall, number: "C0FFEE" }, undefined]);
  cards.end(ann);
  assert.deepEqual([cards.of(ann), cards.seen(hall, "C0FFEE")], [undefined, false]);
});

test("a pending card enrolment ends on timeout, or when the user starts one at another terminal", () => {
  const { clock, cards } = setUp();
  cards.begin(ann, hall);
  cards.begin(ann, door);
  assert.equal(cards.seen(hall, "C0FFEE"), false);
  clock.at = 90_000;
  assert.equal(cards.seen(door, "C0FFEE"), false);
  assert.equal(cards.begin(ben, door), true);
});
