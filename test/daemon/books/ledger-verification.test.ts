// Tests verifying damaged ledgers: the first break is reported, and wrong data is never shown as correct.
import assert from "node:assert/strict";
import { copyFileSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { type Books, openBooks } from "#books/index.ts";
import type { MoneyRow, Row } from "#domain/money/ledger.ts";
import { isFault } from "#runtime/faults.ts";
import { fc } from "#test/runner/properties.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { Ledger } from "./ledger.ts";

const root = mkdtempSync(join(tmpdir(), "quoin-books-"));
after(() => rmSync(root, { recursive: true }));
let made = 0;
const newLedgerPath = (): string => join(root, `books-${made++}.sqlite`);
const checkpointAt = (revision: number) => ({ incarnation: "one", revision });

/** Creates a ledger from these rows, appended in batches of the given sizes. */
function booksOf(rows: readonly Row[], pieces: readonly number[] = [rows.length]): Books {
  const books = openBooks(newLedgerPath());
  for (let at = 0, i = 0; at < rows.length; i++) {
    const size = pieces[i % pieces.length] ?? 1;
    books.file.append(rows.slice(at, at + size), checkpointAt(i + 1));
    at += size;
  }
  return books;
}

describe("ledger verification reports the first inconsistency", () => {
  /** Corrupts a valid ledger with direct SQL. */
  const corrupt = (...sql: string[]): string => {
    const books = booksOf(new Ledger().fill(30).rows);
    for (const one of sql) books.file.database.exec(one);
    const verdict = books.verify();
    books.close();
    return verdict.ok ? "ok" : verdict.sentence;
  };
  /** Builds a ledger whose hash chain is valid but whose rows are wrong. */
  const wrong = (change: (rows: Row[]) => void): string => {
    const { rows } = new Ledger().fill(40, 3);
    change(rows);
    const books = booksOf(rows);
    const verdict = books.verify();
    books.close();
    return verdict.ok ? "ok" : verdict.sentence;
  };

  const leg = (rows: Row[], at: number, place = 0): object => (rows[at] as MoneyRow).legs[place] as object;

  test("verification detects a changed, removed, inserted or swapped ledger row", () => {
    assert.match(
      corrupt(`UPDATE row SET json = replace(json, '50000', '60000') WHERE seq = 1`),
      /^Row 1 \(topup-0\/0\): it does not match its hash/,
    );
    assert.match(
      corrupt(`UPDATE row SET json = replace(json, 'completed', 'aborted') WHERE seq = 2`),
      /^Row 2 /,
    );
    assert.match(corrupt("DELETE FROM row WHERE seq = 9"), /^Row 9 is missing; after row 8 comes row 10 \(/);
    assert.match(
      corrupt(
        "UPDATE row SET seq = -1 WHERE seq = 4; UPDATE row SET seq = 4 WHERE seq = 5; UPDATE row SET seq = 5 WHERE seq = -1",
      ),
      /^Row 4 /,
    );
    assert.match(
      corrupt("UPDATE row SET id = 'other/0' WHERE seq = 3"),
      /^Row 3 \(other\/0\): it says it is row settle\./,
    );
  });

  test("ledger verification reports a row whose SQL columns were edited to differ from its stored text", () => {
    assert.match(
      corrupt("UPDATE row SET reservation = 'another' WHERE seq = 3"),
      /^Row 3 .*its columns say something else than its text/,
    );
    assert.match(
      corrupt("UPDATE row SET kind = 'refund' WHERE seq = 1"),
      /^Row 1 .*its columns say something else/,
    );
  });

  test("verification detects postings that differ from their ledger rows", () => {
    assert.match(
      corrupt("UPDATE leg SET amount = amount + 1 WHERE account = 'cash' AND seq = 1"),
      /^Account cash: its rows add up to -\d+ in money, the table of legs to -\d+\.$/,
    );
    assert.match(
      corrupt("DELETE FROM leg WHERE account = 'user.u0'"),
      /^Account user\.u0: its rows are missing/,
    );
  });

  test("ledger verification detects postings that do not balance", () => {
    assert.match(
      wrong((rows) => Object.assign(leg(rows, 0, 1), { amount: -49_999 })),
      /^Row 1 \(topup-0\/0\): its legs in money do not sum to zero\.$/,
    );
  });

  test("verification detects a skipped sequence number or a wrong balance in an account", () => {
    assert.match(
      wrong((rows) => Object.assign(leg(rows, 0), { n: 2 })),
      /^Row 1 .*account user\.u0 goes from its row 0 to 2/,
    );
    assert.match(
      wrong((rows) => Object.assign(leg(rows, 0), { balance: 7 })),
      /^Row 1 .*account user\.u0 should stand at 50000, not 7/,
    );
    assert.match(
      wrong((rows) => rows.splice(0, 1)),
      /account user\.u0 goes from its row 0 to 2/,
    );
  });

  test("ledger verification detects reserved credit that was charged twice, and a print recorded as ended twice", () => {
    const ledger = new Ledger();
    ledger.topUp("ann", 50_000);
    const [line, charge] = ledger.addPrintedJob("ann", 100);
    const [line2, charge2] = ledger.addPrintedJob("ann", 100);
    const verdictOf = (rows: Row[]) => {
      const books = booksOf(rows);
      const verdict = books.verify();
      books.close();
      return verdict.ok ? "ok" : verdict.sentence;
    };
    const first = ledger.rows[0] as Row;
    const same = { reservation: charge.reservation as NonNullable<typeof charge.reservation> };
    assert.equal(verdictOf([first, line, charge, line2, charge2]), "ok");
    assert.match(
      verdictOf([first, line, charge, line2, { ...charge2, ...same }]),
      /^Row 5 .*settles a reservation that was settled before/,
    );
    assert.match(
      verdictOf([first, line, charge, { ...line2, ...same }]),
      /^Row 4 .*ends a release that had ended before/,
    );
  });

  test("ledger verification yields to other work between chunks", async () => {
    const books = booksOf(new Ledger().fill(3500).rows);
    let breaths = 0;
    assert.equal((await books.verifyGently(async () => void breaths++)).verdict.ok, true);
    assert.equal(breaths, 70);
    books.close();
  });

  test("ledger verification yields after each long row", async () => {
    const rows = new Ledger().fill(40).rows;
    const books = booksOf(
      rows.map((row, at) => (at % 10 === 2 ? { ...row, reason: "x".repeat(5_000) } : row)),
    );
    const pauses: number[] = [];
    const { verdict } = await books.verifyGently(async (read) => void pauses.push(read));
    books.close();
    assert.deepEqual([verdict.ok, pauses], [true, [3, 13, 23, 33]]);
  });

  test("verifying an account with many postings does not block longer than other chunks", async () => {
    const ledger = new Ledger();
    while (ledger.rows.length < 45_000) ledger.topUp("ann", 1);
    const books = booksOf(ledger.rows);
    let breaths = 0;
    const { verdict, ends } = await books.verifyGently(async () => void breaths++);
    assert.deepEqual([verdict.ok, [...ends.values()]], [true, [{ n: 45_000, balance: 45_000 }]]);
    assert.equal(breaths, 900 + 18, "cash and Ann have 45 000 legs each, summed 5 000 at a time");
    if (isSweep) {
      books.file.database.exec("UPDATE leg SET amount = 2 WHERE account = 'cash' AND seq = 44000");
      assert.match(
        JSON.stringify(books.verify()),
        /^\{"ok":false,"sentence":"Account cash: its rows add up to -45000/,
      );
    }
    books.close();
  });

  test("a row appended during verification is not reported as damage", async () => {
    const ledger = new Ledger().fill(1_000);
    const books = booksOf(ledger.rows);
    const later = ledger.topUp("u0", 5);
    const { verdict } = await books.verifyGently(async () => books.file.append([later], checkpointAt(9)));
    assert.equal(verdict.ok, true);
    assert.deepEqual([...books.rowsAfter(1_000)].at(-1)?.id, later.id);
    books.close();
  });

  test("ledger verification's memory grows with the number of accounts, not of rows", async () => {
    setFlagsFromString("--expose-gc");
    const collect = runInNewContext("gc") as () => void;
    const ledger = new Ledger();
    ledger.topUp("ann", 1_000_000_000);
    const rows = isSweep ? 40_000 : 22_000;
    while (ledger.rows.length < rows) ledger.addPrintedJob("ann", 1);
    const books = booksOf(ledger.rows.splice(0));
    const heap: number[] = [];
    const first = 5_000;
    const last = rows - 1_000;
    const measure = async (read: number): Promise<void> => {
      if (read !== first && read !== last) return;
      collect();
      heap.push(process.memoryUsage().heapUsed);
    };
    await books.verifyGently(measure);
    books.close();
    assert.equal(heap.length, 2);
    const [early = 0, late = 0] = heap;
    assert.ok(late - early < 44 * (last - first), `${late - early} bytes more after ${last - first} rows`);
  });
});

describe("a damaged ledger file", () => {
  const sound = join(root, "sound.sqlite");
  let dump: string;
  before(() => {
    const books = openBooks(sound);
    books.file.append(new Ledger().fill(400).rows, checkpointAt(1));
    dump = [...books.dump()].join("\n");
    books.close();
  });

  /**
   * Opens the file, and returns whether its damage is reported ("told") or its content is intact ("right").
   */
  const checkFile = (file: string): "right" | "told" => {
    let books: Books | undefined;
    try {
      books = openBooks(file);
      if (!books.verify().ok) return "told";
      assert.equal([...books.dump()].join("\n"), dump);
      return "right";
    } catch (error) {
      if (!isFault(error, "data-damaged")) throw error;
      assert.match(
        error.message,
        /^The books in .* (are damaged|cannot be read)|not a file of books|newer version/,
      );
      return "told";
    } finally {
      books?.close();
    }
  };

  test("a byte that changes on the disk while the ledger is open is found by the next verification", (t) => {
    const file = newLedgerPath();
    copyFileSync(sound, file);
    const books = openBooks(file);
    t.after(() => books.close());
    assert.ok(books.verify().ok);
    writeFileSync(file, readFileSync(file, "latin1").replace('"amount":-', '"amount":1'), {
      encoding: "latin1",
      flag: "r+",
    });
    assert.equal(books.verify().ok, false);
  });

  test("16 random bytes corrupted in the ledger file are either reported as damage or change none of its rows", {
    timeout: 60_000,
  }, async () => {
    const flips = fc.array(
      fc.record({
        place: fc.double({ min: 0, max: 1, noNaN: true, maxExcluded: true }),
        mask: fc.integer({ min: 1, max: 255 }),
      }),
      { minLength: 16, maxLength: 16 },
    );
    let detected = 0;
    await fc.assert(
      fc.property(fc.noShrink(flips), (all) => {
        const file = newLedgerPath();
        const bytes = readFileSync(sound);
        for (const { place, mask } of all)
          bytes[Math.floor(place * bytes.length)] = (bytes[Math.floor(place * bytes.length)] ?? 0) ^ mask;
        writeFileSync(file, bytes);
        if (checkFile(file) === "told") detected++;
      }),
      { numRuns: 60 },
    );
    assert.ok(detected > 40, `only ${detected} of 60 were told`);
  });

  test("a truncated ledger file, or a file of another type, is reported", () => {
    for (const part of [0.2, 0.6, 0.95]) {
      const file = newLedgerPath();
      copyFileSync(sound, file);
      truncateSync(file, Math.floor(readFileSync(file).length * part));
      assert.equal(checkFile(file), "told");
    }
    const file = newLedgerPath();
    writeFileSync(file, "not books".repeat(1000));
    assert.equal(checkFile(file), "told");
  });
});
