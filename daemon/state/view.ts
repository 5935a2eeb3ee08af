// The state as one command sees it. It remembers what was read, with revisions: those reads are the conditions of the transaction, so that
// a command depends on exactly what it saw. Single keys only: etcd's range conditions miss deletions.
import { assert } from "../domain/bug.ts";
import { type RowId, rowId } from "../domain/ids.ts";
import type { Row } from "../domain/ledger.ts";
import { type Key, keys, type RecordOf } from "./keys.ts";
import { levelOf, saltedFrom } from "./levels.ts";

/** Reads the keys below: parsed record and the revision of its last change; revision 0 when the key is absent. */
export type ReadRecord = (key: string) => { readonly value: unknown; readonly revision: number };

/** A row as a decision states it; its identity, time and place are added by the view. */
export type NewRow = Row extends infer R ? (R extends Row ? Omit<R, "id" | "at" | "box"> : never) : never;

export class View {
  readonly reads = new Map<string, number>();
  readonly writes = new Map<string, unknown>();
  #rows = 0;
  /** Number of rows of each act. */
  readonly #acts = new Map<string, number>();
  /** Rows of the command before this part of it. */
  #rowsBefore: number;
  readonly #below: ReadRecord;
  readonly #stamp: Stamp;

  constructor(below: ReadRecord, stamp: Stamp, rowsBefore = 0) {
    this.#below = below;
    this.#stamp = stamp;
    this.#rowsBefore = rowsBefore;
  }

  /** Time of the decision, ms since 1970. */
  get at(): number {
    return this.#stamp.at;
  }

  /** Box that the command came from. */
  get box(): RowBox {
    return this.#stamp.box;
  }

  /** Time by which days, months and years begin: a clock that was set wrong begins none. */
  get today(): number {
    return this.#stamp.at - (this.#stamp.skew ?? 0);
  }

  /** Decided at a box that is cut off. */
  get isAlone(): boolean {
    return this.#stamp.journal !== undefined;
  }

  get<K extends Key>(key: K): RecordOf<K> | undefined {
    if (this.writes.has(key)) return this.writes.get(key) as RecordOf<K> | undefined;
    const found = this.#below(key);
    this.reads.set(key, found.revision);
    return found.value as RecordOf<K> | undefined;
  }

  put<K extends Key>(key: K, value: RecordOf<K>): void {
    this.writes.set(key, value);
  }

  delete(key: Key): void {
    this.writes.set(key, undefined);
  }

  /**
   * Runs one of the parts of a command, each of its own time: its rows are its own, and it writes nothing where `act` throws, or
   * answers what is not `done`.
   */
  part<T>(at: number, act: (view: View, stamp: Stamp) => T, done: (answer: T) => boolean = () => true): T {
    const stamp = { ...this.#stamp, at };
    const view = new View(
      (key) => ({ value: this.get(key as Key), revision: 0 }),
      stamp,
      this.#rowsBefore + this.#rows,
    );
    const answer = act(view, stamp);
    if (!done(answer)) return answer;
    for (const [key, value] of view.writes) this.writes.set(key, value);
    // Parts of the part have raised its own count of earlier rows.
    this.#rowsBefore = view.#rowsBefore + view.#rows - this.#rows;
    return answer;
  }

  /**
   * Adds a row to the outbox. `act` is the identity of the act, which can never leave two equal rows; they are counted by act, so that the
   * id of its row is known, whatever else the command did.
   */
  append(act: string, row: NewRow): RowId {
    const nth = this.#acts.get(act) ?? 0;
    const { at, box, secrecy } = this.#stamp;
    const hides = secrecy !== undefined && levelOf(this.get(keys.meta)) >= saltedFrom;
    const id = rowId(hides ? secrecy.namelessAct(act, row) : act, nth);
    assert(!this.writes.has(keys.row(id)), `row ${id} twice in one command`);
    const stamped = { ...row, id, at, box, ...(hides ? { salt: secrecy.salt() } : {}) } as Row;
    const place = this.#rowsBefore + this.#rows;
    this.put(keys.row(id), { ...stamped, index: this.#stamp.order * rowsPerCommand + place });
    this.#acts.set(act, nth + 1);
    this.#rows += 1;
    assert(place < rowsPerCommand, "a command leaves few rows");
    return id;
  }
}

/** Rows of one transaction are ordered by the command's place in it, then by their own. */
const rowsPerCommand = 1000;

/** Stamp of the executor on a command: the time, the box it came from, and its place in the batch. */
export interface Stamp {
  /** ms since 1970. */
  readonly at: number;
  readonly box: RowBox;
  readonly order: number;
  /** Error of the clock since it was set wrong, ms. Absent: not at all, as far as the box knows. */
  readonly skew?: number;
  /** Browser that was shown for the command, by the hash of its session. */
  readonly session?: string;
  /** Decided at a box that is cut off: the number of the entry of its journal that will tell of it. */
  readonly journal?: number;
  /** Calculated for what a box shows of its own journal, and never stored. */
  readonly preview?: true;
  /** Repeated: the first one may still arrive, however late. */
  readonly again?: boolean;
  /** Absent: rows have no salt, and their acts' own ids. */
  readonly secrecy?: Secrecy;
}

/** Keeps personal words out of the hashes of rows, and out of ids. */
export interface Secrecy {
  readonly salt: () => string;
  readonly namelessAct: (act: string, row: object) => string;
  /** Replaces a title in an id: the same on every box, and not to be guessed elsewhere. Absent: the id holds the title itself. */
  readonly mark?: (title: string) => string;
}

type RowBox = Row["box"];
