// Tests erasing a name from a closed month and from old rows: deleted where the hash allows it, and else hidden.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { readClosedMonth } from "#books/closed-months.ts";
import { type Books, ErasedPeople, hashUserIdentifiers, openBooks, withoutDueData } from "#books/index.ts";
import { findEndedJobs } from "#books/queries.ts";
import { type BoxId, rowId, type UserId } from "#domain/ids.ts";
import type { AuditRow, Row } from "#domain/money/ledger.ts";
import { defaultRetention } from "#domain/people/personal-data-retention.ts";
import { Ledger } from "../ledger.ts";

const root = mkdtempSync(join(tmpdir(), "quoin-hidden-fields-"));
mkdirSync(join(root, "secrets"));
writeFileSync(join(root, "secrets/pepper.key"), Buffer.alloc(32, 7));
const opened: Books[] = [];
after(() => {
  for (const books of opened) books.close();
  rmSync(root, { recursive: true });
});

const checkpoint = { incarnation: "one", revision: 1 };
function booksOf(rows: Iterable<Row>, salts = false): Books {
  const books = openBooks(join(root, `${opened.length}.sqlite`), { salts });
  opened.push(books);
  books.file.append([...rows], checkpoint);
  return books;
}

function erase(books: Books, name = "Zoe Quartz"): number {
  const user = "zoe" as UserId;
  const marks = hashUserIdentifiers("salt", { user, logins: [], names: [name] });
  const deadlines = {
    retention: defaultRetention,
    erased: new ErasedPeople([{ user, at: 9e12, marks }]),
    now: 0,
  };
  const changed = books.file.deleteDue(1, books.rows, (row) => withoutDueData(row, deadlines));
  books.file.emptyLog();
  return changed;
}

const closed: AuditRow = {
  id: rowId("month.2026-01", 0),
  at: 5,
  box: "box" as BoxId,
  by: { kind: "operator", name: "api" },
  kind: "audit",
  act: "month closed",
  subject: "2026-01",
  salt: "salt",
  closing: {
    month: "2026-01",
    from: 0,
    to: 1,
    zone: "UTC",
    currency: "EUR",
    site: "School",
    silentBoxes: [],
    budgets: [
      { kind: "activity", name: "drama", title: "Plays of Zoe Quartz" },
      { kind: "activity", name: "music", title: "Choir of Ann Garnet" },
    ],
  },
};

const listTitles = (books: Books) =>
  readClosedMonth(books.file, { month: "2026-01" })?.statements.map(({ budget }) => budget.title);

for (const [fate, row] of [
  ["deleted from a new", { ...closed, erasableFields: true }],
  ["hidden in an older", closed],
] as const)
  test(`a budget's title is ${fate} closing, also in copies of the ledger, and the chain holds`, () => {
    const books = booksOf([row]);
    assert.deepEqual([erase(books), erase(books)], [1, 0]);
    books.file.append([row], checkpoint);
    assert.equal([...books.dump()].join().includes("Quartz"), !row.erasableFields);
    assert.ok(!readFileSync(join(root, `${opened.length - 1}.sqlite`)).includes("Quartz"));
    const backup = [...books.dump()].map((line) => ({
      ...JSON.parse(line),
      seq: undefined,
      hash: undefined,
    }));
    for (const each of [books, booksOf(books.wholeRowsAfter(0)), booksOf(backup)]) {
      assert.deepEqual(listTitles(each), [undefined, "Choir of Ann Garnet"]);
      erase(each, "Ann Garnet");
      assert.doesNotMatch([...each.dumpShown()].join(), /Quartz|Garnet|withheld/);
      assert.deepEqual([each.verify().ok, each.hashOf(1)], [true, books.hashOf(1)]);
    }
    books.file.database.exec(`UPDATE row SET json = replace(json, '"title":""', '"title":"Forged"')`);
    assert.equal(books.verify().ok, false);
  });

test("no search finds a name in a row without a salt, and after a restore the name is deleted", () => {
  const ledger = new Ledger();
  ledger.addPrintedJob("ann", 100, "On Zoe Quartz");
  const books = booksOf(ledger.rows);
  const countFound = (): number => findEndedJobs(books.file, { search: "quartz", limit: 5 }).total;
  const archive = [...books.archiveRows(1, books.rows)];
  assert.equal(countFound(), 1);
  erase(books);
  assert.deepEqual([countFound(), books.verify().ok], [0, true]);
  assert.deepEqual([...books.archiveRows(1, books.rows)], archive);
  const restored = booksOf(books.wholeRowsAfter(0), true);
  erase(restored, "Somebody Else");
  assert.doesNotMatch([...restored.dump()].join(), /Quartz/);
  assert.equal(restored.verify().ok, true);
});
