// Copies rows from the store's outbox into the ledger, then lets the store forget them: never before they are on the disk here.
import type { Row } from "../domain/ledger.ts";
import type { Clock } from "../runtime/clock.ts";
import { isFault } from "../runtime/faults.ts";
import type { Log } from "../runtime/log.ts";
import type { BooksFile } from "./books.ts";
import { errorMessage } from "../domain/error-message.ts";

/** A row in the outbox. Rows of one revision go into one batch, never apart. */
interface WaitingRow {
  readonly row: Row;
  readonly revision: number;
}

/** The part of Accounting a keeper needs. */
export interface Outbox {
  readonly rowsWaiting: number;
  outbox(atOnce: number, breathe: () => Promise<void>): AsyncIterable<readonly WaitingRow[]>;
  trimRows(rows: readonly WaitingRow[]): Promise<void>;
  follow(tell: (fact: { readonly kind: string }) => void): () => void;
}

export interface KeeperOptions {
  readonly books: BooksFile;
  readonly outbox: Outbox;
  /** Current incarnation of the store: revisions of another one mean nothing here. */
  readonly incarnation: string;
  readonly clock: Clock;
  readonly log: Log;
}

/** Rows in one SQLite transaction: about 20 ms of the box's thread, and one flush. */
const rowsAtOnce = 1_000;
/** Rows are safe in the outbox: gathering them saves a flush for each, and the waiting thread. A statement is not read this fast. */
const gatherMs = 50;
/**
 * Gathering time: up to half a second under load, since each time costs a flush and a look through the outbox, however few rows it takes.
 * Rows are already durable in the outbox.
 */
const gatherTimes = 4;
const mostGatherMs = 500;
/** Pause after a fault, such as a full disk: the rows wait safely in the outbox. */
const retryAfterMs = 5_000;

export class Keeper {
  readonly #options: KeeperOptions;
  readonly #unfollow: () => void;
  readonly #followers = new Set<(revision: number) => void>();
  #running: Promise<void> | undefined;
  #again = false;
  /** Looks through the outbox, begun so far; and who waits for one that begins later than now. */
  #begun = 0;
  #reading: { readonly look: number; readonly resolve: () => void }[] = [];
  #closed = false;
  #problem: string | undefined;
  #cancelTimer: (() => void) | undefined;
  /** Duration of the last time. */
  #tookMs = 0;

  /** Begins at once with what an earlier life left. */
  constructor(options: KeeperOptions) {
    this.#options = options;
    this.#unfollow = options.outbox.follow((fact) => {
      if (fact.kind === "rows")
        this.#wakeAfter(Math.min(mostGatherMs, Math.max(gatherMs, gatherTimes * this.#tookMs)));
    });
    this.wake();
  }

  /** Rows that are not in the ledger yet. */
  get behind(): number {
    return this.#options.outbox.rowsWaiting;
  }

  /** Reason why the last write failed; undefined: it did not. */
  get problem(): string | undefined {
    return this.#problem;
  }

  /** Calls when the ledger has the rows up to a revision. The answer stops the calls. */
  follow(tell: (revision: number) => void): () => void {
    this.#followers.add(tell);
    return () => this.#followers.delete(tell);
  }

  wake(): void {
    if (this.#closed) return;
    this.#again = true;
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    this.#running ??= this.#run();
  }

  /** Resolves when the ledger holds all that the outbox holds now, or a fault has put it off. */
  async settled(): Promise<void> {
    this.wake();
    while (this.#running) await this.#running;
  }

  /** Resolves when the ledger holds every row that was committed before this call, or a fault has put them off. */
  caughtUp(): Promise<void> {
    // After a fault the retry timer decides when to write again: otherwise every request would try, and log an error.
    if (this.#closed || this.behind === 0 || this.#problem !== undefined) return Promise.resolve();
    const { promise, resolve } = Promise.withResolvers<void>();
    // One under way may have looked past the newest rows.
    this.#reading.push({ look: this.#begun + 1, resolve });
    this.wake();
    return promise;
  }

  /** Finishes the step it is at. */
  async close(): Promise<void> {
    this.#closed = true;
    this.#unfollow();
    this.#cancelTimer?.();
    while (this.#running) await this.#running;
  }

  /** A timer that runs already, a retry's too, is soon enough. */
  #wakeAfter(ms: number): void {
    if (this.#closed || this.#cancelTimer !== undefined) return;
    this.#cancelTimer = this.#options.clock.after(ms, () => this.wake());
  }

  async #run(): Promise<void> {
    const { clock } = this.#options;
    const start = clock.monotonic();
    try {
      while (this.#again && !this.#closed) {
        this.#again = false;
        const look = ++this.#begun;
        await this.#drain();
        this.#answer(look);
      }
      this.#problem = undefined;
    } catch (error) {
      this.#problem = errorMessage(error);
      this.#options.log.error("the books could not be written", { error });
      if (!isFault(error) || error.retry !== "never") this.#wakeAfter(retryAfterMs);
    } finally {
      this.#tookMs = clock.monotonic() - start;
      this.#running = undefined;
      this.#answer(Number.POSITIVE_INFINITY);
    }
  }

  #answer(look: number): void {
    const due = this.#reading.filter((reading) => reading.look <= look);
    this.#reading = this.#reading.filter((reading) => reading.look > look);
    for (const { resolve } of due) resolve();
  }

  /** Everything that waits now, a transaction's worth at a time. */
  async #drain(): Promise<void> {
    const { books, outbox, incarnation, clock } = this.#options;
    for await (const rows of outbox.outbox(rowsAtOnce, () => clock.sleep(0))) {
      const last = rows.at(-1);
      if (last === undefined) continue;
      books.append(
        rows.map(({ row }) => row),
        { incarnation, revision: last.revision },
      );
      for (const tell of this.#followers) tell(last.revision);
      // From here on the rows are in the ledger; killed before the trim, they are read, found there and trimmed the next time.
      await outbox.trimRows(rows);
      if (this.#closed) return;
    }
  }
}
