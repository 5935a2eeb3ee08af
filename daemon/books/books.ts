// The file of the ledger: SQLite, appended to by the keeper alone. A row is stored once and stays for ever.
import { dirname } from "node:path";
import { DatabaseSync, type StatementSync } from "node:sqlite";
import { assert } from "../domain/bug.ts";
import { type AlertRow, isPosted, type JobReport, type JobRow, type Row } from "../domain/ledger.ts";
import { plain } from "../domain/plain.ts";
import { Fault } from "../runtime/faults.ts";
import { TitleSeal } from "../runtime/title-seal.ts";
import {
  comparable,
  hasForgedWords,
  isSalted,
  type KeptRow,
  type PersonalField,
  saltedLate,
  withoutWords,
} from "./personal-words.ts";
import { canonical, chained, noHash, type StoredRow } from "./rows.ts";
import { openedRow, sealedText, titleIn } from "./sealed-rows.ts";
import { beginAlert, endAlert, insertReport, prepareReports, prepareSchema } from "./schema.ts";

/** Progress of copying the store's outbox. Revisions count within one incarnation of the store only. */
export interface CopyPosition {
  readonly incarnation: string;
  readonly revision: number;
}

export class BooksFile {
  readonly database: DatabaseSync;
  readonly #file: string;
  /** The key to titles is that of the data directory in which the file lies. */
  readonly #titles: TitleSeal;
  /** The rows whose id begins with an act, asked for with each command. */
  readonly byAct: StatementSync;
  readonly #insertRow: StatementSync;
  readonly #insertLeg: StatementSync;
  readonly #find: StatementSync;
  readonly #report: StatementSync;
  readonly #alert: { readonly begin: StatementSync; readonly end: StatementSync };
  readonly #keep: StatementSync;
  #seq = 0;
  #hash: Uint8Array = noHash;
  #isSalted = false;
  /** Progress as this file last wrote it: it has no other writer, and is asked before every command. */
  #kept: CopyPosition | undefined;

  /** Throws Fault data-damaged with a sentence. */
  constructor(file: string, options: { readonly readOnly?: boolean; readonly salts?: boolean } = {}) {
    this.#file = file;
    this.#titles = new TitleSeal(dirname(file));
    const readOnly = options.readOnly ?? false;
    this.database = this.guard(() => new DatabaseSync(file, { readOnly }));
    try {
      this.guard(() => {
        // FULL: a commit in WAL mode is on the disk before the outbox is trimmed. Deleted words are overwritten.
        this.database.exec(
          `PRAGMA busy_timeout = ${busyTimeoutMs}; ${readOnly ? "" : "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON;"}`,
        );
        prepareSchema(this.database, file, readOnly);
        if (!readOnly) prepareReports(this.database);
        this.database.function("has_words", (words, text, sealed) =>
          Number(this.#hasWords(String(words), String(text), sealed)),
        );
      });
      const prepare = (sql: string): StatementSync => this.guard(() => this.database.prepare(sql));
      this.#insertRow = prepare(
        "INSERT INTO row (seq, id, hash, at, kind, reservation, json) VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT (id) DO NOTHING",
      );
      this.#insertLeg = prepare(
        "INSERT INTO leg (account, currency, seq, place, amount) VALUES (?, ?, ?, ?, ?)",
      );
      this.#find = prepare("SELECT json FROM row WHERE id = ?");
      this.#report = readOnly ? this.#find : prepare(insertReport);
      this.#alert = readOnly
        ? { begin: this.#find, end: this.#find }
        : { begin: prepare(beginAlert), end: prepare(endAlert) };
      this.byAct = prepare(
        "SELECT json FROM row WHERE id >= ? AND id < ? AND substr(id, ?) NOT GLOB '*[^0-9]*' ORDER BY seq",
      );
      this.#keep = prepare(
        "INSERT INTO kept (one, incarnation, revision) VALUES (1, ?, ?) ON CONFLICT (one) DO UPDATE SET incarnation = excluded.incarnation, revision = excluded.revision",
      );
      this.#isSalted = options.salts ?? false;
      this.#readEnd();
    } catch (error) {
      this.database.close();
      throw error;
    }
  }

  /** The row of a text from the table, with its title. */
  row(json: unknown): KeptRow {
    return openedRow(String(json), this.#titles);
  }

  /** Says whether each word is in the text or in the sealed title. SQLite's own comparisons know the capitals of ASCII only. */
  #hasWords(words: string, text: string, sealed: unknown): boolean {
    const searched = plain(text);
    const others = words.split(" ").filter((word) => !searched.includes(word));
    if (others.length === 0 || typeof sealed !== "string") return others.length === 0;
    const title = plain(titleIn(sealed, this.#titles));
    return others.every((word) => title.includes(word));
  }

  /** Rows, numbered without a gap. */
  get rows(): number {
    return this.#seq;
  }

  /** Hash of the last row. */
  get end(): Uint8Array {
    return this.#hash;
  }

  /** The chain covers hashes of personal words: of the last row, and so of all before it. */
  get isSalted(): boolean {
    return this.#isSalted;
  }

  /** undefined: nothing was kept yet. */
  readCopyPosition(): CopyPosition | undefined {
    if (this.#kept) return this.#kept;
    const row = this.guard(() => this.database.prepare("SELECT incarnation, revision FROM kept").get());
    return row && { incarnation: String(row.incarnation), revision: Number(row.revision) };
  }

  /**
   * Appends in the order given and remembers how far that goes, in one transaction that is on the disk when this returns. A row that is
   * already there is passed over, so that the same rows may be given again after a crash; other content under its id is damage.
   */
  append(rows: readonly Row[], upTo: CopyPosition): void {
    const before = { seq: this.#seq, hash: this.#hash, isSalted: this.#isSalted };
    this.guard(() => this.database.exec("BEGIN IMMEDIATE"));
    try {
      this.guard(() => {
        for (const row of rows) this.#insert(row);
        this.#keep.run(upTo.incarnation, upTo.revision);
        this.database.exec("COMMIT");
      });
      this.#kept = { incarnation: upTo.incarnation, revision: upTo.revision };
    } catch (error) {
      this.#seq = before.seq;
      this.#hash = before.hash;
      this.#isSalted = before.isSalted;
      if (this.database.isTransaction) this.database.exec("ROLLBACK");
      throw error;
    }
  }

  /** Deletes words from rows, and whatever the file and its log held of them. */
  deleteWords(seqs: Iterable<number>, fields: readonly PersonalField[]): void {
    const sorted = [...seqs].sort((a, b) => a - b);
    const wanted = new Set(sorted);
    this.deleteDue(sorted[0] ?? 1, sorted.at(-1) ?? 0, (_, seq) => (wanted.has(seq) ? fields : []));
    this.emptyLog();
  }

  /**
   * Deletes from the rows `first` to `last` the words that `due` names; the rows' hashes stay. Rows from before salts keep theirs, and so do rows
   * that cannot be opened. Answers how many rows it changed. The former text stays in SQLite's log until {@link emptyLog}.
   */
  deleteDue(
    first: number,
    last: number,
    due: (row: KeptRow, seq: number) => readonly PersonalField[],
  ): number {
    const found = this.guard(() =>
      this.database.prepare("SELECT seq, json FROM row WHERE seq BETWEEN ? AND ?").all(first, last),
    );
    const changes = found.flatMap(({ seq, json }) => {
      const row = this.row(json);
      const after = row.sealed === undefined ? withoutWords(row, due(row, Number(seq))) : row;
      return after === row ? [] : [{ seq: Number(seq), json: sealedText(after, this.#titles) }];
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

  /** Empties SQLite's log, which holds the former text of rows. Throws Fault data-in-use while a reader still needs it. */
  emptyLog(): void {
    const emptied = this.guard(() => this.database.prepare("PRAGMA wal_checkpoint(TRUNCATE)").get());
    if (emptied?.busy !== 0)
      throw new Fault("data-in-use", `somebody reads ${this.#file}, whose log holds deleted words`, {
        retry: "later",
      });
  }

  close(): void {
    if (this.database.isOpen) this.database.close();
  }

  /** Runs what talks to SQLite; its errors become Faults. */
  guard<T>(act: () => T): T {
    try {
      return act();
    } catch (error) {
      throw this.#explain(error);
    }
  }

  #insert(told: Row): void {
    if (hasForgedWords(told)) throw this.#damaged(`row ${told.id} has a field that no row has`);
    // Waiting rows change places when their store is copied: the chain stays one that is salted from some row on.
    const row = this.#isSalted && !isSalted(told) ? saltedLate(told, canonical(told)) : told;
    const json = canonical(row);
    const seq = this.#seq + 1;
    const hash = chained(this.#hash, row, json);
    const money = isPosted(row);
    const reservation = "reservation" in row ? row.reservation : undefined;
    const { changes } = this.#insertRow.run(
      seq,
      row.id,
      hash,
      row.at,
      row.kind,
      reservation ?? null,
      sealedText(row, this.#titles),
    );
    if (changes === 0) {
      if (!isSame(this.row(this.#find.get(row.id)?.json), row))
        throw this.#damaged(`row ${row.id} is already there with another content`);
      return;
    }
    if (row.kind === "job" && row.report) this.#insertReport(seq, row, row.report);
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

  #insertReport(
    seq: number,
    row: JobRow,
    { visit, department, groups, format, source, sides, twoSided, saved = {} }: JobReport,
  ): void {
    const mono = row.impressions - row.impressionsColor;
    const color = row.impressionsColor;
    this.#report.run(
      seq,
      row.at,
      (visit ? undefined : row.user) ?? null,
      row.printer ?? null,
      department ?? null,
      row.activity ?? null,
      format ?? null,
      source ?? null,
      mono,
      color,
      row.sheets,
      twoSided,
      row.charged,
      JSON.stringify(saved),
      JSON.stringify(groups),
      JSON.stringify(sides),
      row.service ?? null,
    );
  }

  /** The last row must be the one its hash was made of: a torn or hand-edited end is found before anything is added to it. */
  #readEnd(): void {
    const last = this.guard(() =>
      this.database.prepare("SELECT seq, id, hash, json FROM row ORDER BY seq DESC LIMIT 2").all(),
    ) as unknown as StoredRow[];
    const [end, before] = last;
    if (end === undefined) return;
    if (before === undefined && end.seq !== 1) throw this.#damaged(`row ${end.seq} stands alone`);
    const row = this.#parsed(end);
    const isSealed = row.sealed !== undefined;
    if (
      !isSealed &&
      (hasForgedWords(row) || !Buffer.from(chained(before?.hash ?? noHash, row, end.json)).equals(end.hash))
    )
      throw this.#damaged(`row ${end.seq} (${end.id}) does not match its hash`);
    this.#isSalted = isSalted(row);
    this.#seq = end.seq;
    this.#hash = end.hash;
  }

  #parsed({ seq, id, json }: StoredRow): KeptRow {
    try {
      return this.row(json);
    } catch (error) {
      throw this.#damaged(`row ${seq} (${id}) cannot be read`, error);
    }
  }

  #damaged(what: string, cause?: unknown): Fault {
    return new Fault(
      "data-damaged",
      `The books in ${this.#file} are damaged: ${what}. Restore a backup with: quoin restore FILE`,
      {
        retry: "never",
        cause,
      },
    );
  }

  #explain(error: unknown): unknown {
    const code = (error as { errcode?: number }).errcode;
    if (code === undefined) return error;
    const { message } = error as Error;
    switch (code & 0xff) {
      case sqlite.corrupt:
      case sqlite.notADatabase:
        return this.#damaged(message, error);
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

const isSame = (one: KeptRow, other: KeptRow): boolean => {
  const [here, there] = comparable(one, other);
  return canonical(here) === canonical(there);
};

/** Another reader holds a lock for milliseconds; one that holds it longer is said to be in the way. */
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
