// Tests signing in, and all the limits on guessing.

import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { lockedUntil, withFailedAttempt } from "#domain/access/sign-in-lockout.ts";
import type { BoxId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { createSignIn, type SignIn, wrongCardSecretMs } from "#features/sign-in/credential-check.ts";
import { rememberSignedInBrowser, type TryOrigin } from "#features/sign-in/known-browsers.ts";
import { systemClock } from "#runtime/clock.ts";
import { openSecrets, type Secrets } from "#runtime/crypto/secrets.ts";
import { isFault } from "#runtime/faults.ts";
import type { SecurityEvent } from "#runtime/logs/security-events.ts";
import { systemRandom } from "#runtime/random.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { AccountingDouble } from "../people/accounting-double.ts";

const from = (address: string): TryOrigin => ({ at: "sign-in-page", address });
const minute = 60_000;
let directory = "";
let secrets: Secrets;
let passwordHash = "";
let pinHash = "";

before(async () => {
  directory = await mkdtemp(join(tmpdir(), "quoin-sign-in-"));
  secrets = await openSecrets({ directory, random: systemRandom, clock: systemClock });
  [passwordHash, pinHash] = await Promise.all([
    secrets.hashSecret("right horse"),
    secrets.hashSecret("2580"),
  ]);
});
after(() => rm(directory, { recursive: true, force: true }));

interface Fixture {
  readonly clock: ManualClock;
  readonly state: AccountingDouble;
  readonly signIn: SignIn;
  readonly ann: User;
  readonly events: readonly SecurityEvent[];
  /** Simulates a restart, after which the box knows only what is in the store. */
  readonly restarted: () => SignIn;
}

/**
 * Creates the fixture. With `slow` it uses real scrypt; otherwise a fast stand-in, so that a hundred guesses
 * stay quick.
 */
function setUp({ slow = false } = {}): Fixture {
  const clock = new ManualClock();
  const state = new AccountingDouble(clock);
  const verifySecret: Secrets["verifySecret"] = async (text, hash) => {
    await new Promise((resolve) => setImmediate(resolve));
    return (hash === passwordHash && text === "right horse") || (hash === pinHash && text === "2580");
  };
  const events: SecurityEvent[] = [];
  const parts = {
    accounting: state.accounting,
    secrets: slow ? secrets : { ...secrets, verifySecret },
    clock,
    box: "box-1" as BoxId,
    recordSecurityEvent: (event: SecurityEvent) => void events.push(event),
  };
  const ann = state.add({
    login: "ann",
    password: passwordHash,
    pin: pinHash,
    cards: [secrets.cardIndex("04A1B2C3")],
    code: secrets.codeIndex("25469"),
  });
  return { clock, state, ann, events, signIn: createSignIn(parts), restarted: () => createSignIn(parts) };
}

const describeOutcome = (outcome: User | Refusal): string =>
  isRefusal(outcome) ? outcome.refused : `signed in as ${outcome.login}`;
const failed: Refusal = { refused: "sign-in-failed" };

test("the right password, card, code or PIN signs its owner in, and every wrong one gets the same refusal", async () => {
  const { state, signIn, ann } = setUp({ slow: true });
  assert.equal(await signIn.byPassword(" Ann ", "right horse", from("10.0.0.1")), ann);
  assert.equal(await signIn.byCard("04:a1:b2:c3", "hall"), ann);
  assert.equal(await signIn.byCode("25469", "hall"), ann);
  assert.equal(await signIn.checkPin(ann, "2580", "hall"), ann);
  assert.equal(state.locks.size, 0);
  assert.deepEqual(await signIn.byPassword("ann", "wrong", from("10.0.0.1")), failed);
  assert.deepEqual(await signIn.byPassword("nobody", "right horse", from("10.0.0.1")), failed);
  assert.deepEqual(await signIn.byPassword("ann", "", from("10.0.0.1")), failed);
  assert.deepEqual(await signIn.byCard("FFFFFFFF", "hall"), failed);
  assert.deepEqual(await signIn.byCode("11111", "hall"), failed);
  assert.deepEqual(await signIn.checkPin(ann, "0000", "hall"), failed);
  const bare = state.add({ login: "bare" });
  assert.deepEqual(await signIn.byPassword("bare", "", from("10.0.0.2")), failed);
  assert.deepEqual(await signIn.checkPin(bare, "", "hall"), failed);
});

test("a local password works even if a directory has a user with the same login", async () => {
  const { state, signIn, ann } = setUp();
  state.namesakes.add("ann");
  assert.equal(await signIn.byPassword("ann", "right horse", from("10.0.0.1")), ann);
  assert.deepEqual(await signIn.byPassword("ann", "wrong", from("10.0.0.1")), failed);
});

test("checking an unknown login takes as much work as a known one", async () => {
  const checkedHashes: (string | undefined)[] = [];
  const clock = new ManualClock();
  const state = new AccountingDouble(clock);
  state.add({ login: "ann", password: passwordHash });
  state.add({ login: "directory" });
  const verifySecret: Secrets["verifySecret"] = async (_text, hash) => {
    checkedHashes.push(hash);
    return false;
  };
  const signIn = createSignIn({
    accounting: state.accounting,
    secrets: { ...secrets, verifySecret },
    clock,
    box: "box-1" as BoxId,
    recordSecurityEvent: () => undefined,
  });
  for (const login of ["ann", "nobody", "directory"])
    await signIn.byPassword(login, "guess", from("10.0.0.1"));
  assert.deepEqual(checkedHashes, [passwordHash, undefined, undefined]);
});

test("five wrong passwords lock the login for 15 minutes, also after a restart, but not the card", async () => {
  const { clock, state, signIn, ann, restarted } = setUp();
  await signIn.byPasswordOrPin("ann", "0001", "hall");
  clock.advance(minute);
  for (const password of ["a", "b", "c"])
    assert.deepEqual(await signIn.byPassword("ann", password, from("10.0.0.1")), failed);
  assert.deepEqual(await signIn.byPassword("ann", "d", { at: "ipp", address: "10.0.0.3" }), failed);
  const locked: Refusal = { refused: "locked", with: { until: clock.now() + 14 * minute } };
  assert.deepEqual(await restarted().byPassword("ann", "right horse", from("10.0.0.9")), locked);
  assert.equal(await signIn.byCard("04A1B2C3", "hall"), ann);
  assert.equal(await signIn.byCode("25469", "hall"), ann);
  assert.equal(await signIn.checkPin(ann, "2580", "hall"), ann);
  assert.deepEqual([...state.locks.keys()], [`user.${ann.id}`], "neither the reader nor the box is counted");
  assert.equal(state.tries(`user.${ann.id}`), 5, "the card resets nothing, and locked tries are not counted");
  clock.advance(14 * minute - 1);
  assert.deepEqual(await signIn.byPassword("ann", "right horse", from("10.0.0.9")), locked);
  clock.advance(1);
  assert.equal(await signIn.byPassword("ann", "right horse", from("10.0.0.9")), ann);
  assert.equal(state.tries(`user.${ann.id}`), 0, "the right password forgives");
});

test("five wrong PINs lock the card, and leave the login alone", async () => {
  const { signIn, ann, restarted } = setUp();
  for (let tried = 0; tried < 5; tried++) await signIn.checkPin(ann, "0000", "hall");
  assert.equal(describeOutcome(await restarted().byCard("04A1B2C3", "library")), "locked");
  assert.equal(describeOutcome(await restarted().byCardAndSecret("04A1B2C3", "2580", "hall")), "locked");
  assert.equal(await signIn.byPassword("ann", "right horse", from("10.0.0.1")), ann);
});

/** Returns the origin of a browser in which these users have signed in, one after the other. */
function knownTo(...users: User[]): TryOrigin {
  const cookies = new Map<string, string>();
  const browser = { remember: cookies.set.bind(cookies), shown: cookies.get.bind(cookies) };
  for (const user of users) rememberSignedInBrowser(secrets, user, browser, "token", false);
  return { at: "sign-in-page", address: "10.0.0.1", known: cookies.get("known") };
}

test("a stranger cannot lock a user out of a known browser, which has five attempts of its own", async () => {
  const { state, signIn, ann } = setUp();
  const bob = state.add({ login: "bob", password: passwordHash });
  const tryAs = async (password: string, origin: TryOrigin): Promise<string> =>
    describeOutcome(await signIn.byPassword("ann", password, origin));
  for (let tried = 0; tried < 5; tried++) await tryAs("guess", knownTo(bob));
  assert.equal(await tryAs("right horse", knownTo(ann, bob)), "signed in as ann");
  assert.equal(await tryAs("right horse", { at: "session", address: "10.0.0.1" }), "signed in as ann");
  assert.equal(await tryAs("right horse", knownTo(bob)), "locked", "another user's cookie is worth nothing");
  assert.equal(await tryAs("right horse", knownTo({ ...ann, password: "the one before" })), "locked");
  assert.equal(
    await tryAs("right horse", { at: "sign-in-page", address: "", known: "é".repeat(20) }),
    "locked",
  );
  for (let tried = 0; tried < 5; tried++) assert.equal(await tryAs("guess", knownTo(ann)), "sign-in-failed");
  assert.equal(await tryAs("right horse", knownTo(ann)), "locked");
});

test("a print client's successful sign-in does not reset the count of failed attempts", async () => {
  const { state, signIn, ann } = setUp();
  await signIn.byPassword("ann", "guess", from("10.0.0.1"));
  assert.equal(await signIn.byPassword("ann", "right horse", { at: "ipp", address: "10.0.0.2" }), ann);
  assert.equal(state.tries(`user.${ann.id}`), 1);
});

test("2,000 unknown logins use only 256 lockout records, and the next login still gets five attempts", async () => {
  const { state, signIn, ann, restarted } = setUp();
  for (let n = 0; n < 2_000; n++) await signIn.byPassword(`made-up-${n}`, "x", from(`10.1.${n % 250}.1`));
  assert.ok(state.locks.size <= 256);
  const answers: string[] = [];
  for (let tried = 0; tried < 6; tried++)
    answers.push(describeOutcome(await restarted().byPassword("nobody", "x", from("10.0.0.1"))));
  assert.deepEqual(answers, [...Array(5).fill("sign-in-failed"), "locked"]);
  assert.equal(await signIn.byPassword("ann", "right horse", from("10.1.0.1")), ann);
  assert.equal(await signIn.byCard("04A1B2C3", "hall"), ann);
});

test("failed attempts, lockouts and sign-ins are logged without the typed input", async () => {
  const { signIn, events } = setUp();
  await signIn.byPassword("misplaced secret", "guess", from("10.0.0.1"));
  for (let tried = 0; tried < 6; tried++) await signIn.byPassword("ann", "guess", from("10.0.0.1"));
  await signIn.byPassword("misplaced secret", "", { at: "ipp", address: "10.0.0.1" });
  await signIn.checkPin((await signIn.byCard("04A1B2C3", "hall")) as User, "2580", "hall");
  assert.deepEqual(
    events.map(({ kind, way, user }) => `${kind} ${way} ${user?.login}`),
    [
      "wrong-try web undefined",
      ...Array(5).fill("wrong-try web ann"),
      "lock web ann",
      "try-while-locked web ann",
      "wrong-try ipp undefined",
      "sign-in terminal ann",
    ],
  );
  assert.doesNotMatch(JSON.stringify(events.map(({ user: _, ...event }) => event)), /misplaced|guess|04A1/);
});

test("tapping a card without its PIN does not reset the count of failed sign-ins", async () => {
  const { state, signIn, ann } = setUp();
  for (let tried = 0; tried < 4; tried++) {
    assert.equal(await signIn.byCard("04A1B2C3", "hall"), ann);
    await signIn.checkPin(ann, "0000", "hall");
  }
  assert.equal(state.tries(`pin.${ann.id}`), 4);
});

test("20 wrong cards or codes lock a reader, and 100 lock the whole box", async () => {
  const { signIn } = setUp();
  const answers: string[] = [];
  for (let tried = 0; tried < 21; tried++) {
    answers.push(
      describeOutcome(
        await (tried % 2 === 0
          ? signIn.byCard(`DEAD${tried}`, "hall")
          : signIn.byCode(String(70_000 + tried), "hall")),
      ),
    );
  }
  assert.deepEqual(answers, [...Array(20).fill("sign-in-failed"), "card-needs-secret"]);
  assert.equal(describeOutcome(await signIn.byCode("25469", "hall")), "locked");
  assert.equal(
    describeOutcome(await signIn.byCard("04A1B2C3", "hall")),
    "card-needs-secret",
    "the right card too: or a guesser would hear it",
  );
  assert.equal(describeOutcome(await signIn.byCard("04A1B2C3", "library")), "signed in as ann");
  for (let tried = 20; tried < 100; tried++)
    assert.equal(
      describeOutcome(await signIn.byCard(`DEAD${tried}`, `reader-${tried % 7}`)),
      "sign-in-failed",
    );
  assert.equal(describeOutcome(await signIn.byCard("04A1B2C3", "library")), "card-needs-secret");
  assert.equal(describeOutcome(await signIn.byPasswordOrPin("ann", "2580", "hall")), "signed in as ann");
  assert.equal(
    describeOutcome(await signIn.byPassword("ann", "right horse", from("10.0.0.1"))),
    "signed in as ann",
  );
});

test("the same unknown card counts as one failed attempt, even after a restart", async () => {
  const { state, restarted } = setUp();
  for (let tried = 0; tried < 30; tried++)
    assert.deepEqual(await restarted().byCard(tried % 2 ? "DEADBEEF" : "de:ad:be:ef", "hall"), failed);
  assert.deepEqual([state.tries("place.hall"), state.tries("box.box-1")], [1, 1]);
});

test("wrong PINs for an unknown card get the same refusals, delay and lockout as for a registered card", async () => {
  const { clock, signIn, ann } = setUp();
  for (const secret of ["2580", "right horse"])
    assert.equal(await signIn.byCardAndSecret("04A1B2C3", secret, "hall"), ann);
  const guess = async (card: string): Promise<string[]> => {
    const answers: string[] = [];
    for (let tried = 0; tried < 6; tried++) {
      const startedAt = clock.monotonic();
      const answered = signIn
        .byCardAndSecret(card, "0000", "hall")
        .then((outcome) => answers.push(`${describeOutcome(outcome)} ${clock.monotonic() - startedAt}`));
      for (let turn = 0; turn < 10; turn++) await new Promise((resolve) => setImmediate(resolve));
      clock.advance(wrongCardSecretMs);
      await answered;
    }
    return answers;
  };
  const expected = [...Array(5).fill(`sign-in-failed ${wrongCardSecretMs}`), "locked 0"];
  assert.deepEqual([await guess("04A1B2C3"), await guess("DEADBEEF")], [expected, expected]);
});

test("only five of a hundred concurrent password guesses are checked", async () => {
  const { state, signIn, ann } = setUp();
  const pins = Array.from({ length: 100 }, (_, n) => String(n).padStart(4, "0"));
  const answers = await Promise.all(
    pins.map((pin) => signIn.checkPin(ann, pin, "hall").then(describeOutcome)),
  );
  assert.equal(answers.filter((answer) => answer === "sign-in-failed").length, 5);
  assert.equal(answers.filter((answer) => answer === "locked").length, 95);
  assert.equal(state.tries(`pin.${ann.id}`), 5);
});

test("thirty concurrent correct passwords all succeed without a lockout", async () => {
  const { state, signIn } = setUp();
  const answers = await Promise.all(
    Array.from({ length: 30 }, () =>
      signIn.byPassword("ann", "right horse", from("10.0.0.1")).then(describeOutcome),
    ),
  );
  assert.deepEqual([...new Set(answers)], ["signed in as ann"]);
  assert.equal(state.locks.size, 0);
});

test("five wrong PINs entered while the database is down still lock the user out, also after it is back", async () => {
  const { state, signIn, ann } = setUp();
  state.away = true;
  for (let tried = 0; tried < 5; tried++)
    await assert.rejects(signIn.checkPin(ann, `000${tried}`, "hall"), (error) =>
      isFault(error, "store-unavailable"),
    );
  assert.equal(describeOutcome(await signIn.checkPin(ann, "2580", "hall")), "locked");
  state.away = false;
  assert.equal(describeOutcome(await signIn.checkPin(ann, "2580", "hall")), "locked");
});

test("a correct password signs in even if the failure count cannot be reset", async () => {
  const { state, signIn } = setUp();
  await signIn.byPassword("ann", "wrong", from("10.0.0.1"));
  state.away = true;
  assert.equal(
    describeOutcome(await signIn.byPassword("ann", "right horse", from("10.0.0.1"))),
    "signed in as ann",
  );
});

test("a terminal accepts a login with password or PIN, and five wrong ones of either lock it", async () => {
  const { signIn } = setUp();
  for (const secret of ["right horse", "2580"])
    assert.equal(describeOutcome(await signIn.byPasswordOrPin("Ann", secret, "hall")), "signed in as ann");
  assert.deepEqual(await signIn.byPasswordOrPin("ann", "", "hall"), failed);
  for (let wrong = 1; wrong < 5; wrong++)
    assert.deepEqual(await signIn.byPasswordOrPin("ann", "0000", "hall"), failed);
  assert.equal(describeOutcome(await signIn.byPasswordOrPin("ann", "2580", "hall")), "locked");
  assert.equal(describeOutcome(await signIn.byPassword("ann", "right horse", from("10.0.0.2"))), "locked");
});

test("the required length of a sign-in code grows with the number of users", async () => {
  const { state, signIn } = setUp();
  state.userCount = 10;
  assert.equal(describeOutcome(await signIn.byCode("25469", "hall")), "signed in as ann");
  state.userCount = 11;
  assert.equal(describeOutcome(await signIn.byCode("25469", "hall")), "sign-in-failed");
  assert.equal(state.tries("place.hall"), 1);
});

test("a former user cannot sign in by password, card or code", async () => {
  const { state, signIn, ann } = setUp();
  state.close(ann);
  assert.deepEqual(await signIn.byPassword("ann", "right horse", from("10.0.0.1")), failed);
  assert.deepEqual(await signIn.byCard("04A1B2C3", "hall"), failed);
  assert.deepEqual(await signIn.byCode("25469", "hall"), failed);
});

test("a user whose account is closed between card and PIN learns so only after a correct PIN", async () => {
  const { state, signIn, ann } = setUp();
  const shown = (await signIn.byCard("04A1B2C3", "hall")) as User;
  state.close(ann);
  assert.deepEqual(await signIn.checkPin(shown, "1111", "hall"), failed);
  assert.deepEqual(await signIn.checkPin(shown, "2580", "hall"), { refused: "account-closed" });
});

test("setting the clock back a day does not extend a 15-minute lockout", () => {
  const limit = { most: 5, withinMs: 15 * minute };
  const now = Date.UTC(2026, 10, 22);
  let lock = { tries: [] as readonly number[] };
  for (let i = 0; i < 5; i++) lock = withFailedAttempt(lock, limit, now + i);
  assert.equal(lockedUntil(lock, limit, now + minute), now + 15 * minute);
  assert.equal(lockedUntil(lock, limit, now - 5 * minute), now + 15 * minute);
  assert.equal(lockedUntil(lock, limit, now - 24 * 60 * minute), undefined);
});
