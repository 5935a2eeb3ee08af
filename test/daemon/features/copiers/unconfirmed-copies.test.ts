// Tests whose name copies bear that nobody pays for, and how their maker confirms them.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { BooksFile } from "#books/ledger-database.ts";
import { listPersonRows } from "#books/personal-data/person-rows.ts";
import type { JobId, TerminalName, UserId } from "#domain/ids.ts";
import { dayMs } from "#domain/time-units.ts";
import { applyCounterReading } from "#features/copiers/attribution.ts";
import type { CopierRecord } from "#features/copiers/copier-state-file.ts";
import type { CopierSession } from "#features/copiers/sessions.ts";
import { updateStall } from "#features/copiers/stalls.ts";
import { systemClock } from "#runtime/clock.ts";
import { requestApi, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { needs } from "#test/setup/tools.ts";
import { library, startSnmpCopierBox } from "./copier-fixture.ts";

const hall = "hall" as TerminalName;

/** Reads the counter every second, while a copy comes out in each of these seconds. */
function listRuns(visits: readonly CopierSession[], seconds: readonly number[]) {
  let record: CopierRecord = { visits, unbooked: [], look: { at: 0, counts: { copy: 0 } } };
  for (let at = 1_000; at <= 60_000; at += 1_000) {
    const stall = updateStall(
      record.stall,
      [],
      { since: at - 1_000, until: at },
      { isStopped: false, hasCopied: false },
    );
    const counts = { copy: seconds.filter((second) => second * 1_000 <= at).length };
    record = applyCounterReading(
      { ...record, stall },
      { at, counts, lateMs: 1_000, control: "counted", hasPrinted: false },
    );
  }
  return record.unbooked.map(({ mono, review, signedIn }) => [mono, review, signedIn]);
}

const printing = (user: string, from: number, to: number): CopierSession => ({
  user: user as UserId,
  from: from * 1_000,
  to: to * 1_000,
  scansOnly: true,
});

test("a run keeps the name of the session in which it began, and the next person's run does not get it", () => {
  assert.deepEqual(listRuns([printing("paul", 0, 10)], [8, 10, 12, 14, 16, 30, 32]), [
    [5, "copied-unconfirmed", "paul"],
    [2, "copied-by-nobody", undefined],
  ]);
});

test("nobody is asked about a run that began before they signed in", () => {
  assert.deepEqual(listRuns([printing("paul", 0, 4), printing("samia", 9, 30)], [2, 4, 6, 8, 10, 12]), [
    [4, "copied-unconfirmed", "paul"],
    [2, "copied-by-two", "samia"],
  ]);
});

/** The clock waits for each reading here, because a question lasts only so long. */
async function startInStep(t: TestContext) {
  const box = await startSnmpCopierBox(t, "kyocera");
  const { copiers, clock, ann } = box;
  const settle = async (): Promise<void> => {
    await copiers.point(library)?.idle;
    await systemClock.sleep(1);
  };
  const pass = async (seconds: number): Promise<void> => {
    for (let second = 0; second < seconds; second += 3) {
      await settle();
      clock.advance(3_000);
    }
    await settle();
  };
  const signIn = async (how: { readonly scansOnly?: true; readonly user?: UserId } = {}) => {
    const session = copiers.visit(hall, { user: ann, copied: () => undefined, canBeAsked: true, ...how });
    await pass(1);
    return session;
  };
  const awaitQuestion = async (pages: number): Promise<void> => {
    await pass(12);
    assert.equal(copiers.findUnconfirmed(hall)?.pages, pages);
  };
  const confirm = async (pages: number): Promise<void> => {
    const session = await signIn();
    session?.confirm(pages);
    session?.end();
    await settle();
  };
  return { ...box, pass, signIn, awaitQuestion, confirm };
}

test("copies that begin soon after a session has timed out are asked about, but not after somebody has left", {
  skip: needs("snmpd"),
}, async (t) => {
  const { machine, copiers, signIn, pass, awaitQuestion, confirm, booked, jobs, ann } = await startInStep(t);
  const copyAfter = async (seconds: number, isTimedOut: boolean, copy: number) => {
    (await signIn({ scansOnly: true }))?.end(isTimedOut);
    await pass(seconds);
    await machine.advance({ copy });
  };
  await copyAfter(25, true, 6);
  await awaitQuestion(6);
  await machine.advance({ copy: 4 });
  await awaitQuestion(10);
  await confirm(10);
  await booked(1);
  await copyAfter(25, true, 4);
  await awaitQuestion(4);
  copiers.leaveUnconfirmed(hall, "none");
  await booked(2);
  await copyAfter(25, false, 3);
  await pass(7);
  await booked(3);
  await copyAfter(65, true, 2);
  await booked(4);
  assert.deepEqual(
    jobs().map(({ impressions, login, review, signedIn }) => [impressions, review ?? login, signedIn]),
    [
      [10, "ann", undefined],
      [4, "copied-after-session", ann],
      [3, "copied-by-nobody", undefined],
      [2, "copied-by-nobody", undefined],
    ],
  );
});

test("copies wait for the answer, and only as many as were shown can be confirmed", {
  skip: needs("snmpd"),
}, async (t) => {
  const { machine, copiers, signIn, awaitQuestion, confirm, booked, call, clock } = await startInStep(t);
  const askAbout = async (copy: number) => {
    const session = await signIn({ scansOnly: true });
    await machine.advance({ copy });
    await awaitQuestion(copy);
    session?.end();
  };
  await askAbout(10);
  await confirm(9);
  assert.equal(copiers.findUnconfirmed(hall)?.pages, 10);
  await confirm(10);
  await booked(1);
  await askAbout(4);
  copiers.leaveUnconfirmed(hall, "no");
  const rows = (await booked(2)) as [string, number, string | undefined, number, string | undefined][];
  assert.deepEqual(
    rows.map(([, pages, login, , review]) => [pages, login ?? review]),
    [
      [10, "ann"],
      [4, "copied-denied"],
    ],
  );

  const readName = async () => (await call("GET", "jobs?review=true")).json.jobs[0].signedIn?.login;
  assert.equal(await readName(), "ann");
  clock.leap(366 * dayMs);
  assert.equal(await readName(), undefined, "the history keeps names for a year");
});

test("copies may be two people's after a yes without the card, and after another person's sign-in", {
  skip: needs("snmpd"),
}, async (t) => {
  const { machine, copiers, signIn, awaitQuestion, booked, jobs, ann } = await startInStep(t);
  const endings = [
    () => copiers.leaveUnconfirmed(hall, "none"),
    () => copiers.leaveUnconfirmed(hall, "yes"),
    () => signIn({ user: "next" as UserId, scansOnly: true }),
  ];
  for (const [n, endQuestion] of endings.entries()) {
    const session = await signIn({ scansOnly: true });
    await machine.advance({ copy: 4 });
    await awaitQuestion(4);
    session?.end();
    await endQuestion();
    await booked(n + 1);
  }
  assert.deepEqual(
    jobs().map(({ review, signedIn }) => [review, signedIn]),
    [
      ["copied-unconfirmed", ann],
      ["copied-by-two", ann],
      ["copied-by-two", ann],
    ],
  );
});

test("the person whose name copies bear finds them in their export, and an erasure removes that name", async () => {
  await using it = await startFurnishedApi();
  const call = (method: string, path: string, body?: unknown) =>
    requestApi(it.web, method, `/api/v1/${path}`, { body });
  const { accounting, box } = it.box.deps;
  await call("POST", "users", { login: "paul", name: "Paul Durand" });
  const paul = accounting.query({ name: "user-by-login", login: "paul" })?.id ?? assert.fail("no Paul");
  await accounting.execute({
    name: "book-copies",
    by: { kind: "box", name: box },
    copier: library,
    job: "copies-1" as JobId,
    number: 1,
    title: "Copies",
    service: "copy",
    sides: [{ color: false, size: "a4", count: 3 }],
    review: "copied-denied",
    signedIn: paul,
  });
  const readJob = async () => (await call("GET", "jobs?review=true")).json.jobs[0];
  assert.deepEqual((await readJob()).signedIn, { login: "paul", name: "Paul Durand" });
  const books = new BooksFile(":memory:");
  books.append(it.box.world.rows, { incarnation: "i", revision: 1 });
  const exported = listPersonRows(books, paul, []).filter(({ kind }) => kind === "job");
  books.close();
  assert.partialDeepStrictEqual(exported, [{ review: "copied-denied" }]);
  assert.equal((await call("DELETE", "users/paul/data")).status, 200);
  const { review, signedIn } = await readJob();
  assert.deepEqual([review, signedIn], ["copied-denied", undefined]);
});
