// Replicates the ledger: every box keeps all rows, in the same order. Voters report their progress, and what all of them have leaves the
// outbox; others are not waited for. A box whose ledger lacks earlier rows takes them from a voter's before anything else.
import { type Peers, type Replica, type StateStore, StoreUnavailable } from "../../cluster/index.ts";
import type { BoxAccounting } from "../accounting.ts";
import type { Books, Outbox } from "../books/index.ts";
import type { CopyPosition } from "../books/books.ts";
import { defined } from "../domain/defined.ts";
import type { Row } from "../domain/ledger.ts";
import type { Clock } from "../runtime/clock.ts";
import { Fault } from "../runtime/faults.ts";
import type { Log } from "../runtime/log.ts";
import { keys } from "../state/keys.ts";

export interface LedgerReplicationParts {
  readonly node: string;
  readonly books: Books;
  readonly accounting: BoxAccounting;
  readonly replica: Replica;
  /** Store of a voter. */
  readonly store?: Pick<StateStore, "commit">;
  readonly peers: Pick<Peers, "call" | "serve">;
  readonly voters: () => readonly string[];
  readonly isExecutor: () => boolean;
  /** Time of a box's last answer, ms since 1970; undefined: none since the start. */
  readonly seenAt: (box: string) => number | undefined;
  readonly clock: Clock;
  readonly log: Log;
}

/** Interval for reporting progress: each report is a commit. */
export const tellEveryMs = 1_000;
/** A voter that says nothing for so long is not waited for, if two others have the rows: it takes them from one of those when it is back. */
const waitedForMs = 24 * 60 * 60_000;
const enoughKeepers = 2;
const rowsAtOnce = 1_000;
const trimAtOnce = 256;

interface Head extends CopyPosition {
  readonly rows: number;
  /** Hash of the last row of the ledger that asks. */
  readonly hash?: string;
}

/** Keeps this box's ledger in step with the others': reports its progress, lends rows, and borrows those that it lacks. */
export class LedgerReplication {
  readonly #parts: LedgerReplicationParts;
  #told = 0;
  #borrowing: Promise<void> | undefined;
  /** The rows belong to a life of the state that went on otherwise. */
  hasStrayed = false;

  constructor(parts: LedgerReplicationParts) {
    this.#parts = parts;
    parts.peers.serve("books", async ({ query }) => ({ body: this.#lend(Number(query.get("after") ?? 0)) }));
  }

  /** The life of the store whose rows these are. */
  get #incarnation(): string {
    return this.#parts.replica.position.incarnation;
  }

  /** Up to which revision these books hold every row. */
  #has(): number {
    const kept = this.#parts.books.file.readCopyPosition();
    return kept?.incarnation === this.#incarnation ? kept.revision : -1;
  }

  #trimmed(): number {
    return kept(this.#parts.replica.get(keys.trimmed)?.value, this.#incarnation);
  }

  /** Every row that left the outbox is here: only then may the past be asked (state/decide/repeat). */
  isComplete(): boolean {
    return this.#hasRead && this.#has() >= this.#trimmed();
  }

  /** Says whether everything was read: a new voter was shown a part only before. */
  get #hasRead(): boolean {
    return this.#parts.replica.scope === (this.#parts.store ? "all" : "shared");
  }

  outbox(): Outbox {
    const { accounting } = this.#parts;
    const behind = (): number => this.#waiting();
    const after = (): number => Math.max(0, this.#has());
    return {
      get rowsWaiting() {
        return behind();
      },
      outbox: (atOnce, breathe) => this.#outbox(atOnce, breathe, after),
      // Others may not have them yet.
      trimRows: async () => undefined,
      follow: (tell) => accounting.follow(tell),
    };
  }

  async *#outbox(atOnce: number, breathe: () => Promise<void>, after: () => number) {
    // Until it has read everything, which it is told of, it knows of no rows.
    if (!this.#hasRead) return;
    for (let whole = false; !whole; ) {
      await this.complete();
      whole = true;
      for await (const rows of this.#parts.accounting.outbox(atOnce, breathe, after())) {
        // Some may have left the outbox while this box was not yet waited for: then what was gathered may be less than there was.
        whole = this.isComplete();
        if (!whole) break;
        yield rows;
      }
    }
    // Nothing waits up to here: said, so that others need not wait for this box.
    const { revision } = this.#parts.replica;
    if (this.#has() < revision && this.isComplete() && this.#waiting() === 0)
      this.#parts.books.file.append([], { incarnation: this.#incarnation, revision });
  }

  #waiting(): number {
    const has = this.#has();
    let waiting = 0;
    for (const { revision } of this.#parts.replica.scan("/k/row/")) if (revision > has) waiting++;
    return waiting;
  }

  /** Throws Fault store-unavailable where no other box has what is missing here. */
  async complete(): Promise<void> {
    if (!this.#hasRead)
      throw new Fault("store-unavailable", "this box has not read everything yet", { retry: "later" });
    while (!this.isComplete()) {
      this.#borrowing ??= this.#borrow().finally(() => (this.#borrowing = undefined));
      await this.#borrowing;
    }
  }

  /** Says how far these books are, where that is news; and, beside the leader, lets go what all have. */
  async tell(): Promise<void> {
    const { store, node, isExecutor } = this.#parts;
    await this.complete();
    if (!store) return;
    const revision = this.#has();
    if (revision > this.#told && this.#hasRowsUpTo(revision)) {
      const value = JSON.stringify({ incarnation: this.#incarnation, revision });
      await store.commit({ compares: [], writes: [{ key: keys.ack(node), value }] });
      this.#told = revision;
    }
    if (isExecutor()) await this.#trim(store);
  }

  /** Without rows that wait to be let go there is nothing to say. */
  #hasRowsUpTo(has: number): boolean {
    for (const { revision } of this.#parts.replica.scan("/k/row/")) if (revision <= has) return true;
    return false;
  }

  async #trim(store: Pick<StateStore, "commit">): Promise<void> {
    const { replica } = this.#parts;
    const upTo = this.allHave();
    const rows = [...replica.scan("/k/row/")]
      .filter(({ revision }) => revision <= upTo)
      .sort((a, b) => a.revision - b.revision);
    for (let i = 0; i < rows.length; i += trimAtOnce) {
      const batch = rows.slice(i, i + trimAtOnce);
      const trimmed = JSON.stringify({ incarnation: this.#incarnation, revision: batch.at(-1)?.revision });
      const compares = batch.map(({ key, revision }) => ({ key, revision }));
      const writes = [
        ...batch.map(({ key }) => ({ key, value: undefined })),
        { key: keys.trimmed, value: trimmed },
      ];
      await store.commit({ compares, writes });
    }
  }

  /** Revision that every awaited box has reached. */
  allHave(): number {
    const { replica, voters, node, seenAt, clock } = this.#parts;
    const acks = voters().map((box) => ({
      box,
      has: kept(replica.get(keys.ack(box))?.value, this.#incarnation),
      silent: box !== node && clock.now() - (seenAt(box) ?? Number.NEGATIVE_INFINITY) > waitedForMs,
    }));
    const waitedFor = acks.filter(({ silent }) => !silent);
    const counted = waitedFor.length >= enoughKeepers || waitedFor.length === acks.length ? waitedFor : acks;
    return Math.min(...counted.map(({ has }) => has));
  }

  /** The rows another's books have beyond ours. They are one history, or something is wrong with one of them. */
  async #borrow(): Promise<void> {
    const { books, peers, voters, node, clock, log } = this.#parts;
    let why: unknown;
    for (const voter of voters().filter((name) => name !== node)) {
      try {
        const reply = await peers.call(voter, "books", { query: { after: String(books.rows) } });
        const lines = linesOf(reply.body);
        const head = JSON.parse((await lines.next()).value ?? "{}") as Head;
        if (head.incarnation !== this.#incarnation || head.revision < this.#trimmed()) continue;
        if (books.rows > 0 && head.hash !== books.hashOf(books.rows)) {
          this.hasStrayed = books.file.readCopyPosition()?.incarnation !== this.#incarnation;
          throw new Fault(
            "data-damaged",
            `the books of ${voter} and of this box are not one history from row ${books.rows} on`,
            {
              retry: "never",
            },
          );
        }
        await this.#take(lines, head);
        log.info("rows were taken from another box's books", { box: voter, rows: books.rows });
        return;
      } catch (error) {
        if (!(error instanceof StoreUnavailable)) throw error;
        why = error;
      }
      await clock.sleep(0);
    }
    throw new Fault("store-unavailable", "no other box has the rows that are missing here", {
      retry: "later",
      cause: why,
    });
  }

  async #take(lines: AsyncGenerator<string>, head: Head): Promise<void> {
    const { books, clock } = this.#parts;
    let rows: Row[] = [];
    // Under no incarnation: half of them are nothing to go on from.
    const flush = async (upTo: CopyPosition): Promise<void> => {
      books.file.append(rows, upTo);
      rows = [];
      await clock.sleep(0);
    };
    for await (const line of lines) {
      rows.push(JSON.parse(line) as Row);
      if (rows.length >= rowsAtOnce) await flush({ incarnation: "", revision: 0 });
    }
    if (books.rows + rows.length !== head.rows)
      throw new StoreUnavailable(`${head.rows} rows were to come, and ${books.rows + rows.length} are here`);
    await flush({ incarnation: head.incarnation, revision: head.revision });
  }

  async *#lend(after: number): AsyncGenerator<string> {
    const { books, clock } = this.#parts;
    const position = books.file.readCopyPosition() ?? { incarnation: "", revision: 0 };
    const { rows } = books;
    const hash = books.hashOf(after);
    const head: Head = { ...position, rows, ...defined({ hash }) };
    yield `${JSON.stringify(head)}\n`;
    let given = after;
    for (const row of books.rowsAfter(after)) {
      if (given++ >= rows) return;
      yield `${JSON.stringify(row)}\n`;
      if (given % rowsAtOnce === 0) await clock.sleep(0);
    }
  }
}

function kept(value: string | undefined, incarnation: string): number {
  const said = value === undefined ? undefined : (JSON.parse(value) as CopyPosition);
  return said?.incarnation === incarnation ? said.revision : 0;
}

async function* linesOf(body: AsyncIterable<Buffer>): AsyncGenerator<string> {
  let rest = "";
  const decoder = new TextDecoder();
  for await (const chunk of body) {
    const lines = (rest + decoder.decode(chunk, { stream: true })).split("\n");
    rest = lines.pop() ?? "";
    yield* lines;
  }
}
