// Verifies the ledger against the accounts, on a schedule and on request, and keeps the last result for
// administrators. Concurrent requests share one run.
import type { Clock } from "#runtime/clock.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import { isFault } from "#runtime/faults.ts";
import type { Verification } from "./ledger-verification.ts";
import {
  type ComparedAccounting,
  type VerifiableBooks,
  verifyLedgerAgainstAccounts,
} from "./reviews/balance-check.ts";

/** A verification result and when it was reached. */
export type Verdict = { readonly at: number } & Verification;

export interface Progress {
  readonly rows: number;
  readonly of: number;
}

export class Verifier {
  readonly #books: VerifiableBooks;
  readonly #accounting: ComparedAccounting;
  readonly #clock: Clock;
  readonly #isInStep: () => boolean;
  #last: Verdict | undefined;
  #reported: Verification | undefined;
  #running: { readonly done: Promise<Verification>; rows: number; readonly of: number } | undefined;

  constructor(books: VerifiableBooks, accounting: ComparedAccounting, clock: Clock, isInStep = () => true) {
    this.#books = books;
    this.#accounting = accounting;
    this.#clock = clock;
    this.#isInStep = isInStep;
  }

  /** The last result; undefined until a verification has finished. */
  get last(): Verdict | undefined {
    return this.#last;
  }

  get isDamaged(): boolean {
    return this.#last?.ok === false;
  }

  /** Records damage that was found in another way. It stands until the next start. */
  reportDamage(sentence: string): void {
    this.#reported ??= { ok: false, sentence };
    this.#last = { at: this.#clock.now(), ...this.#reported };
  }

  /** Progress of the current verification in rows, or undefined if none is running. */
  get running(): Progress | undefined {
    return this.#running && { rows: this.#running.rows, of: this.#running.of };
  }

  /** Verifies in slices so that other work can run. A call during a run returns that run's result. */
  run(): Promise<Verification> {
    this.#running ??= {
      rows: 0,
      of: this.#books.rows,
      done: this.#verify().finally(() => (this.#running = undefined)),
    };
    return this.#running.done;
  }

  /** Like `run`, but gives no verdict while the box is catching up with the others. */
  check(): Promise<Verification | undefined> {
    return this.run().catch((error: unknown) =>
      isFault(error, "store-unavailable") ? undefined : Promise.reject(error),
    );
  }

  /** An unreadable ledger is reported as a failed verification instead of an exception. */
  async #verify(): Promise<Verification> {
    const pause = (rows: number): Promise<void> => {
      if (this.#running) this.#running.rows = rows;
      return yieldToEventLoop();
    };
    // Let `run` assign `#running` first, so that the first slice can record its progress.
    await Promise.resolve();
    if (this.#reported) return this.#reported;
    const verify = () => verifyLedgerAgainstAccounts(this.#books, this.#accounting, pause, this.#isInStep);
    // One failed read must not stop payments until the next verification.
    const found = await verify()
      .catch((error: unknown) => (isFault(error, "data-damaged") ? verify() : Promise.reject(error)))
      .catch((error: unknown): Verification => {
        if (isFault(error, "data-damaged")) return { ok: false, sentence: error.message };
        throw error;
      });
    const verdict = this.#reported ?? found;
    this.#last = { at: this.#clock.now(), ...verdict };
    return verdict;
  }
}
