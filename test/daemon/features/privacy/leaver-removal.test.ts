// Tests removing users from the store long after their accounts were closed: which users are kept, and what
// happens when a removed user returns. Uses a real store and ledger.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { Keeper, Verifier } from "#books/index.ts";
import {
  type BoxId,
  type CommandId,
  type PrinterName,
  type QueueName,
  type SourceName,
  type UserId,
  userAccount,
} from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { deriveUserId } from "#features/directories/sources/person-id.ts";
import { removeLeavers } from "#features/privacy/leaver-removal.ts";
import { createLog } from "#runtime/logs/log.ts";
import type { Command, CommandName, Outcome } from "#state/commands.ts";
import { ownFeatureLevel } from "#state/feature-levels.ts";
import { findViolations } from "#state/invariants.ts";
import { createRecordReader } from "#state/storage/records.ts";
import { incarnation, openBooksFixture } from "#test/daemon/books/books-fixture.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const root = mkdtempSync(join(tmpdir(), "quoin-leavers-"));
after(() => rmSync(root, { recursive: true }));
const log = createLog({ level: "error", sink: { write: () => undefined } });
const by: Actor = { kind: "operator", name: "cli" };
const box = "box" as BoxId;
const day = 24 * 60 * 60_000;
/** The time on the test store's clock when its first command runs. */
const start = 1_750_000_000_000;
const school = "school" as SourceName;
const zoe = deriveUserId(school, "7");

type Answer<N extends CommandName> = Exclude<Outcome<N>, { refused: unknown }>;

/** Opens a school whose directory contains Zoé, with a card, a quota and a device address. */
async function openSchool(name: string) {
  let passed = 0;
  const place = await openBooksFixture(join(root, name), () => passed);
  const { accounting, books, store } = place;
  const must = async <N extends CommandName>(command: Command<N>): Promise<Answer<N>> => {
    const outcome = await accounting.execute(command);
    assert.ok(!isRefusal(outcome), JSON.stringify(outcome));
    return outcome as Answer<N>;
  };
  const keep = async (): Promise<void> => {
    const keeper = new Keeper({
      books: books.file,
      outbox: accounting,
      incarnation,
      clock: new ManualClock(),
      log,
    });
    await keeper.settled();
    await keeper.close();
  };
  const clock = { now: () => start + passed };
  let run = 0;
  const read = async (login = "zoe", cards = [{ index: "1.card" }]): Promise<UserId> => {
    const counts = { read: 1, added: 0, changed: 1, left: 0, refused: 0 };
    if (run > 0) await must({ name: "end-run", by, source: school, run, counts });
    run += 1;
    await must({ name: "begin-run", by, source: school, run, box, full: true });
    const returning = deriveUserId(school, "7", clock.now());
    const person = {
      user: zoe,
      personId: "7",
      returning,
      digest: `${run}`,
      login,
      fields: {},
      cards,
      adopts: true,
    };
    const { user } = await must({ name: "sync-person", by, source: school, run, ...person });
    return user.id;
  };
  const leave = async (user: UserId): Promise<void> => {
    await must({ name: "leave-source", by, source: school, run, user });
    await must({ name: "close-user", by, user, jobs: [], reason: "left" });
    await keep();
  };
  const pay = (user: UserId, id: string, amount: number) =>
    must({ name: "adjust", by, id: id as CommandId, user, amount: money(amount), reason: "cash" });
  await must({ name: "set-source", by, source: { name: school, kind: "directory" } });
  await read();
  await must({
    name: "set-quota",
    by,
    quota: { owner: { kind: "user", name: zoe }, limits: { pages: 10 }, span: "month", zone: "UTC" },
  });
  const printer = "hall" as PrinterName;
  await must({ name: "set-printer", by, printer, uri: "folder:/paper" });
  await must({
    name: "set-queue",
    by,
    makeDefault: true,
    queue: { name: "main" as QueueName, mode: "pull", printers: [printer] },
  });
  await must({ name: "add-queue-token", by, user: zoe, hash: "token", queue: "main" as QueueName });
  return {
    accounting,
    books,
    must,
    keep,
    read,
    leave,
    pay,
    pass: (days: number) => void (passed += days * day),
    remove: () => removeLeavers({ accounting, books, box, clock }),
    /** Returns the records that mention a user. */
    keysOf: async (user: UserId) =>
      (await store.range("/q/")).items.filter(({ key, value }) => `${key} ${value}`.includes(user)),
    sound: async () => {
      assert.deepEqual([...findViolations(createRecordReader(store.projection))], []);
      const verified = await new Verifier(books, accounting, new ManualClock()).run();
      assert.ok(verified.ok, JSON.stringify(verified));
    },
    close: place.close,
  };
}

test("a former user with no balance is removed after a year, and gets a new account on return", async () => {
  const here = await openSchool("returns");
  await here.pay(zoe, "one", 500);
  await here.pay(zoe, "two", -500);
  await here.leave(zoe);
  here.pass(364);
  assert.equal(await here.remove(), 0);
  assert.ok((await here.keysOf(zoe)).length > 3);
  here.pass(2);
  assert.equal(await here.remove(), 1);
  assert.deepEqual(await here.keysOf(zoe), []);
  assert.equal(await here.remove(), 0);
  await here.keep();
  await here.sound();

  const back = await here.read();
  assert.notEqual(back, zoe);
  assert.equal(await here.read("zoe.m"), back, "the next run finds them");
  await here.pay(back, "three", 200);
  await here.keep();
  const numbers = (user: UserId) =>
    here.books
      .statement(userAccount(user), { limit: 9 })
      .map(({ legs }) => legs.find(({ account }) => account === userAccount(user))?.n);
  assert.deepEqual([numbers(zoe), numbers(back)], [[2, 1], [1]]);
  await here.sound();

  await here.pay(back, "four", -200);
  await here.leave(back);
  here.pass(366);
  assert.equal(await here.remove(), 1);
  await here.keep();
  const again = await here.read();
  assert.equal(new Set([zoe, back, again]).size, 3);
  await here.keep();
  await here.sound();
  await here.close();
});

test("former users are kept if they have a balance, recent activity or a directory entry", async () => {
  const here = await openSchool("stay");
  await here.pay(zoe, "one", 500);
  await here.leave(zoe);
  here.pass(800);
  assert.equal(await here.remove(), 0, "money");
  await here.must({
    name: "pay-out",
    by,
    id: "out" as CommandId,
    user: zoe,
    amount: money(500),
    reason: "transfer",
  });
  assert.equal(await here.remove(), 0, "a row that is not in the ledger");
  await here.keep();
  assert.equal(await here.remove(), 0, "paid out a moment ago");
  here.pass(91);
  assert.equal(await here.remove(), 1);

  const back = await here.read();
  await here.must({ name: "close-user", by, user: back, jobs: [], reason: "banned" });
  await here.keep();
  here.pass(800);
  assert.equal(await here.remove(), 0, "still in the directory");
  await here.must({ name: "remove-source", by, source: school });
  await here.keep();
  assert.equal(await here.remove(), 1);
  await here.close();
});

test("a long-closed account is not deleted while an offline box may still report prints for it", async () => {
  const here = await openSchool("away");
  await here.must({ name: "add-join-token", by, hash: "h" });
  const facts = {
    boxName: "annex",
    fingerprint: "f",
    serial: "1",
    addresses: [],
    version: "1",
    level: ownFeatureLevel,
  };
  const annex = "annex" as BoxId;
  await here.must({ name: "join-box", by, hash: "h", box: annex, ...facts });
  await here.leave(zoe);
  here.pass(400);
  assert.equal(await here.remove(), 0);
  await here.must({ name: "remove-box", by, box: annex, reason: "lost" });
  await here.keep();
  assert.equal(await here.remove(), 1);
  await here.close();
});
