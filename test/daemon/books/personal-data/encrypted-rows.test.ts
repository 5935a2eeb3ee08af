// Tests that job titles in the ledger are encrypted on disk and can still be searched by word. Encryption
// must change neither the ledger's hash chain nor a dump of the ledger.

import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { type Books, openBooks } from "#books/index.ts";
import { countUnsaltedRows } from "#books/personal-data/person-rows.ts";
import { findEndedJobs } from "#books/queries.ts";
import type { Row } from "#domain/money/ledger.ts";
import { Ledger } from "../ledger.ts";
import { deleteFields } from "./delete-fields.ts";

const root = mkdtempSync(join(tmpdir(), "quoin-sealed-rows-"));
after(() => rmSync(root, { recursive: true }));
const checkpoint = { incarnation: "one", revision: 1 };
const title = "Lettre au médecin";
const salt = "sugar-and-salt";

const rows = new Ledger()
  .fill(60)
  .rows.map((row): Row => (row.kind === "job" ? { ...row, title, salt } : { ...row, salt: "s" }));
const jobs = rows.filter(({ kind }) => kind === "job");

function createLedger(name: string, secret?: string): Books {
  mkdirSync(join(root, name, "secrets"), { recursive: true });
  if (secret !== undefined) writeFileSync(join(root, name, "secrets", "pepper.key"), secret.padEnd(32));
  return openBooks(join(root, name, "books.sqlite"));
}

const isOnDisk = (name: string, text: string): boolean =>
  readdirSync(join(root, name))
    .filter((file) => file.startsWith("books"))
    .some((file) => readFileSync(join(root, name, file)).includes(text));

const dumpText = (books: Books): string => [...books.dump()].join("\n");
const verdictOf = (books: Books): string => {
  const verdict = books.verify();
  return verdict.ok ? "ok" : verdict.sentence;
};

test("job titles and their salts are encrypted on disk, and queries return the same results", () => {
  const sealed = createLedger("sealed", "site");
  const open = createLedger("open");
  for (const books of [sealed, open]) {
    books.file.append(rows, checkpoint);
    books.file.append(rows, checkpoint);
  }
  assert.deepEqual(
    [isOnDisk("sealed", title), isOnDisk("sealed", salt), isOnDisk("open", title)],
    [false, false, true],
  );
  assert.equal(dumpText(sealed), dumpText(open));
  assert.deepEqual([...sealed.rowsAfter(0)], [...open.rowsAfter(0)]);
  assert.equal(verdictOf(sealed), "ok");
  assert.equal(findEndedJobs(sealed.file, { search: "medecin lettre", limit: 5 }).total, jobs.length);
  assert.equal(findEndedJobs(sealed.file, { search: "medecin facture", limit: 5 }).total, 0);
  assert.equal(countUnsaltedRows(sealed.file).rows, 0);
  const seqs = [...sealed.rowsAfter(0)].flatMap(({ kind }, i) => (kind === "job" ? [i + 1] : []));
  for (const books of [sealed, open]) {
    deleteFields(books.file, seqs.slice(0, 2), ["login"]);
    deleteFields(books.file, seqs.slice(1, 3), ["title"]);
  }
  assert.deepEqual([dumpText(sealed), verdictOf(sealed)], [dumpText(open), "ok"]);
  assert.equal(findEndedJobs(sealed.file, { search: "medecin", limit: 5 }).total, jobs.length - 2);
  sealed.close();
  open.close();
  const again = openBooks(join(root, "sealed", "books.sqlite"));
  assert.equal(again.rows, rows.length);
  again.close();
});

test("with the wrong encryption key the ledger opens without job titles, and verification reports it", () => {
  const before = createLedger("moved", "site");
  before.file.append(rows, checkpoint);
  before.close();
  const books = createLedger("moved", "another");
  assert.deepEqual([books.rows, findEndedJobs(books.file, { limit: 1 }).jobs[0]?.title], [rows.length, ""]);
  assert.equal(findEndedJobs(books.file, { search: "medecin", limit: 1 }).total, 0);
  assert.match(verdictOf(books), /its title is sealed with a key that is not in secrets\/pepper\.key/);
  books.close();
});
