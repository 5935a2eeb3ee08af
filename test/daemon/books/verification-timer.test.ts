// Tests that the result of the ledger's latest verification is remembered, no matter who requested the
// verification. The status page and the `doctor` command show that result.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { Keeper, Verifier } from "#books/index.ts";
import { systemClock } from "#runtime/clock.ts";
import { Fault } from "#runtime/faults.ts";
import type { Log } from "#runtime/logs/log.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { readEachTurn } from "../runtime/turns-fixture.ts";
import { incarnation, openBooksFixture } from "./books-fixture.ts";

const root = mkdtempSync(join(tmpdir(), "quoin-verifier-"));
after(() => rmSync(root, { recursive: true }));
const log: Log = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {}, child: () => log };

const lastOf = (verifier: Verifier): Verifier["last"] => verifier.last;

test("the result and time of the latest ledger verification can be read afterwards, whether it passed or failed", async () => {
  const clock = new ManualClock();
  const { accounting, books, topUp, close } = await openBooksFixture(join(root, "place"));
  await topUp("c-1", 500);
  const keeper = new Keeper({ books: books.file, outbox: accounting, incarnation, clock, log });
  await keeper.settled();
  const verifier = new Verifier(books, accounting, clock);
  assert.equal(verifier.last, undefined);
  assert.equal((await verifier.run()).ok, true);
  assert.deepEqual(verifier.last, { at: clock.now(), ok: true, rows: books.rows });
  await topUp("c-2", 100);
  assert.equal((await verifier.run()).ok, true, "a row on its way is no break");

  await keeper.settled();
  books.file.database.exec("UPDATE row SET json = replace(json, '500', '600') WHERE kind = 'top-up'");
  clock.advance(60_000);
  const verdict = await verifier.run();
  assert.match(verdict.ok ? "" : verdict.sentence, /does not match its hash/);
  assert.deepEqual(lastOf(verifier), { at: clock.now(), ...verdict });

  const unreadable = async () => {
    throw new Fault("data-damaged", "database disk image is malformed", { retry: "never" });
  };
  const again = new Verifier({ ...books, verifyGently: unreadable }, accounting, clock);
  assert.match(JSON.stringify(await again.run()), /malformed/);
  assert.equal(lastOf(again)?.ok, false);
  await keeper.close();
  await close();
});

test("ledger verification reports progress, and concurrent callers share one run", async () => {
  const place = await openBooksFixture(join(root, "long"));
  await Promise.all(Array.from({ length: 2_500 }, (_, n) => place.topUp(`c-${n}`, 1)));
  const keeper = new Keeper({
    books: place.books.file,
    outbox: place.accounting,
    incarnation,
    clock: systemClock,
    log,
  });
  await keeper.settled();
  const verifier: Verifier = new Verifier(place.books, place.accounting, systemClock);
  assert.equal(verifier.running, undefined);
  const first = verifier.run();
  assert.deepEqual(verifier.running, { rows: 0, of: place.books.rows });
  const second = verifier.run();
  assert.equal(first, second);
  const seen = await readEachTurn(first, () => verifier.running?.rows);
  assert.deepEqual(await second, { ok: true, rows: place.books.rows });
  assert.equal(verifier.running, undefined);
  assert.deepEqual(seen.slice(0, 2), [50, 100]);
  await keeper.close();
  await place.close();
});

test("a ledger that lacks rows is unsound only once the box has caught up with the others", async () => {
  const { accounting, books, topUp, close } = await openBooksFixture(join(root, "behind"));
  await topUp("c-1", 500);
  await accounting.trimRows(accounting.rows(100));
  let isInStep = false;
  const verifier = new Verifier(books, accounting, new ManualClock(), () => isInStep);
  await assert.rejects(verifier.run(), { code: "store-unavailable" });
  assert.equal(verifier.last, undefined);
  isInStep = true;
  assert.equal((await verifier.run()).ok, false);
  await close();
});
