// Tests erasing personal text from the ledger. Ledger rows are linked by a hash chain that reveals any
// change. For a row that has a salt, the chain covers only a hash of the personal text, so the text can be
// deleted without breaking the chain. Older rows have no salt and stay unchanged.

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { computeChainHash, initialChainHash, toCanonicalJson } from "#books/hash-chain.ts";
import {
  type Books,
  ErasedPeople,
  findFieldsDueForDeletion,
  hashUserIdentifiers,
  openBooks,
} from "#books/index.ts";
import { type KeptRow, toHashedForm, withoutPersonalFields } from "#books/personal-data/personal-fields.ts";
import type { UserId } from "#domain/ids.ts";
import type { JobRow, Row } from "#domain/money/ledger.ts";
import { defaultRetention } from "#domain/people/personal-data-retention.ts";
import { isFault } from "#runtime/faults.ts";
import { Ledger } from "../ledger.ts";
import { deleteFields } from "./delete-fields.ts";

const root = mkdtempSync(join(tmpdir(), "quoin-personal-words-"));
after(() => rmSync(root, { recursive: true }));
let made = 0;
const newLedgerPath = (): string => join(root, `books-${made++}.sqlite`);
const checkpoint = { incarnation: "one", revision: 1 };

function booksOf(rows: readonly Row[], file = newLedgerPath()): Books {
  const books = openBooks(file);
  books.file.append(rows, checkpoint);
  return books;
}

/** Adds a salt to all rows after the first `clear` ones. */
const withSalts = (rows: readonly Row[], clear = 0): Row[] =>
  rows.map((row, i) => (i < clear ? row : { ...row, salt: `salt ${i}` }));

const dumpText = (books: Books): string => [...books.dump()].join("\n");
const verdictOf = (books: Books): string => {
  const verdict = books.verify();
  return verdict.ok ? "ok" : verdict.sentence;
};
const changedIn = (books: Books, seq: number, change: (row: KeptRow) => object): void => {
  const [row] = [...books.rowsAfter(seq - 1)];
  books.file.database
    .prepare("UPDATE row SET json = ? WHERE seq = ?")
    .run(toCanonicalJson(change(row as KeptRow)), seq);
};

test("a ledger whose older rows have no hash salt and whose newer rows do passes verification, also after a restore", () => {
  const { rows } = new Ledger().fill(60);
  const file = newLedgerPath();
  const before = booksOf(rows.slice(0, 30), file);
  const older = dumpText(before);
  before.close();
  const books = booksOf(withSalts(rows, 30), file);
  assert.equal(verdictOf(books), "ok");
  assert.equal([...books.dump(30)].join("\n"), older);
  const lines = [...books.dump()].map((line) => JSON.parse(line) as Row & { seq?: number; hash?: string });
  const restored = booksOf(lines.map(({ seq: _seq, hash: _hash, ...row }) => row as Row));
  assert.deepEqual([dumpText(restored), verdictOf(restored)], [dumpText(books), "ok"]);
  books.close();
  restored.close();
});

test("an unsalted ledger row after a salted one fails verification", () => {
  const { rows } = new Ledger().fill(20);
  const books = booksOf(withSalts(rows));
  const [end] = rows.slice(-1) as [Row];
  const json = toCanonicalJson(end);
  const hash = computeChainHash(Buffer.from(books.hashOf(rows.length - 1) ?? "", "hex"), end, json);
  books.file.database.prepare("UPDATE row SET json = ?, hash = ? WHERE seq = ?").run(json, hash, rows.length);
  assert.match(verdictOf(books), /has no salt, and rows before it have one/);
  books.close();
});

test("a ledger row that arrives late without a hash salt gets the same salt on every box, and is recognised when resent", () => {
  const { rows } = new Ledger().fill(20);
  const late = [...withSalts(rows.slice(0, 10)), ...rows.slice(10)];
  const one = booksOf(late);
  const two = booksOf(late);
  one.file.append(late, checkpoint);
  assert.deepEqual([dumpText(one), verdictOf(one)], [dumpText(two), "ok"]);
  one.close();
  two.close();
});

test("erasing personal text keeps the row's hash and leaves no trace in the ledger's files", () => {
  const { rows } = new Ledger().fill(60);
  const secret = "Letter to the doctor";
  const file = newLedgerPath();
  const titled = withSalts(rows, 10).map((row) => (row.kind === "job" ? { ...row, title: secret } : row));
  const books = booksOf(titled.slice(10), file);
  const end = books.hashOf(books.rows);
  const isThere = (): boolean =>
    ["", "-wal"].some((suffix) => readFileSync(`${file}${suffix}`).includes(secret));
  assert.ok(isThere());
  const all = Array.from({ length: books.rows }, (_, i) => i + 1);
  deleteFields(books.file, all, ["title"]);
  deleteFields(books.file, all.slice(20), ["login", "named", "by", "reason"]);
  assert.equal(isThere(), false);
  assert.equal(books.hashOf(books.rows), end);
  // Appending the same rows again, as after a crash, must add nothing.
  books.file.append(titled.slice(10), checkpoint);
  assert.equal(books.rows, all.length);
  books.close();
});

test("erasing personal text from the ledger fails while a read transaction is open, and succeeds once that is closed", () => {
  const file = newLedgerPath();
  const books = booksOf(withSalts(new Ledger().fill(20).rows), file);
  const reader = openBooks(file, { readOnly: true });
  reader.file.database.exec("BEGIN; SELECT count(*) FROM row");
  assert.throws(
    () => deleteFields(books.file, [1], ["by"]),
    (error) => isFault(error, "data-in-use"),
  );
  reader.close();
  deleteFields(books.file, [1], ["by"]);
  books.close();
});

test("personal text that was not erased is still protected by the hash chain", () => {
  const books = booksOf(withSalts(new Ledger().fill(30).rows));
  deleteFields(books.file, [3], ["by"]);
  assert.equal(verdictOf(books), "ok");
  changedIn(books, 3, (row) => ({ ...row, login: "somebody" }));
  assert.match(verdictOf(books), /^Row 3 .*does not match its hash/);
  books.close();
});

test("ledger verification detects a character moved between a personal field and its hash salt", () => {
  const [top] = new Ledger().fill(1).rows as [Row];
  const saltedBy = (salt: string, login: string): KeptRow =>
    ({ ...top, login, salts: { login: salt } }) as KeptRow;
  assert.notDeepEqual(toHashedForm(saltedBy("ab", "cd")), toHashedForm(saltedBy("abc", "d")));
});

test("the ledger refuses a row that supplies its own hashes of personal fields", () => {
  const { rows } = new Ledger().fill(20);
  const [first] = withSalts(rows) as [Row];
  const forged = toHashedForm(first) as Row;
  assert.deepEqual(
    computeChainHash(initialChainHash, forged, toCanonicalJson(forged)),
    computeChainHash(initialChainHash, first, toCanonicalJson(first)),
  );
  const books = booksOf(withSalts(rows));
  changedIn(books, 1, () => forged);
  assert.match(verdictOf(books), /^Row 1 .*does not match its hash/);
  changedIn(books, 1, () => ({ ...first, words: "of somebody" }));
  assert.match(verdictOf(books), /^Row 1 .*does not match its hash/);
  const other = openBooks(newLedgerPath());
  assert.throws(
    () => other.file.append([forged], checkpoint),
    (error) => isFault(error, "data-damaged"),
  );
  assert.equal(other.rows, 0);
  other.close();
  books.close();
});

test("the same personal text hashes differently in each ledger row", () => {
  const rows = withSalts(new Ledger().fill(30).rows);
  assert.equal(new Set(rows.map((row) => withoutPersonalFields(row, ["by"]).deleted?.by)).size, rows.length);
});

test("the ledger's reporting table sums pages and charges by department, omitting jobs recorded without such details", () => {
  const ledger = new Ledger();
  const report = {
    department: "3eB",
    groups: ["pupils"],
    format: "application/pdf",
    source: "ipp",
    sides: { a4: [2, 1] },
    twoSided: 1,
  } as const;
  ledger.topUp("ann", 50_000);
  ledger.addPrintedJob("ann", 100, "old");
  for (let i = 0; i < 3; i++)
    ledger.addPrintedJob("ann", 100, "new", undefined, { report, impressionsColor: 1, sheets: 2 });
  const books = booksOf(ledger.rows);
  const sums = books.file.database
    .prepare(
      `SELECT department, count(*) AS jobs, sum(mono) AS mono, sum(color) AS color, sum(two_sided) AS two_sided, sum(charged) AS charged,
         sum(json_extract(sizes, '$.a4[0]')) AS a4 FROM job_report GROUP BY department`,
    )
    .all();
  assert.deepEqual(
    sums.map((sum) => ({ ...sum })),
    [{ department: "3eB", jobs: 3, mono: 6, color: 3, two_sided: 3, charged: 300, a4: 6 }],
  );
  books.close();
});

test("a job's custom fields can be erased from the ledger only if its row was written as erasable", () => {
  const ledger = new Ledger();
  const typed = { fields: { room: "12", for: "Zoé Quartz" }, namedActivity: "zoe.quartz" };
  const [older] = ledger.addPrintedJob("ann", 100, "A", undefined, typed);
  ledger.addPrintedJob("ann", 100, "B", undefined, { ...typed, erasableFields: true });
  assert.partialDeepStrictEqual(toHashedForm({ ...older, salt: "s" }), typed);
  const books = booksOf(withSalts(ledger.rows));
  deleteFields(books.file, [1, 3], ["namedActivity"]);
  assert.equal(verdictOf(books), "ok");
  changedIn(books, 3, (row) => ({ ...row, fields: { room: "13", for: "Zoé Quartz" } }));
  assert.notEqual(verdictOf(books), "ok");
  changedIn(books, 3, (row) => ({ ...row, fields: typed.fields }));
  deleteFields(books.file, [1, 3], ["fields"]);
  const jobs = [...books.rowsAfter(0)].filter((row) => row.kind === "job");
  assert.deepEqual(
    jobs.map(({ fields, namedActivity }) => ({ fields, namedActivity })),
    [typed, { fields: {}, namedActivity: "" }],
  );
  assert.equal(verdictOf(books), "ok");
  books.close();
});

test("erasing a person removes only the mentions of them from other users' jobs", () => {
  const user = "zoe" as UserId;
  const marks = hashUserIdentifiers("salt", {
    user,
    logins: ["zoe.quartz", "2027"],
    names: ["Zoé Quartz", "Ann"],
  });
  const dueIn = (more: Partial<JobRow>): readonly string[] => {
    const [row] = new Ledger().addPrintedJob("ann", 100, "Exam 2027", undefined, more);
    const erased = new ErasedPeople([{ user, at: row.at, marks }]);
    return findFieldsDueForDeletion(row, { retention: defaultRetention, erased, now: row.at });
  };
  assert.deepEqual(dueIn({ fields: { year: "2027" } }), []);
  assert.deepEqual(dueIn({ title: "Report on Zoé Quartz" }), ["title"]);
  assert.deepEqual(dueIn({ named: "SCHOOL\\zoe.quartz" }), ["named"]);
  assert.deepEqual(dueIn({ fields: { for: "Zoé Quartz" }, namedActivity: "zoe.quartz" }), [
    "namedActivity",
    "fields",
  ]);
});
