// Tests a box that rejoins with a token: the payments in its journal wait, and each is decided once.
import assert from "node:assert/strict";
import { test } from "node:test";
import { BooksFile } from "#books/ledger-database.ts";
import { listSuspendedRows, type SuspendedRow } from "#books/searches/suspense.ts";
import type { BoxRecord } from "#domain/boxes/box.ts";
import { type BoxId, type CommandId, type UserId, userAccount } from "#domain/ids.ts";
import { totalAmount } from "#domain/sum.ts";
import type { Command } from "#state/commands.ts";
import { ownFeatureLevel } from "#state/feature-levels.ts";
import { keys } from "#state/storage/keys.ts";
import { JournalBuilder } from "../boxes/journal-builder.ts";
import { amelie, createSchool } from "../school.ts";
import { box, type World } from "../world.ts";
import { suspenseBalanceOf } from "./suspense-rows.ts";

const by = { kind: "operator", name: "cli" } as const;
const attic = "attic" as BoxId;

function join(world: World, serial: string, more: Partial<Command<"join-box">> = {}, replaces?: BoxId) {
  world.must({ name: "add-join-token", by, hash: serial, ...(replaces ? { replaces } : {}) });
  const facts = { boxName: "attic", fingerprint: serial, serial, addresses: [], version: "1" };
  return world.execute({
    name: "join-box",
    by,
    hash: serial,
    box: attic,
    level: ownFeatureLevel,
    ...facts,
    ...more,
  });
}

/** The box took 1.00 and 2.00 while it was cut off, and was removed meanwhile. */
function setUp() {
  const world = createSchool();
  world.must({ name: "report-box", by, box, role: "voter" });
  join(world, "first");
  const journal = new JournalBuilder(world, attic);
  journal.pay("one", 10_000);
  journal.pay("two", 20_000);
  world.must({ name: "remove-box", by, box: attic, reason: "lost" });
  const balance = (): number => (world.get(keys.account(userAccount(amelie))) as { balance: number }).balance;
  const before = balance();
  return {
    world,
    journal,
    credited: () => balance() - before,
    waiting: () => [...world.scan("/q/held-payment/")],
    inSuspense: () => suspenseBalanceOf(world.rows),
  };
}

test("when a removed box rejoins, its offline payments are held for review, and each is credited or dismissed once", () => {
  const { world, journal, credited, waiting, inSuspense } = setUp();
  assert.deepEqual(journal.drain(), { refused: "box-removed" });
  const { removed, role, revoked, returned } = join(world, "second", {
    returns: true,
    journalEnd: 2,
  }) as BoxRecord;
  assert.deepEqual([removed, role, revoked, returned], [undefined, "observer", ["first"], { at: world.now }]);
  journal.pay("three", 40_000);
  journal.drain();
  journal.drain();
  assert.deepEqual(
    waiting().map(({ amount }) => amount),
    [10_000, 20_000],
  );
  assert.deepEqual(
    [credited(), inSuspense()],
    [40_000, 30_000],
    "what it takes after its return does not wait",
  );

  const [one = "", two = ""] = waiting().map(({ id }) => id);
  const book = (payment: string, id: string) =>
    world.execute({ name: "book-held-payment", by, id: id as CommandId, payment, reason: "checked" });
  const dismiss = (payment: string, reason: string) =>
    world.execute({ name: "dismiss-held-payment", by, payment, reason });
  assert.deepEqual(book(one, "a"), book(one, "a"), "a repeated request gets the same answer");
  assert.equal((dismiss(two, " ") as { refused?: string }).refused, "bad-input");
  assert.deepEqual(dismiss(two, "entered by hand"), { done: true });
  for (const again of [book(one, "b"), book(two, "c"), dismiss(one, "no"), dismiss(two, "no")])
    assert.deepEqual(again, { refused: "payment-not-held" });
  assert.deepEqual([credited(), inSuspense(), waiting()], [50_000, 20_000, []]);
  assert.deepEqual(world.breaches(), []);
});

test("when a removed box rejoins, a payment of its that was already credited is not held for review", () => {
  const { world, journal, credited, waiting } = setUp();
  const [{ fact } = assert.fail()] = journal.entries;
  if (fact.kind === "paid-in") world.must(fact.command);
  join(world, "second", { returns: true, journalEnd: 2 });
  journal.drain();
  assert.deepEqual([credited(), waiting().map(({ amount }) => amount)], [10_000, [20_000]]);
});

test("an offline payment held for review, whose user was removed, stays held until it is dismissed", () => {
  const { world, journal, waiting } = setUp();
  journal.pay("three", 5_000, { user: "gone" as UserId });
  join(world, "second", { returns: true, journalEnd: 3 });
  journal.drain();
  const payment = waiting().at(-1)?.id ?? "";
  const booked = world.execute({
    name: "book-held-payment",
    by,
    id: "a" as CommandId,
    payment,
    reason: "checked",
  });
  assert.equal((booked as { refused?: string }).refused, "no-such-thing");
  assert.equal(waiting().length, 3);
  world.must({ name: "dismiss-held-payment", by, payment, reason: "nobody" });
});

test("readmitting a removed box twice after a lost response leaves the same offline payments held for review", () => {
  const { world, journal, credited, waiting } = setUp();
  join(world, "second", { returns: true, journalEnd: 2 });
  const { removed } = join(world, "third", { returns: true, journalEnd: 2 }, attic) as BoxRecord;
  assert.equal(removed, undefined, "a token that replaces the box itself does not remove it");
  journal.drain();
  assert.deepEqual([credited(), waiting().length], [0, 2]);
});

test("a removed box cannot rejoin if it is from another cluster", () => {
  const { world } = setUp();
  const returning = { returns: true, journalEnd: 2 };
  assert.deepEqual(join(world, "a", { ...returning, box: "other" as BoxId }), { refused: "box-not-awaited" });
});

test("a join token can replace a voting box only after that box is removed or declared dead", () => {
  const { world } = setUp();
  const returning = { returns: true, journalEnd: 2 };
  const { removed: _, ...member } = world.get(keys.box(attic)) as BoxRecord;
  const voter = { ...member, role: "voter" };
  world.apply(new Map([[keys.box(attic), voter]]));
  assert.partialDeepStrictEqual(join(world, "a", returning), { refused: "already-exists" });
  world.apply(new Map([[keys.box(attic), { ...voter, declaredDead: { at: world.now } }]]));
  assert.partialDeepStrictEqual(join(world, "b", returning), { role: "observer" });
});

test("the suspense account lists a held payment until it is credited, and a dismissed one until it is written off", () => {
  const { world, journal, credited, waiting, inSuspense } = setUp();
  journal.pay("three", 20_000);
  join(world, "second", { returns: true, journalEnd: 3 });
  journal.drain();
  const list = (): SuspendedRow[] => {
    const books = new BooksFile(":memory:");
    books.append(world.rows, { incarnation: "i", revision: 1 });
    const rows = listSuspendedRows(books, waiting());
    books.close();
    assert.equal(totalAmount(rows), inSuspense());
    return rows;
  };
  const [one = "", two = "", three = ""] = list().map(({ payment }) => payment);
  const header = { by, reason: "checked" };
  world.must({ ...header, name: "dismiss-held-payment", payment: one });
  world.must({ ...header, name: "book-held-payment", id: "a" as CommandId, payment: two });
  const [dismissed = assert.fail(), held = assert.fail()] = list();
  assert.deepEqual([dismissed.payment, held.payment], [undefined, three]);
  const clearing = { ...header, name: "clear-suspense", how: "payer" } as const;
  assert.deepEqual(world.execute({ ...clearing, row: dismissed.id }), { refused: "payment-not-held" });
  world.must({ ...clearing, row: dismissed.id, how: "written-off" });
  world.must({ ...clearing, row: held.id, payment: three });
  assert.deepEqual([list(), waiting(), credited(), world.breaches()], [[], [], 40_000, []]);
});
