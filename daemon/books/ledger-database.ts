// The ledger's SQLite file. Only `Keeper` (`ledger-writer.ts`) appends to it; a row is stored once and never
// removed.

import { dirname } from "node:path";
import { DatabaseSync, type StatementSync } from "node:sqlite";
import { assert } from "#domain/bug.ts";
import { errorMessage } from "#domain/error-message.ts";
import { firstPaymentOf, type RowId } from "#domain/ids.ts";
import { type AlertRow, isPosted, type Row } from "#domain/money/ledger.ts";
import { containsAllWords, containsText, foldForSearch } from "#domain/search-text.ts";
import { TitleCipher } from "#runtime/crypto/title-cipher.ts";
import { Fault, isFault } from "#runtime/faults.ts";
import { computeChainHash, initialChainHash, type StoredRow, toCanonicalJson } from "./hash-chain.ts";
import { toReportLine } from "./job-report.ts";
import {
  decryptRowTitle,
  parseEncryptedRow,
  parseWholeRow,
  serializeEncryptedRow,
} from "./personal-data/encrypted-rows.ts";
import { withoutWithheld } from "./personal-data/hidden-fields.ts";
import {
  addDerivedSalt,
  hasReservedFields,
  isSalted,
  type KeptRow,
  toComparableRows,
  toHashedForm,
} from "./personal-data/personal-fields.ts";
import { copyLegsToJobSql } from "./reports/charge-sums.ts";
import {
  addFoldedFunction,
  beginAlertSql,
  endAlertSql,
  insertReportSql,
  prepareReports,
  prepareSchema,
} from "./schema.ts";

/**
 * The store revision up to which new ledger rows have been copied from the store's outbox into the ledger
 * file. `incarnation` identifies the store. It changes with a restore or recovery, and revision numbers from
 * before and after cannot be compared.
 */
export interface CopyPosition {
  readonly incarnation: string;
  readonly revision: number;
}

export interface OpenOptions {
  readonly readOnly?: boolean;
  readonly salts?: boolean;
  /** Opens a file whose last row is damaged, for a caller that verifies it next. */
  readonly opensDamaged?: boolean;
  /** The data directory that has the key of the titles, if the file lies elsewhere. */
  readonly data?: string;
}

/** The ledger's file is damaged, and reading it again will not help. */
export class DamagedLedger extends Fault {}

/**
 * How many rows of a verified ledger are checked: each second on the main thread, and for each query of another. A
 * check takes 0.08 ms, twenty times as long as parsing the row. Damage in the other rows, or in sums that SQLite
 * computes, shows only at the next hourly verification.
 */
export const routineChecks = 500;

export class BooksFile {
  readonly database: DatabaseSync;
  /** While this returns true, each row that is read is first checked against its hash, which takes 0.1 ms. */
  isDoubted: () => boolean = () => false;
  /** Called for each row while `isDoubted` is false. If it returns true, that row is spot-checked. */
  hasTimeToCheck: () => boolean = () => false;
  /** Called when a read meets damage. */
  onDamage: ((sentence: string) => void) | undefined;
  readonly #file: string;
  /** Encrypts and decrypts job titles with the key of the data directory that holds this file. */
  readonly #titles: TitleCipher;
  /**
   * Selects the ledger rows that one action wrote, by the prefix of their ids. Prepared once because it runs
   * for every command.
   */
  readonly byAct: StatementSync;
  readonly #insertRow: StatementSync;
  readonly #insertLeg: StatementSync;
  readonly #find: StatementSync;
  readonly #report: StatementSync;
  readonly #alert: { readonly begin: StatementSync; readonly end: StatementSync };
  readonly #savePosition: StatementSync;
  readonly #prepared = new Map<string, StatementSync>();
  #seq = 0;
  #hash: Uint8Array = initialChainHash;
  /**
   * Whether the last ledger row has a salt. The hash of such a row is computed from salted hashes of its
   * personal fields, so that the fields can be erased later without changing it. Once one row has a salt, all
   * later rows have one too.
   */
  #isSalted = false;
  /**
   * Caches how far the outbox has been copied into the ledger. The value is read before every command, and
   * only this object writes it.
   */
  #copyPosition: CopyPosition | undefined;

  /** Throws the Fault data-damaged, with a readable message, if the file is damaged. */
  constructor(file: string, options: OpenOptions = {}) {
    this.#file = file;
    this.#titles = new TitleCipher(options.data ?? dirname(file));
    const readOnly = options.readOnly ?? false;
    this.database = this.guard(() => new DatabaseSync(file, { readOnly }));
    try {
      this.guard(() => {
        // synchronous = FULL ensures that ledger rows are on disk here before they are deleted from the
        // store's outbox. secure_delete overwrites deleted personal data.
        this.database.exec(
          `PRAGMA busy_timeout = ${busyTimeoutMs}; ${readOnly ? "" : "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON;"}`,
        );
        prepareSchema(this.database, file, readOnly);
        if (!readOnly) prepareReports(this.database);
        this.database.function("has_words", (words, text, sealed) =>
          Number(this.#hasWords(String(words), String(text), sealed)),
        );
        this.database.function("first_payment", (id) => firstPaymentOf(String(id) as RowId));
        addFoldedFunction(this.database);
      });
      const prepare = (sql: string): StatementSync => this.guard(() => this.database.prepare(sql));
      this.#insertRow = prepare(
        "INSERT INTO row (seq, id, hash, at, kind, reservation, json) VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT (id) DO NOTHING",
      );
      this.#insertLeg = prepare(
        "INSERT INTO leg (account, currency, seq, place, amount) VALUES (?, ?, ?, ?, ?)",
      );
      this.#find = prepare("SELECT json FROM row WHERE id = ?");
      this.#report = readOnly ? this.#find : prepare(insertReportSql);
      this.#alert = readOnly
        ? { begin: this.#find, end: this.#find }
        : { begin: prepare(beginAlertSql), end: prepare(endAlertSql) };
      this.byAct = prepare(
        "SELECT json FROM row WHERE id >= ? AND id < ? AND substr(id, ?) NOT GLOB '*[^0-9]*' ORDER BY seq",
      );
      this.#savePosition = prepare(
        "INSERT INTO kept (one, incarnation, revision) VALUES (1, ?, ?) ON CONFLICT (one) DO UPDATE SET incarnation = excluded.incarnation, revision = excluded.revision",
      );
      this.#isSalted = options.salts ?? false;
      this.#readEnd(options);
    } catch (error) {
      this.database.close();
      // SQLite keeps the schema as text, and a changed letter in it makes the statements above invalid.
      throw isFault(error) ? error : this.#createDamageFault(errorMessage(error), error);
    }
  }

  /** Prepares a statement once. For queries that run for each line of a list, and whose text is fixed. */
  prepareOnce(sql: string): StatementSync {
    const statement = this.#prepared.get(sql) ?? this.database.prepare(sql);
    this.#prepared.set(sql, statement);
    return statement;
  }

  /** Parses a stored row's JSON and decrypts its title. Its hidden fields are empty. */
  row(json: unknown): KeptRow {
    return withoutWithheld(parseEncryptedRow(this.checked(json), this.#titles));
  }

  /** Returns a stored row's JSON. Throws {@link DamagedLedger} if that row is checked, and was changed. */
  checked(json: unknown): string {
    const text = String(json);
    if ((this.isDoubted() || this.hasTimeToCheck()) && !this.#matchesHash(text))
      throw this.#reportDamage("a row does not match its hash");
    return text;
  }

  #matchesHash(json: string): boolean {
    let row: KeptRow;
    try {
      row = this.wholeRow(json);
    } catch {
      return false;
    }
    const sql =
      "SELECT hash, (SELECT hash FROM row AS earlier WHERE earlier.seq = row.seq - 1) AS before FROM row WHERE id = ?";
    const stored = this.guard(() => this.prepareOnce(sql).get(String(row.id)));
    try {
      const before = (stored?.before ?? initialChainHash) as Uint8Array;
      // A row whose title the key does not open has no hash to compare. The verification reports that.
      if (row.sealed !== undefined) return stored !== undefined;
      return Buffer.from(computeChainHash(before, row, json)).equals(stored?.hash as Uint8Array);
    } catch {
      return false;
    }
  }

  /** Like {@link row}, with the values of hidden fields. Only for checking or copying the hash chain. */
  wholeRow(json: unknown): KeptRow {
    return parseWholeRow(String(json), this.#titles);
  }

  /**
   * Whether every search word occurs in the text or the encrypted title. Done here because SQLite ignores
   * case only for ASCII.
   */
  #hasWords(words: string, text: string, sealed: unknown): boolean {
    const searchedText = foldForSearch(text);
    const missingWords = words.split(" ").filter((word) => !containsText(searchedText, word));
    if (missingWords.length === 0 || typeof sealed !== "string") return missingWords.length === 0;
    const title = foldForSearch(decryptRowTitle(sealed, this.#titles));
    return containsAllWords(title, missingWords);
  }

  /** Number of rows, which is also the last row's `seq`. */
  get rows(): number {
    return this.#seq;
  }

  /** Hash of the last row. */
  get end(): Uint8Array {
    return this.#hash;
  }

  /**
   * Returns the store revision up to which rows have been copied into this ledger, or undefined if none has
   * been copied yet.
   */
  readCopyPosition(): CopyPosition | undefined {
    if (this.#copyPosition) return this.#copyPosition;
    const row = this.guard(() => this.database.prepare("SELECT incarnation, revision FROM kept").get());
    return row && { incarnation: String(row.incarnation), revision: Number(row.revision) };
  }

  /**
   * Appends the ledger rows in order, and records the store revision up to which rows have been copied
   * (`upTo`), in one durable transaction. Idempotent: an existing row is skipped, but the same id with
   * different content throws data-damaged.
   */
  append(rows: readonly Row[], upTo: CopyPosition): void {
    const before = { seq: this.#seq, hash: this.#hash, isSalted: this.#isSalted };
    this.guard(() => this.database.exec("BEGIN IMMEDIATE"));
    try {
      this.guard(() => {
        for (const row of rows) this.#insert(row);
        this.#savePosition.run(upTo.incarnation, upTo.revision);
        this.database.exec("COMMIT");
      });
      this.#copyPosition = { incarnation: upTo.incarnation, revision: upTo.revision };
    } catch (error) {
      this.#seq = before.seq;
      this.#hash = before.hash;
      this.#isSalted = before.isSalted;
      if (this.database.isTransaction) this.database.exec("ROLLBACK");
      throw error;
    }
  }

  /** Whether the ledger has this row, with the same content. */
  holds(row: Row): boolean {
    const found = this.guard(() => this.#find.get(row.id));
    return found !== undefined && isSameRow(this.wholeRow(found.json), row);
  }

  /**
   * Deletes personal fields from ledger rows `first` to `last`; `clean` returns each row without them,
   * and with the same hash. Returns the number of rows changed. Rows that cannot be
   * decrypted are skipped. The old text stays in the write-ahead log until {@link emptyLog}.
   */
  deleteDue(first: number, last: number, clean: (row: KeptRow, seq: number) => KeptRow): number {
    const found = this.guard(() =>
      this.database.prepare("SELECT seq, json FROM row WHERE seq BETWEEN ? AND ?").all(first, last),
    );
    const changes = found.flatMap(({ seq, json }) => {
      const row = this.wholeRow(json);
      const after = row.sealed === undefined ? clean(row, Number(seq)) : row;
      return after === row ? [] : [{ seq: Number(seq), json: serializeEncryptedRow(after, this.#titles) }];
    });
    if (changes.length === 0) return 0;
    this.guard(() => this.database.exec("BEGIN IMMEDIATE"));
    try {
      this.guard(() => {
        const update = this.database.prepare("UPDATE row SET json = ? WHERE seq = ?");
        for (const { seq, json } of changes) update.run(json, seq);
        this.database.exec("COMMIT");
      });
    } catch (error) {
      if (this.database.isTransaction) this.database.exec("ROLLBACK");
      throw error;
    }
    return changes.length;
  }

  /**
   * Truncates SQLite's write-ahead log, which still holds the old text of changed rows. Throws the Fault
   * data-in-use while a reader needs the log.
   */
  emptyLog(): void {
    const checkpoint = this.guard(() => this.database.prepare("PRAGMA wal_checkpoint(TRUNCATE)").get());
    if (checkpoint?.busy !== 0)
      throw new Fault("data-in-use", `somebody reads ${this.#file}, whose log holds deleted words`, {
        retry: "later",
      });
  }

  close(): void {
    if (this.database.isOpen) this.database.close();
  }

  /** Runs a SQLite operation and converts its errors to Faults. */
  guard<T>(operation: () => T): T {
    try {
      return operation();
    } catch (error) {
      throw this.#toFault(error);
    }
  }

  #insert(input: Row): void {
    if (hasReservedFields(input))
      throw this.#createDamageFault(`row ${input.id} has a field that no row has`);
    // Once one ledger row has a salt (which lets its personal fields be erased), all later rows must have
    // one. An older row without a salt can still arrive afterwards, because copying a store can reorder the
    // rows that wait in it. Add a salt to such a row here.
    const row =
      this.#isSalted && !isSalted(input)
        ? addDerivedSalt(input, toCanonicalJson(toHashedForm(input)))
        : input;
    const json = toCanonicalJson(row);
    const seq = this.#seq + 1;
    const hash = computeChainHash(this.#hash, row, json);
    const money = isPosted(row);
    const reservation = "reservation" in row ? row.reservation : undefined;
    const { changes } = this.#insertRow.run(
      seq,
      row.id,
      hash,
      row.at,
      row.kind,
      reservation ?? null,
      serializeEncryptedRow(row, this.#titles),
    );
    if (changes === 0) {
      if (!this.holds(row))
        throw this.#createDamageFault(`row ${row.id} is already there with another content`);
      return;
    }
    if (row.kind === "job" && row.report) this.#report.run({ seq, ...toReportLine(row, row.report) });
    if ((row.kind === "job" || row.kind === "charge") && row.job !== undefined)
      this.prepareOnce(copyLegsToJobSql).run({ job: row.job });
    if (row.kind === "alert") this.#insertAlert(seq, row);
    if (money)
      for (const [place, leg] of row.legs.entries())
        this.#insertLeg.run(leg.account, leg.currency, seq, place, leg.amount);
    this.#seq = seq;
    this.#hash = hash;
    this.#isSalted = isSalted(row);
  }

  #insertAlert(
    seq: number,
    { device: { kind, name }, cause, supply, keywords, since, until }: AlertRow,
  ): void {
    if (until === undefined)
      this.#alert.begin.run(seq, kind, name, cause, supply ?? null, keywords ?? null, since);
    else this.#alert.end.run(seq, until, kind, name, cause, supply ?? null);
  }

  /**
   * Loads the last row and checks its hash, so that a torn or hand-edited end is detected before anything is
   * appended.
   */
  #readEnd({ opensDamaged }: OpenOptions): void {
    const last = this.guard(() =>
      this.database.prepare("SELECT seq, id, hash, json FROM row ORDER BY seq DESC LIMIT 2").all(),
    ) as unknown as StoredRow[];
    const [end, before] = last;
    if (end === undefined) return;
    this.#seq = end.seq;
    this.#hash = end.hash;
    try {
      this.#checkEnd(end, before);
    } catch (error) {
      if (!opensDamaged) throw error;
    }
  }

  #checkEnd(end: StoredRow, before: StoredRow | undefined): void {
    if (before === undefined && end.seq !== 1) throw this.#createDamageFault(`row ${end.seq} stands alone`);
    const row = this.#parseRow(end);
    const isSealed = row.sealed !== undefined;
    if (
      !isSealed &&
      (hasReservedFields(row) ||
        !Buffer.from(computeChainHash(before?.hash ?? initialChainHash, row, end.json)).equals(end.hash))
    )
      throw this.#createDamageFault(`row ${end.seq} (${end.id}) does not match its hash`);
    this.#isSalted = isSalted(row);
  }

  #parseRow({ seq, id, json }: StoredRow): KeptRow {
    try {
      return this.wholeRow(json);
    } catch (error) {
      throw this.#createDamageFault(`row ${seq} (${id}) cannot be read`, error);
    }
  }

  #createDamageFault(detail: string, cause?: unknown): Fault {
    return new DamagedLedger("data-damaged", `The books in ${this.#file} are damaged: ${detail}.`, {
      retry: "never",
      cause,
    });
  }

  #reportDamage(detail: string, cause?: unknown): Fault {
    const fault = this.#createDamageFault(detail, cause);
    this.onDamage?.(fault.message);
    return fault;
  }

  #toFault(error: unknown): unknown {
    // A request whose client has gone may still be at work when the box stops.
    if ((error as NodeJS.ErrnoException).code === "ERR_INVALID_STATE" && !this.database.isOpen)
      return new Fault("not-running", "the ledger is closed", { retry: "never", cause: error });
    const code = (error as { errcode?: number }).errcode;
    const { message } = error as Error;
    // Both mean corruption: a valid row holds no integer outside JavaScript's range and no invalid JSON.
    if ((error as NodeJS.ErrnoException).code === "ERR_OUT_OF_RANGE" || message === "malformed JSON")
      return this.#reportDamage(message, error);
    if (code === undefined) return error;
    switch (code & 0xff) {
      case sqlite.corrupt:
      case sqlite.notADatabase:
        return this.#reportDamage(message, error);
      case sqlite.full:
        return new Fault("disk-full", "there is no room for the books", { retry: "later", cause: error });
      case sqlite.busy:
      case sqlite.locked:
        return new Fault("data-in-use", `another program is using ${this.#file}`, {
          retry: "later",
          cause: error,
        });
      case sqlite.inputOutput:
      case sqlite.readOnly:
      case sqlite.cannotOpen:
        return new Fault(
          "data-damaged",
          `The books in ${this.#file} cannot be read or written: ${message}. Check the disk and who owns the file`,
          { retry: "later", cause: error },
        );
      default:
        assert(false, `SQLite ${code}: ${message}`);
    }
  }
}

const isSameRow = (a: KeptRow, b: KeptRow): boolean => {
  const [comparableA, comparableB] = toComparableRows(a, b);
  return toCanonicalJson(comparableA) === toCanonicalJson(comparableB);
};

/** Normal readers hold a lock for milliseconds. A lock held longer than this is reported as data-in-use. */
const busyTimeoutMs = 2_000;

/** Primary result codes of sqlite3.h. */
const sqlite = {
  busy: 5,
  locked: 6,
  readOnly: 8,
  inputOutput: 10,
  corrupt: 11,
  full: 13,
  cannotOpen: 14,
  notADatabase: 26,
} as const;
