// The state as one command sees it. The view records every key that is read, with its revision. These become
// the conditions of the etcd transaction, so a command depends on exactly what it read. Only individual keys
// can be read, because etcd's conditions on key ranges miss deletions. The pages of a table are no
// conditions: its head stands for all of them.

import { assert, type Bug } from "#domain/bug.ts";
import { type CommandId, type RowId, rowId, type UserId } from "#domain/ids.ts";
import type { BudgetOwner } from "#domain/limits/purse.ts";
import { type AuditRow, fieldsWithInnerTexts, type Row } from "#domain/money/ledger.ts";
import type { Unit } from "#domain/people/organisational-unit.ts";
import type { RoleScope, User } from "#domain/people/user.ts";
import type { Named } from "#domain/references.ts";
import type { AuditAct } from "#domain/reports/audit-acts.ts";
import type { OwnedThings } from "../access/owned-things.ts";
import { type Key, keys, type RecordOf } from "./keys.ts";
import { isTablePage } from "./table-records.ts";

/**
 * Reads a key from the underlying state: the parsed record and the revision of its last change, or revision 0
 * if the key is absent. `isPeek` says that the key becomes no condition.
 */
export type ReadRecord = (
  key: string,
  isPeek?: true,
) => { readonly value: unknown; readonly revision: number };

/**
 * Returns the ledger rows written by the command with this id. A command's stored result is deleted only
 * after its rows have reached the ledger, so a repeat always finds one or the other. Passing a
 * `reversalIdPrefix` as the id returns the rows of several commands.
 */
export type EarlierRows = (id: CommandId) => readonly Row[];

/** A ledger row as a decision writes it; the view adds its id, time and box. */
export type NewRow = Row extends infer R
  ? R extends Row
    ? Omit<R, "id" | "at" | "box"> & (R extends AuditRow ? { readonly act: AuditAct } : unknown)
    : never
  : never;

/** The view of a decision or the reader of a query, for code that both use. */
export type KeyReader = Pick<View, "get">;
export type DatedReader = Pick<View, "get" | "today">;
export type TimedReader = Pick<View, "get" | "at" | "today"> & Partial<Pick<View, "isAlone" | "peek">>;

/** Returns the stamp of a decision that is only tried, at the time and on the day of a real one. */
export const toTrialStamp = ({ at, today, isAlone }: TimedReader): Stamp => ({
  at,
  skew: at - today,
  box: "" as Stamp["box"],
  order: 0,
  ...(isAlone ? { journal: 0 } : {}),
});

export class View {
  readonly reads = new Map<string, number>();
  readonly writes = new Map<string, unknown>();
  /** What was read so far. A decision asks for the same records many times, and each read parses one. */
  readonly #stored = new Map<string, { readonly value: unknown }>();
  #rowCount = 0;
  /** How many ledger rows have been appended for each operation id (`act`). */
  readonly #rowsByAct = new Map<string, number>();
  /** How many ledger rows the command appended before this sub-view was created. */
  #rowsBefore: number;
  readonly #readBase: ReadRecord;
  readonly stamp: Stamp;
  readonly past: EarlierRows;

  constructor(readBase: ReadRecord, stamp: Stamp, past: EarlierRows = () => [], rowsBefore = 0) {
    this.#readBase = readBase;
    this.stamp = stamp;
    this.past = past;
    this.#rowsBefore = rowsBefore;
  }

  /** Time of the decision, ms since 1970. */
  get at(): number {
    return this.stamp.at;
  }

  /** Box that the command came from. */
  get box(): RowBox {
    return this.stamp.box;
  }

  /**
   * The time, corrected for known clock error. Used for calendar periods, so that a wrongly set clock does
   * not start a new day, month or year.
   */
  get today(): number {
    return this.stamp.at - (this.stamp.skew ?? 0);
  }

  /** Whether the command is being decided at a box that is cut off. */
  get isAlone(): boolean {
    return this.stamp.journal !== undefined;
  }

  get<K extends Key>(key: K): RecordOf<K> | undefined {
    if (this.writes.has(key)) return this.writes.get(key) as RecordOf<K> | undefined;
    return this.getStored(key);
  }

  /** Reads a key as it was before this command wrote to it. */
  getStored<K extends Key>(key: K): RecordOf<K> | undefined {
    const known = this.#stored.get(key);
    if (known) return known.value as RecordOf<K> | undefined;
    const found = this.#readBase(key);
    this.#stored.set(key, found);
    if (!isTablePage(key)) this.reads.set(key, found.revision);
    return found.value as RecordOf<K> | undefined;
  }

  /**
   * Reads a key without making it a condition, for a search through more records than a transaction takes. A
   * change of the record at the same moment may go unseen.
   */
  peek<K extends Key>(key: K): RecordOf<K> | undefined {
    return this.writes.has(key) ? this.get(key) : this.peekStored(key);
  }

  /** Like `peek`, as the key was before this command wrote to it. */
  peekStored<K extends Key>(key: K): RecordOf<K> | undefined {
    return (this.#stored.get(key) ?? this.#readBase(key, true)).value as RecordOf<K> | undefined;
  }

  put<K extends Key>(key: K, value: RecordOf<K>): void {
    this.writes.set(key, value);
  }

  delete(key: Key): void {
    this.writes.set(key, undefined);
  }

  /** Deletes only the keys that exist, so that the others cost no write. */
  deleteExisting(...candidates: readonly Key[]): void {
    for (const key of candidates) if (this.get(key) !== undefined) this.delete(key);
  }

  /** Changes a counter, which never falls below 0. */
  addToCount(key: Extract<Key, `/q/count/${string}` | "/q/config">, change: 1 | -1): void {
    this.put(key, Math.max(0, (this.get(key) ?? 0) + change));
  }

  /** The state as it was before this command wrote to it. */
  get earlier(): TimedReader {
    return { at: this.at, today: this.today, get: (key) => this.getStored(key) };
  }

  /**
   * Runs one part of a command in a nested view, which has its own `time` and numbers its ledger rows
   * separately. The part's writes are discarded if `act` throws, or if `done` returns false for the result of
   * `act`.
   */
  part<T>(
    time: Pick<Stamp, "at" | "bookedAt" | "secrecy"> & Partial<Pick<Stamp, "box">>,
    act: (view: View) => T,
    done: (result: T) => boolean = () => true,
  ): T {
    const view = new View(
      (key, isPeek) => ({ value: isPeek ? this.peek(key as Key) : this.get(key as Key), revision: 0 }),
      { ...this.stamp, ...time },
      this.past,
      this.#rowsBefore + this.#rowCount,
    );
    const result = act(view);
    if (!done(result)) return result;
    for (const [key, value] of view.writes) this.writes.set(key, value);
    // Use the sub-view's `#rowsBefore`, which nested parts may have raised.
    this.#rowsBefore = view.#rowsBefore + view.#rowCount - this.#rowCount;
    return result;
  }

  /**
   * Adds a ledger row to the outbox, from which it is copied to the ledger. The row's id is made of `act`,
   * which identifies the operation, and a running number. The same operation therefore can never be booked
   * twice. Each `act` has its own running number, so the id is predictable whatever else the command wrote.
   */
  append(act: string, row: NewRow): RowId {
    const nth = this.#rowsByAct.get(act) ?? 0;
    const { at, box, secrecy } = this.stamp;
    const id = rowId(secrecy ? secrecy.namelessAct(act, row) : act, nth);
    assert(!this.writes.has(keys.row(id)), `row ${id} twice in one command`);
    const hasInnerTexts = fieldsWithInnerTexts.some((field) => field in row);
    const erasable = secrecy && {
      salt: secrecy.salt(),
      ...(hasInnerTexts ? { erasableFields: true } : {}),
    };
    const stamped = { ...row, id, at, box, ...erasable } as Row;
    const position = this.#rowsBefore + this.#rowCount;
    this.put(keys.row(id), { ...stamped, index: this.stamp.order * rowsPerCommand + position });
    this.#rowsByAct.set(act, nth + 1);
    this.#rowCount += 1;
    assert(position < rowsPerCommand, "a command leaves few rows");
    return id;
  }
}

/**
 * The ledger rows of one transaction are ordered first by their command's position in the transaction, then
 * by their position within that command.
 */
const rowsPerCommand = 1000;

export interface Stamp {
  /** ms since 1970. */
  readonly at: number;
  readonly box: RowBox;
  readonly order: number;
  /** The clock's error in ms, if the box knows that its clock was set wrong. */
  readonly skew?: number;
  /** Hash of the browser session that the command was made in. */
  readonly session?: string;
  /** Set at a cut-off box: the number of the journal's entry that will record this command. */
  readonly journal?: number;
  /** Set for a command from a box's journal: when it is booked. `at` is then when it happened. */
  readonly bookedAt?: number;
  /** Set when a box replays its own journal only to display the result, which is never stored. */
  readonly preview?: true;
  /** The command is a retry; the first attempt may still arrive, however late. */
  readonly again?: boolean;
  /** Set while the records that are read may be of different revisions, so that a contradiction proves no bug. */
  readonly isMixed?: boolean;
  /** Is told of a broken assertion, for which the decision wrote nothing or left out an entry of a journal. */
  readonly onBug?: (bug: Bug) => void;
  /** If absent, rows are hashed without a salt, and their ids contain the operation id (`act`) unchanged. */
  readonly secrecy?: Secrecy;
  /**
   * Lists the departments that name a user as their head. No single key holds that, so the answer is no
   * condition of the transaction.
   */
  readonly departmentsHeadedBy?: (user: UserId) => readonly string[];
  /** Lists the people with a role whose delegate a user is. No condition of the transaction either. */
  readonly delegatingOperators?: (user: UserId) => readonly UserId[];
  /** Finds the user who signs in by a mail address. This answer is no condition of the transaction either. */
  readonly userSigningInBy?: (email: string) => UserId | undefined;
  /** Finds who had a login at some time, to raise old records. No condition of the transaction either. */
  readonly loginHolder?: (login: string, at: number) => User | undefined;
  /** Lists the departments and activities with a name, code or title. No condition of the transaction either. */
  readonly accountsLabeled?: (label: string) => readonly BudgetOwner[];
  /** Finds the record of a group, however its name is spelled. No condition of the transaction either. */
  readonly storedGroup?: (name: string) => Unit | undefined;
  /** Lists the keys under a prefix whose records name a thing, as this box's copy of the state has them. */
  readonly keysNaming?: (named: Named, prefix: string) => readonly string[];
  /** Lists the keys that the decision reads in a newer state than that copy has, such as those of its own batch. */
  readonly pendingKeys?: () => readonly string[];
  /** Tells what lies wholly within some sites and departments. Its searches are no conditions either. */
  readonly ownershipOf?: (reach: Required<RoleScope>) => OwnedThings;
}

/** Keeps personal data out of row hashes and ids. */
export interface Secrecy {
  readonly salt: () => string;
  readonly namelessAct: (act: string, row: object) => string;
  /**
   * Returns a token that stands for a document title in a ledger row's id. The token is the same on every box
   * of the site, and cannot be guessed elsewhere. If this function is absent, the id contains the title
   * itself.
   */
  readonly mark?: (title: string) => string;
}

type RowBox = Row["box"];
