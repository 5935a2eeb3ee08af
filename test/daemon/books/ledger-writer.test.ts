// Tests the ledger writer (the "keeper"). New ledger rows first wait in an outbox in the key-value store, and
// the writer moves them into the ledger. Wherever the writer is interrupted, each row must reach the ledger
// exactly once, and leave the outbox only after that. Uses the real store.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { after, describe, test } from "node:test";
import { fileURLToPath } from "node:url";
import { Keeper, type Outbox } from "#books/index.ts";
import type { BooksFile } from "#books/ledger-database.ts";
import { type CommandId, userAccount } from "#domain/ids.ts";
import { Fault } from "#runtime/faults.ts";
import type { Log } from "#runtime/logs/log.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { ann, type BooksFixture, incarnation, openBooksFixture } from "./books-fixture.ts";

const root = mkdtempSync(join(tmpdir(), "quoin-keeper-"));
after(() => rmSync(root, { recursive: true }));
const directory = (name: string): string => {
  mkdirSync(join(root, name));
  return join(root, name);
};

const errors: unknown[] = [];
const log: Log = {
  debug: () => undefined,
  info: () => undefined,
  warn: () => undefined,
  error: (_, facts) => errors.push(facts?.error),
  child: () => log,
};
const clock = new ManualClock();

const keeperOf = (
  { accounting, books }: BooksFixture,
  bend: { outbox?: Partial<Outbox>; books?: Partial<BooksFile> } = {},
): Keeper => {
  const outbox: Outbox = {
    get rowsWaiting() {
      return accounting.rowsWaiting;
    },
    outbox: (atOnce) => accounting.outbox(atOnce),
    trimRows: (rows) => accounting.trimRows(rows),
    follow: (listener) => accounting.follow(listener),
    ...bend.outbox,
  };
  const file = Object.assign(Object.create(books.file) as BooksFile, {
    append: books.file.append.bind(books.file),
    ...bend.books,
  });
  return new Keeper({ books: file, outbox, incarnation, clock, log });
};

/** Asserts that the ledger verifies and that Ann's rows agree with the store. */
function assertLedgerAgrees(place: BooksFixture, rows: number): void {
  assert.deepEqual(place.books.verify(), { ok: true, rows: place.books.rows });
  assert.equal(place.accounting.rows(10).length, 0, "the outbox is empty");
  assert.equal(place.books.statement(userAccount(ann), { limit: 100_000 }).length, rows);
  assert.equal(
    place.books.balances().find(({ account }) => account === userAccount(ann))?.balance ?? 0,
    place.accounting.query({ name: "user-credit", user: ann })?.balance,
  );
}

describe("the ledger writer", () => {
  test("the ledger writer stores rows queued before a restart, then new ones, and empties its queue", async () => {
    const place = await openBooksFixture(directory("plain"));
    await place.topUp("c-1", 500);
    await Promise.all([place.topUp("c-2", 100), place.topUp("c-3", 200)]);
    const keeper = keeperOf(place);
    await keeper.settled();
    assertLedgerAgrees(place, 3);
    const reported: number[] = [];
    keeper.follow((revision) => reported.push(revision));
    await place.topUp("c-4", 50);
    assert.equal(place.accounting.rows(10).length, 1, "gathered for a moment");
    clock.advance(50);
    await keeper.settled();
    assertLedgerAgrees(place, 4);
    assert.deepEqual(
      place.books.file.readCopyPosition(),
      { incarnation, revision: place.accounting.revision - 1 },
      "the trim came after",
    );
    assert.deepEqual(reported, [place.accounting.revision - 1], "whoever reads the books hears of it");
    assert.deepEqual(
      place.books.findCommand("c-4" as CommandId).map(({ kind }) => kind),
      ["top-up"],
    );
    await keeper.close();
    await place.close();
  });

  test("a ledger read right after a payment waits for that payment's row, but not for later ones", async () => {
    const place = await openBooksFixture(directory("reading"));
    const keeper = keeperOf(place);
    const has = (id: string): boolean => place.books.findCommand(id as CommandId).length > 0;
    await keeper.settled();
    for (let n = 0; n < 10; n++) {
      await place.topUp(`first-${n}`, 1);
      const first = keeper.caughtUp();
      await place.topUp(`second-${n}`, 1);
      await keeper.caughtUp();
      assert.ok(has(`first-${n}`) && has(`second-${n}`), `the clock that gathers rows stands still: ${n}`);
      await first;
    }
    await keeper.close();
    await place.close();
  });

  test("ledger queries do not hang when the ledger cannot be written", async () => {
    const place = await openBooksFixture(directory("unwritable"));
    const append = (): never => {
      throw new Fault("disk-full", "no room", { retry: "later" });
    };
    const keeper = keeperOf(place, { books: { append } });
    await place.topUp("c-1", 500);
    await keeper.caughtUp();
    assert.ok(keeper.problem);
    const logged = errors.length;
    await keeper.caughtUp();
    assert.equal(errors.length, logged, "the next reader causes no further try");
    await keeper.close();
    await place.close();
  });

  test("rows that failed to reach the ledger stay queued and are retried", async () => {
    const place = await openBooksFixture(directory("before"));
    let full = true;
    const keeper = keeperOf(place, {
      books: {
        append: (rows, upTo) => {
          if (full) throw new Fault("disk-full", "no room", { retry: "later" });
          place.books.file.append(rows, upTo);
        },
      },
    });
    await place.topUp("c-1", 500);
    await keeper.settled();
    assert.ok(errors.splice(0).length > 0);
    assert.deepEqual([keeper.problem, keeper.behind], ["no room", place.accounting.rows(10).length]);
    assert.deepEqual([place.books.rows, place.accounting.rows(10).length > 0], [0, true]);
    full = false;
    clock.advance(5_000);
    await keeper.settled();
    assert.deepEqual([keeper.problem, keeper.behind], [undefined, 0]);
    assertLedgerAgrees(place, 1);
    await keeper.close();
    await place.close();
  });

  test("a row that is still queued for writing although it is already in the ledger is not written twice", async () => {
    const place = await openBooksFixture(directory("between"));
    let away = true;
    const keeper = keeperOf(place, {
      outbox: {
        trimRows: (rows) =>
          away
            ? Promise.reject(new Fault("store-unavailable", "away", { retry: "later" }))
            : place.accounting.trimRows(rows),
      },
    });
    await place.topUp("c-1", 500);
    await keeper.settled();
    errors.splice(0);
    assert.equal(place.accounting.rows(10).length, place.books.rows);
    assert.ok(place.books.rows > 0);
    await place.topUp("c-2", 100);
    away = false;
    await keeper.settled();
    assertLedgerAgrees(place, 2);
    await keeper.close();
    await place.close();
  });

  test("a large backlog of queued rows is written to the ledger in order, without splitting a transaction", async () => {
    const place = await openBooksFixture(directory("backlog"));
    for (let wave = 0; wave < 6; wave++)
      await Promise.all(Array.from({ length: 400 }, (_, i) => place.topUp(`c-${wave}-${i}`, 1)));
    assert.equal(place.accounting.rowsWaiting, place.accounting.rows(10_000).length, "counted, not read");
    const taken: number[] = [];
    let looks = 0;
    const keeper = keeperOf(place, {
      outbox: {
        outbox: (atOnce) => {
          looks++;
          return place.accounting.outbox(atOnce);
        },
      },
      books: {
        append: (rows, upTo) => {
          taken.push(rows.length);
          place.books.file.append(rows, upTo);
        },
      },
    });
    await keeper.settled();
    assertLedgerAgrees(place, 2400);
    assert.ok(taken.length > 2 && Math.max(...taken) <= 1_512, `batches of ${taken.join(", ")}`);
    assert.ok(looks <= 2, `the outbox was read ${looks} times`);
    assert.equal(keeper.behind, 0);
    await keeper.close();
    await place.close();
  });

  test("closing the ledger writer lets its current step finish", async () => {
    const place = await openBooksFixture(directory("closing"));
    await place.topUp("c-1", 500);
    const keeper = keeperOf(place);
    await keeper.close();
    assertLedgerAgrees(place, 1);
    await place.close();
  });
});

test("killing the ledger writer at any step neither loses nor duplicates a row", {
  timeout: 60_000,
}, async () => {
  const where = directory("killed");
  const reported: string[] = [];
  for (const [life, lines] of [3, 40, 11, 60].entries()) {
    const child = spawn(
      process.execPath,
      [fileURLToPath(new URL("./keeper-child.ts", import.meta.url)), where, `life${life}`],
      {
        stdio: ["ignore", "pipe", "inherit"],
      },
    );
    const output = createInterface({ input: child.stdout });
    const closed = once(output, "close");
    let lineCount = 0;
    output.on("line", (id) => {
      reported.push(id);
      if (++lineCount === lines) child.kill("SIGKILL");
    });
    await closed;
    assert.ok(lineCount >= lines);
  }
  const place = await openBooksFixture(where);
  const keeper = keeperOf(place);
  await keeper.settled();
  const rows = place.books.statement(userAccount(ann), { limit: 100_000 });
  assertLedgerAgrees(place, rows.length);
  const ids = new Set(rows.map(({ id }) => id as string));
  assert.equal(ids.size, rows.length);
  for (const id of reported) assert.ok(ids.has(`${id}/0`), `${id} was acknowledged`);
  assert.ok(
    rows.length <= reported.length + 4 * 4,
    "at most what was under way at each kill beside what was told",
  );
  await keeper.close();
  await place.close();
});
