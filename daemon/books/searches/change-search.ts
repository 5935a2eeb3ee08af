// Searches the ledger for who changed what, newest first.

import type { Row } from "#domain/money/ledger.ts";
import { hadLogin, hasActed, type SoughtPerson } from "#domain/people/login-spans.ts";
import type { Unit } from "#domain/people/organisational-unit.ts";
import type { AuditThing } from "#domain/reports/audit-acts.ts";
import {
  authorOf,
  type ChangeRow,
  isAboutUnit,
  isChangeRow,
  listConcerned,
  thingOf,
} from "#domain/reports/audit-entry.ts";
import { containsAllWords, foldForSearch, splitSearchWords } from "#domain/search-text.ts";
import type { BooksFile } from "../ledger-database.ts";
import { mayBeChangeSql } from "../schema.ts";

export interface ChangesQuery {
  /** Start of the period in ms since 1970, inclusive; `to` is exclusive. */
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  /** Who made the change. */
  readonly by?: SoughtPerson | undefined;
  /** The person whom the change concerns. */
  readonly about?: SoughtPerson | undefined;
  /** The site, group, department or activity that the change concerns. */
  readonly unit?: Pick<Unit, "kind" | "name"> | undefined;
  readonly thing?: AuditThing | undefined;
  /** Words that must occur in the row's names or reason. */
  readonly search?: string | undefined;
  /** Only changes that concern one of these people. */
  readonly within?: readonly SoughtPerson[];
  /** Only rows with a lower `seq` than this. */
  readonly before?: number | undefined;
  readonly limit: number;
}

export interface FoundChanges {
  readonly changes: readonly { readonly seq: number; readonly row: ChangeRow }[];
  /** The `before` of the next page, if there is one. */
  readonly next?: number;
}

/** Creates the test of whether a change concerns one of these people. Without any list, every change passes. */
function createConcernCheck(people: readonly SoughtPerson[] | undefined): (row: ChangeRow) => boolean {
  if (people === undefined) return () => true;
  const ids = new Set(people.map(({ id }) => id));
  const byLogin = Map.groupBy(
    people.flatMap(({ logins }) => logins),
    ({ login }) => login,
  );
  const hasOnlyLogins = ids.has(undefined);
  return (row) =>
    listConcerned(row).some(({ id, login = "" }) =>
      id === undefined || hasOnlyLogins ? hadLogin(byLogin.get(login) ?? [], login, row.at) : ids.has(id),
    );
}

/** The texts that a search looks at. A document's title is not among them, since the reader does not see it. */
function searchTextOf(row: ChangeRow): string {
  const names =
    row.kind === "audit"
      ? [row.subject, row.detail]
      : row.kind === "job"
        ? [row.login, row.printer, row.number]
        : [row.login, row.till?.name];
  return foldForSearch([authorOf(row).name, row.reason, ...names].join(" "));
}

/** Creates the test of whether a row is a change that fits the query's person, thing, words and scope. */
export function createChangeFilter(query: ChangesQuery): (row: Row) => row is ChangeRow {
  const { by, about, thing } = query;
  const words = splitSearchWords(query.search ?? "");
  const isInScope = createConcernCheck(query.within);
  const isAbout = createConcernCheck(about && [about]);
  return (row): row is ChangeRow =>
    isChangeRow(row) &&
    (by === undefined || hasActed(by, authorOf(row), row.at)) &&
    (thing === undefined || thingOf(row) === thing) &&
    isAbout(row) &&
    (query.unit === undefined || isAboutUnit(row, query.unit)) &&
    (words.length === 0 || containsAllWords(searchTextOf(row), words)) &&
    isInScope(row);
}

/** Rows per read. No cursor stays open between reads, which would get in the way of writes to the ledger. */
const rowsPerRead = 500;

export function findChanges(books: BooksFile, query: ChangesQuery): FoundChanges {
  const { from = 0, to = Number.MAX_SAFE_INTEGER, limit } = query;
  const fits = createChangeFilter(query);
  // The unary "+" makes SQLite use the index of changes; the time index would scan rows of every kind.
  const select = books.guard(() =>
    books.database.prepare(
      `SELECT seq, json FROM row WHERE (${mayBeChangeSql}) AND seq < ? AND +at >= ? AND +at < ? ORDER BY seq DESC LIMIT ?`,
    ),
  );
  const changes: FoundChanges["changes"][number][] = [];
  for (let before = query.before ?? Number.MAX_SAFE_INTEGER; ;) {
    const found = books.guard(() => select.all(before, from, to, rowsPerRead));
    for (const { seq, json } of found) {
      before = Number(seq);
      const row = books.row(json);
      if (!fits(row)) continue;
      if (changes.length === limit) return { changes, next: before + 1 };
      changes.push({ seq: before, row });
    }
    if (found.length < rowsPerRead) return { changes };
  }
}
