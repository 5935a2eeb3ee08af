// Tests that an address which guesses is slowed, and keeps nobody else waiting.
import assert from "node:assert/strict";
import { test } from "node:test";
import { PasswordQueue, slowedPauseMs } from "#features/sign-in/password-queue.ts";
import { isFault } from "#runtime/faults.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

function setUp() {
  const clock = new ManualClock();
  const turns = new PasswordQueue(clock);
  const checked: string[] = [];
  const tryFrom = (name: string, isRight: boolean): Promise<boolean> =>
    turns.run(
      { name, maxWaiting: 40 },
      async () => {
        checked.push(name);
        await nextTurn();
        return isRight;
      },
      (outcome) => !outcome,
    );
  return { clock, checked, tryFrom };
}

test("twenty failed sign-ins throttle an IP address to one a second, yet a class behind it gets in", async () => {
  const { clock, checked, tryFrom } = setUp();
  for (let n = 0; n < 20; n++) await tryFrom("school", false);
  const guesses = [tryFrom("school", false), tryFrom("school", false)];
  const pupils = Array.from({ length: 30 }, () => tryFrom("school", true));
  assert.ok(await tryFrom("home", true));
  for (const [n, guess] of guesses.entries()) {
    assert.equal(checked.length, 21 + n);
    clock.advance(slowedPauseMs);
    await guess;
  }
  clock.advance(slowedPauseMs);
  assert.deepEqual(await Promise.all(pupils), Array(30).fill(true), "a right password causes no pause");
});

test("a new client's password check goes ahead of clients that keep guessing, and only the guessers are turned away", async () => {
  const { checked, tryFrom } = setUp();
  const guesses = ["a", "b", "c", "d", "e"].flatMap((name) =>
    Array.from({ length: 15 }, () => tryFrom(name, false)),
  );
  await tryFrom("newcomer", true);
  assert.equal(checked.indexOf("newcomer"), 9, "after six that ran, and the first of c, d and e");
  await Promise.all(guesses);
  const flood = await Promise.allSettled(
    [...Array(50).fill("flood"), "other"].map((name) => tryFrom(name, true)),
  );
  const refused = flood.filter((each) => each.status === "rejected" && isFault(each.reason, "overloaded"));
  assert.deepEqual([refused.length, flood.at(-1)?.status], [6, "fulfilled"]);
});
