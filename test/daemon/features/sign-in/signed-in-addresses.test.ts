// Tests the limits of what a box remembers of pages. Claims and guesses test what follows from it.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import { minuteMs } from "#domain/time-units.ts";
import { SignedInPeople } from "#features/sign-in/signed-in-addresses.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const sessionOf = (login: string) => ({ user: login as UserId, id: `session of ${login}` });
const createLog = (): SignedInPeople => new SignedInPeople(fakeBox(new ManualClock()).deps);

test("ten thousand addresses are remembered, and the least recently used goes first", () => {
  const log = createLog();
  for (const address of ["first", "second", "first"]) log.seen(address, sessionOf("ann"));
  for (let i = 0; i < 9_999; i++) log.seen(`address ${i}`, sessionOf("ben"));
  assert.deepEqual(
    [log.listSignedIn("first", minuteMs), log.listSignedIn("second", minuteMs)],
    [["ann"], []],
  );
});

test("one person's many sessions do not push another person out of an address's list", () => {
  const log = createLog();
  log.seen("router", sessionOf("ann"));
  for (let i = 0; i < 100; i++) log.seen("router", { ...sessionOf("ben"), id: `session ${i}` });
  assert.deepEqual(log.listSignedIn("router", minuteMs), ["ann", "ben"]);
});
