// Tests removing old records from the store. The records that remember which commands have already run
// (idempotency records) are deleted after a day. If a command is repeated after that, the ledger still keeps
// it from running twice.

import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, describe, test } from "node:test";
import type { BoxAccounting } from "#accounting.ts";
import { Keeper } from "#books/index.ts";
import { attemptsPerReader } from "#domain/access/sign-in-lockout.ts";
import { openAllowance } from "#domain/boxes/offline-allowance.ts";
import {
  type AccountId,
  type BoxId,
  type CommandId,
  type JobId,
  type PriceName,
  type PrinterName,
  type QueueName,
  userAccount,
} from "#domain/ids.ts";
import { packFacts, plainTicket } from "#domain/jobs/document.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { Releases } from "#printing/jobs/release.ts";
import type { Log } from "#runtime/logs/log.ts";
import type { Command } from "#state/commands.ts";
import { keys, type Records } from "#state/storage/keys.ts";
import { deleteFields } from "#test/daemon/books/personal-data/delete-fields.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { partial } from "#test/fakes/partial.ts";
import { trimStore } from "#upkeep/expired-record-cleanup.ts";
import { findStateContradictions } from "#upkeep/maintenance.ts";
import { ann, type BooksFixture, incarnation, openBooksFixture } from "../books/books-fixture.ts";
import { readEachTurn } from "../runtime/turns-fixture.ts";

const root = mkdtempSync(join(tmpdir(), "quoin-trimming-"));
after(() => rmSync(root, { recursive: true }));

const hour = 60 * 60_000;
/** The time on the test store's clock when its first command runs. */
const start = 1_750_000_000_000;
const by: Actor = { kind: "operator", name: "cli" };
const log: Log = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {}, child: () => log };

const topUp = (id: string, more: { amount?: number; reason?: string } = {}): Command<"top-up"> => ({
  name: "top-up",
  by,
  id: id as CommandId,
  user: ann,
  amount: money(more.amount ?? 500),
  reason: more.reason ?? "cash",
});

async function runKeeper({ accounting, books }: BooksFixture): Promise<void> {
  const keeper = new Keeper({
    books: books.file,
    outbox: accounting,
    incarnation,
    clock: new ManualClock(),
    log,
  });
  await keeper.settled();
  await keeper.close();
}

const countIdempotencyRecords = async ({ store }: BooksFixture): Promise<number> =>
  (await store.range("/k/receipt/")).items.length;
const balance = ({ accounting }: BooksFixture): number | undefined =>
  accounting.query({ name: "user-credit", user: ann })?.balance;

const trimAt = (place: BooksFixture, at: number) => trimStore({ ...place, clock: { now: () => at } });

describe("idempotency records", () => {
  test("a top-up repeated after its idempotency record expired is credited once, even if its ledger row was anonymised", async () => {
    const place = await openBooksFixture(join(root, "nameless"));
    // The first release did not hide the ids of rows.
    await place.accounting.execute(topUp("http.test.before"));
    const [stored] = (await place.store.range("/k/row/")).items.filter(({ value }) =>
      value.includes('"top-up"'),
    );
    assert.ok(stored);
    const { salt: _salt, ...row } = { ...JSON.parse(stored.value), id: "http.test.before/0" };
    await place.store.commit({
      compares: [],
      writes: [
        { key: stored.key, value: undefined },
        { key: keys.row(row.id), value: JSON.stringify(row) },
      ],
    });
    await runKeeper(place);
    await place.accounting.execute(topUp("http.test.since"));
    await runKeeper(place);
    const ids = [...place.books.rowsAfter(0)].flatMap(({ id, kind }) => (kind === "top-up" ? [id] : []));
    assert.equal(ids[0], "http.test.before/0");
    assert.match(ids[1] ?? "", /^http\.[\w-]{43}\.since\/0$/);
    const named = await place.accounting.execute(topUp("http.test.cash-for-ann"));
    await runKeeper(place);
    assert.match(
      [...place.books.rowsAfter(0)].at(-1)?.id ?? "",
      /^http\.[\w-]{43}\/0$/,
      "a key that names the person",
    );
    deleteFields(place.books.file, [place.books.rows], ["reason", "by"]);
    assert.equal((await trimAt(place, start + 25 * hour)).receipts, 3);
    assert.deepEqual(await place.accounting.execute(topUp("http.test.cash-for-ann")), named);
    assert.deepEqual(await place.accounting.execute(topUp("http.test.before")), { balance: 500 });
    assert.deepEqual(await place.accounting.execute(topUp("http.test.since")), { balance: 1_000 });
    assert.deepEqual(await place.accounting.execute(topUp("http.test.since", { amount: 600 })), {
      refused: "command-conflict",
    });
    assert.equal(balance(place), 1_500);
    await place.close();
  });

  test("an idempotency record expires after a day, and the ledger then prevents a double payment", async () => {
    const place = await openBooksFixture(join(root, "day"));
    const first = await place.accounting.execute(topUp("http.test.a-key-of-ours"));
    await place.accounting.execute({
      ...topUp("http.test.another-key", { amount: -100, reason: "put right" }),
      name: "adjust",
    });
    await runKeeper(place);
    assert.deepEqual(await trimAt(place, start + 23 * hour), { receipts: 0, locks: 0, sessions: 0 });
    assert.deepEqual(await trimAt(place, start + 25 * hour), { receipts: 2, locks: 0, sessions: 0 });
    assert.equal(await countIdempotencyRecords(place), 0);

    assert.deepEqual(
      await place.accounting.execute(topUp("http.test.a-key-of-ours")),
      first,
      "the answer it had",
    );
    assert.deepEqual(
      await place.accounting.execute({
        ...topUp("http.test.another-key", { amount: -100, reason: "put right" }),
        name: "adjust",
      }),
      { balance: 400 },
    );
    assert.equal(balance(place), 400);
    await runKeeper(place);
    assert.equal(place.books.statement(userAccount(ann), { limit: 10 }).length, 2);

    for (const other of [{ amount: 600 }, { reason: "another" }])
      assert.deepEqual(await place.accounting.execute(topUp("http.test.a-key-of-ours", other)), {
        refused: "command-conflict",
      });
    assert.deepEqual(
      await place.accounting.execute({ ...topUp("http.test.a-key-of-ours"), name: "adjust" }),
      {
        refused: "command-conflict",
      },
    );
    assert.equal(balance(place), 400);
    await place.close();
  });

  test("an idempotency record is kept until its row is in the ledger, whatever the clock says", async () => {
    const place = await openBooksFixture(join(root, "behind"));
    await place.accounting.execute(topUp("http.test.waiting"));
    assert.deepEqual(await trimAt(place, start + 1_000 * hour), { receipts: 0, locks: 0, sessions: 0 });
    await place.accounting.execute(topUp("http.test.waiting"));
    assert.equal(balance(place), 500);
    await place.close();
  });

  test("a repeated top-up is credited once even if a clock set back made its idempotency record expire early", async () => {
    const place = await openBooksFixture(join(root, "clock"));
    await place.accounting.execute(topUp("http.test.stepping"));
    await runKeeper(place);
    assert.equal((await trimAt(place, start - 23 * hour)).receipts, 0);
    assert.equal(
      (await trimAt(place, start - 30 * hour)).receipts,
      1,
      "made by a clock that was set back since",
    );
    assert.deepEqual(await place.accounting.execute(topUp("http.test.stepping")), { balance: 500 });
    assert.equal(balance(place), 500);
    await place.close();
  });

  test("a top-up whose idempotency key is a prefix of an earlier one's is credited as a new payment", async () => {
    const place = await openBooksFixture(join(root, "prefix"));
    await place.accounting.execute(topUp("http.test.key/0", { amount: 100 }));
    await runKeeper(place);
    assert.equal((await trimAt(place, start + 25 * hour)).receipts, 1);
    assert.deepEqual(await place.accounting.execute(topUp("http.test.key", { amount: 200 })), {
      balance: 300,
    });
    assert.deepEqual(await place.accounting.execute(topUp("http.test.key/0", { amount: 100 })), {
      balance: 100,
    });
    await place.close();
  });
});

test("failed sign-in attempts are kept for two days, so moving the clock by one day does not clear them", async () => {
  const place = await openBooksFixture(join(root, "tries"));
  const subject = "place.hall";
  await place.accounting.execute({
    name: "count-wrong-try",
    by,
    subjects: [{ subject, limit: attemptsPerReader }],
  });
  assert.equal((await trimAt(place, start + 25 * hour)).locks, 0);
  assert.equal(place.accounting.query({ name: "lock", subject })?.tries.length, 1);
  assert.equal((await trimAt(place, start + 49 * hour)).locks, 1);
  assert.equal((await place.store.range("/q/lock/")).items.length, 0);
  await place.close();
});

/** Sets up a held letter of Ann's, at 5.00 per side. */
async function addHeldLetter({
  accounting,
  topUp,
}: BooksFixture): Promise<{ job: JobId; printer: PrinterName }> {
  const job = "j-1" as JobId;
  const printer = "hall" as PrinterName;
  const name = "main" as QueueName;
  const document = { format: "application/pdf", bytes: 1, hash: "00" } as const;
  const facts = packFacts({ pages: [{ color: false, size: "a4" }], copiesInside: 1, engine: "test" });
  await topUp("http.test.userCredit", 2_000);
  for (const command of [
    {
      name: "set-price",
      by,
      profile: { name: "default" as PriceName, mono: money(500), color: money(500), sizes: {} },
    },
    { name: "set-printer", by, printer, uri: "folder:/paper" },
    { name: "set-queue", by, makeDefault: true, queue: { name, mode: "pull", printers: [printer] } },
    {
      name: "accept-job",
      by,
      job: {
        id: job,
        number: 1,
        queue: name,
        title: "letter",
        ticket: plainTicket,
        spoolBox: "box" as BoxId,
        attempt: 0,
        resolved: [],
        sender: { strength: "proven", user: ann, named: "ann", address: "192.0.2.7" },
        state: "pending-held",
        reasons: [],
        createdAt: start,
        heldByClient: false,
        document: { ...document, facts },
      },
    },
  ] satisfies Command[]) {
    const outcome = await accounting.execute(command as Command);
    assert.ok(!isRefusal(outcome), JSON.stringify(outcome));
  }
  return { job, printer };
}

test("a release's idempotency record outlives its job by a day, and a later repeat prints nothing", async () => {
  const place = await openBooksFixture(join(root, "release"));
  const { accounting } = place;
  const request = { id: "http.test.release" as CommandId, by, ...(await addHeldLetter(place)) };
  const releases = new Releases({
    accounting,
    spool: { read: () => assert.fail("nothing is read"), clearDelivery: async () => {} },
    deliver: () => assert.fail("nothing is printed"),
    clock: new ManualClock(),
    log,
    box: "box" as BoxId,
  });
  await runKeeper(place);
  const made = await accounting.execute({ name: "reserve", settler: "box" as BoxId, ...request });
  assert.ok(!isRefusal(made));
  assert.ok(
    !place.store.projection.get(`/k/receipt/${request.id}`)?.value.includes("facts"),
    "only what the answer needs is kept",
  );
  const settle = (reservation: typeof made.id, impressions: number) =>
    accounting.execute({
      name: "settle",
      by,
      reservation,
      evidence: {
        source: "paper-log",
        final: impressions > 0 ? "completed" : "aborted",
        impressions,
        sent: true,
      },
    });
  await settle(made.id, 0);
  assert.equal(accounting.query({ name: "job", id: request.job })?.state, "pending-held", "nothing came out");
  assert.equal((await trimAt(place, start + 25 * hour)).receipts, 1, "the userCredit's alone");
  const spent = { refused: "job-not-possible", with: { reservation: made.id } };
  assert.deepEqual(await releases.releaseOnce(request), spent, "it is not released a second time");

  const second = await accounting.execute({
    name: "reserve",
    settler: "box" as BoxId,
    ...request,
    id: "http.test.once-more" as CommandId,
  });
  assert.ok(!isRefusal(second));
  assert.equal((await trimAt(place, start + 25 * hour)).receipts, 0, "it prints");
  await settle(second.id, 1);
  assert.equal((await trimAt(place, start + 23 * hour)).receipts, 0);
  assert.equal((await trimAt(place, start + 25 * hour)).receipts, 2);
  assert.equal(await countIdempotencyRecords(place), 0);
  assert.deepEqual(await releases.releaseOnce(request), { refused: "job-not-found" });
  assert.deepEqual(await accounting.execute({ name: "reserve", settler: "box" as BoxId, ...request }), {
    refused: "job-not-found",
  });
  assert.deepEqual(
    [balance(place), accounting.query({ name: "reservations" }), await countIdempotencyRecords(place)],
    [1_500, [], 0],
  );
  await place.close();
});

test("the cleanup of expired records yields to other work every thousand records", async () => {
  const place = await openBooksFixture(join(root, "many"));
  const receipt = (at: number) =>
    JSON.stringify({ fingerprint: JSON.stringify(topUp("x")), outcome: { balance: 1 }, at });
  for (let i = 0; i < 2_500; i += 250) {
    const keys = Array.from({ length: 250 }, (_, n) => `/k/receipt/http.test.${10_000 + i + n}`);
    const compares = keys.map((key) => ({ key, revision: 0 }));
    await place.store.commit({ compares, writes: keys.map((key) => ({ key, value: receipt(start) })) });
  }
  let looked = 0;
  const findCommand = () => {
    looked++;
    return [];
  };
  const clock = { now: () => start + 25 * hour };
  const parts = { accounting: place.accounting, books: { findCommand }, clock };
  const trimming = Promise.resolve(parts).then(trimStore); // begins once the turns are watched
  assert.deepEqual(await readEachTurn(trimming, () => looked), [1_000, 2_000]);
  assert.equal(looked, 2_500);
  assert.deepEqual(await trimming, { receipts: 0, locks: 0, sessions: 0 });
  await place.close();
});

test("cleanup keeps an old canceled order while a box that may have printed it is away", async () => {
  const listKept = async (areJournalsBooked: boolean): Promise<string[]> => {
    let states = ["canceled", "refused", "collected"];
    const accounting = partial<BoxAccounting>({
      trim: async (prefix, isOver) => {
        if (prefix === "/q/order/")
          states = states.filter(
            (state) => !isOver({ state, changedAt: 0 } as Parameters<typeof isOver>[0], "", 0),
          );
        return 0;
      },
      amend: async () => 0,
      query: () => undefined,
    });
    const clock = { now: () => start };
    await trimStore({ accounting, books: { findCommand: () => [] }, clock, areJournalsBooked });
    return states;
  };
  assert.deepEqual([await listKept(false), await listKept(true)], [["canceled", "refused"], []]);
});

test("cleanup deletes no finished orders or refund requests while the box's clock is known to be wrong", async () => {
  const listTrimmed = async (isClockRight: boolean): Promise<string[]> => {
    const trimmed: string[] = [];
    const accounting = partial<BoxAccounting>({
      trim: async (prefix: string) => trimmed.push(prefix),
      amend: async () => 0,
      query: () => undefined,
    });
    const clock = { now: () => 0 };
    await trimStore({ accounting, books: { findCommand: () => [] }, clock, isClockRight });
    return trimmed.filter((prefix) => prefix === "/q/order/" || prefix === "/q/refund/");
  };
  assert.deepEqual([await listTrimmed(true), await listTrimmed(false)], [["/q/refund/", "/q/order/"], []]);
});

test("a clock that is known to be years ahead resets no quota", async () => {
  const account: object = {
    id: "quota.user.ann.pages.2029-09-01",
    next: "2030-09-01",
    reserved: 0,
    allowances: 0,
  };
  const isDeleted = async (isClockRight: boolean): Promise<boolean> => {
    let deleted = false;
    const accounting = partial<BoxAccounting>({
      trim: async (prefix, isStale) => {
        if (prefix === "/q/account/")
          deleted ||= isStale(account as Records[typeof prefix], "quota.user.ann.pages.2029-09-01", 1);
        return 0;
      },
      amend: async () => 0,
      query: () => undefined,
    });
    const clock = { now: () => Date.UTC(2040, 0, 1) };
    await trimStore({ accounting, books: { findCommand: () => [] }, clock, isClockRight });
    return deleted;
  };
  assert.deepEqual([await isDeleted(true), await isDeleted(false)], [true, false]);
});

describe("stored results of commands that write no ledger row", () => {
  const day = 24 * hour;
  const id = "http.ann.a-key" as CommandId;
  const command = { name: "record-acts", by, id, acts: [{ act: "network set", subject: "" }] } as const;
  const listActs = ({ books }: BooksFixture): string[] =>
    [...books.rowsAfter(0)].flatMap((row) =>
      row.kind === "audit" && row.act !== "user added" ? [row.act] : [],
    );
  const trimAfter = async (place: BooksFixture, days: number, more = {}): Promise<number> => {
    const clock = { now: () => start + days * day };
    return (await trimStore({ ...place, clock, ...more })).receipts;
  };

  test("a repeated command gets its stored result for two months, and is refused after that", async () => {
    const place = await openBooksFixture(join(root, "rowless"));
    const { accounting, books } = place;
    await accounting.execute(command);
    await runKeeper(place);
    assert.equal(await trimAfter(place, 59), 0);
    assert.equal(await trimAfter(place, 61, { isClockRight: false }), 0);
    assert.equal(accounting.rowsWaiting, 0);

    const allHave = accounting.revision;
    for (const _ of [1, 2]) assert.equal(await trimAfter(place, 61), 0, "the row is on its way");
    await accounting.execute({ name: "record-executed", by, commands: [id, id] });
    await runKeeper(place);
    assert.equal(await trimAfter(place, 61, { allHave }), 0, "another box lacks the row");
    assert.deepEqual(await accounting.execute(command), { done: true });

    assert.equal(await trimAfter(place, 61), 1);
    assert.deepEqual(await accounting.execute(command), { refused: "command-conflict" });
    await runKeeper(place);
    assert.deepEqual(listActs(place), ["network set", "request remembered"]);
    assert.equal(await countIdempotencyRecords(place), 0);
    assert.match([...books.rowsAfter(0)].at(-1)?.id ?? "", /^executed\.[\w-]{43}\/0$/, "it names nobody");
    await place.close();
  });
});

test("the consistency check flags a box's page reservation from a missing quota when it is an hour old, but not weeks later", () => {
  const findAfter = (hours: number, account: string): readonly string[] => {
    const allowance = { ...openAllowance("box" as BoxId, account as AccountId, 1, start), granted: 100 };
    const record = { key: `/q/allowance/box/${account}`, value: JSON.stringify(allowance) };
    const scan = (prefix: string) => (record.key.startsWith(prefix) ? [record] : []);
    return findStateContradictions({ get: () => undefined, scan, revision: 1 }, start + hours * hour, log);
  };
  const quota = "quota.user.ann.pages.2025-06-01";
  assert.deepEqual(
    [findAfter(1, quota).length, findAfter(400, quota).length, findAfter(400, "user.ann").length],
    [1, 0, 1],
  );
});

test("cleanup forgets the taught names that are not their claimant's own", async () => {
  const place = await openBooksFixture(join(root, "taught"));
  const taught = (named: string) => ({ id: named, named, address: "10.0.0.9", at: 0, holds: "always" });
  const names = ["DESKTOP-4F7\\emma", "DESKTOP-9\\ann", "mobile"].map(taught);
  await place.accounting.addIfAbsent(keys.taughtNames(ann), { user: ann, names });
  await trimStore({ ...place, books: { findCommand: () => [] }, clock: { now: () => start } });
  const kept = place.accounting.query({ name: "taught-names", user: ann });
  assert.deepEqual(kept, [taught("DESKTOP-9\\ann")]);
  await place.close();
});
