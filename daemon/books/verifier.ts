// Verifies the ledger against the accounts, regularly and on request, and remembers the result for administrators. One verification at a
// time: a request during one joins it.
import type { Clock } from "../runtime/clock.ts";
import { isFault } from "../runtime/faults.ts";
import { type ComparedAccounting, type VerifiableBooks, verifyBeside } from "./agreement.ts";
import type { Verification } from "./verify.ts";

/** Result and its time. */
export type Verdict = { readonly at: number } & Verification;

export interface Progress {
  readonly rows: number;
  readonly of: number;
}

export class Verifier {
  readonly #books: VerifiableBooks;
  readonly #accounting: ComparedAccounting;
  readonly #clock: Clock;
  #last: Verdict | undefined;
  #running: { readonly done: Promise<Verification>; rows: number; readonly of: number } | undefined;

  constructor(books: VerifiableBooks, accounting: ComparedAccounting, clock: Clock) {
    this.#books = books;
    this.#accounting = accounting;
    this.#clock = clock;
  }

  /** undefined: none has ended yet. */
  get last(): Verdict | undefined {
    return this.#last;
  }

  /** Progress of the current verification, in rows; undefined: none runs. */
  get running(): Progress | undefined {
    return this.#running && { rows: this.#running.rows, of: this.#running.of };
  }

  /** Lets others work in between. One at a time: who asks while one is under way hears what comes out of that. */
  run(): Promise<Verification> {
    this.#running ??= {
      rows: 0,
      of: this.#books.rows,
      done: this.#verify().finally(() => (this.#running = undefined)),
    };
    return this.#running.done;
  }

  /** Books that cannot be read are a verdict too. */
  async #verify(): Promise<Verification> {
    const breathe = (rows: number): Promise<void> => {
      if (this.#running) this.#running.rows = rows;
      return this.#clock.sleep(0);
    };
    // The first slice has somewhere to write how far it is.
    await Promise.resolve();
    const verdict = await verifyBeside(this.#books, this.#accounting, breathe).catch(
      (error: unknown): Verification => {
        if (isFault(error, "data-damaged")) return { ok: false, sentence: error.message };
        throw error;
      },
    );
    this.#last = { at: this.#clock.now(), ...verdict };
    return verdict;
  }
}
