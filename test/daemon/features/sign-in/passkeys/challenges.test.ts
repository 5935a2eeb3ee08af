// Tests what a passkey's challenge is good for, and for how long.
import assert from "node:assert/strict";
import { test } from "node:test";
import { nobody } from "#domain/ids.ts";
import { minuteMs } from "#domain/time-units.ts";
import { type Ceremony, Challenges } from "#features/sign-in/passkeys/challenges.ts";
import type { Random } from "#runtime/random.ts";
import { amelie } from "#test/daemon/state/school.ts";
import { partial } from "#test/fakes/partial.ts";

const ceremony: Ceremony = { purpose: "proof", origin: "https://box.test", browser: "first" };
const createChallenges = (run: number, now: () => number): Challenges =>
  new Challenges({
    clock: { now },
    random: partial<Random>({ bytes: (length) => new Uint8Array(length).fill(run) }),
    secrets: { mac: (text) => String(text) },
  });

test("a challenge holds for five minutes, for its own user, purpose, origin and browser", () => {
  let now = 0;
  const challenges = createChallenges(1, () => now);
  const challenge = challenges.create(amelie, ceremony);
  now = 5 * minuteMs - 1;
  assert.ok(challenges.read(challenge, amelie, ceremony));
  assert.equal(challenges.read(challenge, nobody, ceremony), undefined);
  for (const change of [{ purpose: "add" }, { origin: "https://other.test" }, { browser: "second" }] as const)
    assert.equal(challenges.read(challenge, amelie, { ...ceremony, ...change }), undefined);
  for (now of [5 * minuteMs, -5 * minuteMs])
    assert.equal(challenges.read(challenge, amelie, ceremony), undefined);
});

test("another box accepts a challenge only for a sign-in", () => {
  for (const purpose of ["add", "proof", "sign-in"] as const) {
    const challenge = createChallenges(1, () => 0).create(amelie, { ...ceremony, purpose });
    const nonce = createChallenges(2, () => 0).read(challenge, amelie, { ...ceremony, purpose });
    assert.equal(nonce !== undefined, purpose === "sign-in");
  }
});

test("a used challenge is remembered for fifteen minutes", () => {
  let now = 0;
  const challenges = createChallenges(1, () => now);
  for (const [at, isNew] of [
    [0, true],
    [15 * minuteMs - 1, false],
    [15 * minuteMs, true],
  ] as const) {
    now = at;
    assert.equal(challenges.spend("nonce"), isNew);
  }
});
