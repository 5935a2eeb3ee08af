// Runs large ledger queries in a worker thread, because a search through years of jobs takes seconds and
// would delay card releases. The thread uses about 20 MB and exits when idle.
import { Worker } from "node:worker_threads";
import type { FaultCode } from "#domain/fault-code.ts";
import type { Clock } from "#runtime/clock.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { Fault } from "#runtime/faults.ts";
import { type BooksFile, routineChecks } from "./ledger-database.ts";
import { unpackAnswer } from "./packed-answer.ts";
import type { LedgerQueries, ReadRequest, ReadResponse } from "./reading-thread.ts";

type QueryArguments<Name extends keyof LedgerQueries> = LedgerQueries[Name] extends (
  books: never,
  ...args: infer Rest
) => unknown
  ? Rest
  : never;
type QueryResult<Name extends keyof LedgerQueries> = ReturnType<LedgerQueries[Name]>;

/** The worker thread's queries as async functions. */
export type LedgerSearches = {
  readonly [Name in keyof LedgerQueries]: (...args: QueryArguments<Name>) => Promise<QueryResult<Name>>;
};

/**
 * Idle time after which the thread exits to free its 20 MB. Open web pages poll once a minute and so keep it
 * alive.
 */
const idleTimeoutMs = 120_000;
const resourceLimits = { maxOldGenerationSizeMb: 64, maxYoungGenerationSizeMb: 4 };

export class LedgerReader {
  readonly #file: string;
  readonly #clock: Clock;
  readonly #ledger: Pick<BooksFile, "isDoubted" | "onDamage"> | undefined;
  readonly #pending = new Map<
    number,
    { readonly resolve: (answer: unknown) => void; readonly reject: (error: Error) => void }
  >();
  #worker: Worker | undefined;
  #nextId = 1;
  #stopTimer: () => void = () => undefined;

  /** `ledger` is the main thread's connection, whose doubt and whose watch for damage the thread shares. */
  constructor(file: string, clock: Clock, ledger?: Pick<BooksFile, "isDoubted" | "onDamage">) {
    this.#ledger = ledger;
    this.#file = file;
    this.#clock = clock;
  }

  /**
   * Runs a query in the worker thread. Rejects with the ledger's Fault, or with the Fault overloaded if the
   * thread exits first.
   */
  query<Name extends keyof LedgerQueries>(
    name: Name,
    ...args: QueryArguments<Name>
  ): Promise<QueryResult<Name>> {
    this.#restartIdleTimer();
    return new Promise((resolve, reject) => {
      const id = this.#nextId++;
      this.#pending.set(id, { resolve: (answer) => resolve(answer as QueryResult<Name>), reject });
      const worker = (this.#worker ??= this.#start());
      worker.ref();
      const checks = this.#ledger?.isDoubted() ? Number.POSITIVE_INFINITY : this.#ledger ? routineChecks : 0;
      worker.postMessage({ id, name, given: args, checks } satisfies ReadRequest);
    });
  }

  #restartIdleTimer(): void {
    this.#stopTimer();
    this.#stopTimer = this.#clock.after(idleTimeoutMs, () =>
      this.#pending.size > 0 ? this.#restartIdleTimer() : void this.close(),
    );
  }

  /** Whether the worker thread is running. */
  get awake(): boolean {
    return this.#worker !== undefined;
  }

  async close(): Promise<void> {
    this.#stopTimer();
    const worker = this.#worker;
    // If no query is pending, forget the worker now, so that a new query starts another one. If queries are
    // pending, the worker's exit handler rejects them.
    if (this.#pending.size === 0) this.#worker = undefined;
    await worker?.terminate();
  }

  #start(): Worker {
    const worker = new Worker(new URL("./reading-thread.ts", import.meta.url), {
      workerData: this.#file,
      resourceLimits,
    });
    worker.on("message", (response: ReadResponse) => this.#handleResponse(worker, response));
    worker.on("error", (error: Error) => this.#handleWorkerExit(worker, error));
    worker.on("exit", () => this.#handleWorkerExit(worker));
    return worker;
  }

  #handleResponse(worker: Worker, response: ReadResponse): void {
    const request = this.#pending.get(response.id);
    this.#pending.delete(response.id);
    if (this.#pending.size === 0) worker.unref();
    if ("answer" in response) return request?.resolve(finishInTurns(unpackAnswer(response)));
    const { code, message, retry } = response.fault;
    if (code === "data-damaged" && retry === "never") this.#ledger?.onDamage?.(message);
    request?.reject(new Fault(code as FaultCode, message, { retry: retry as Fault["retry"] }));
  }

  #handleWorkerExit(worker: Worker, cause?: Error): void {
    if (this.#worker !== worker) return;
    this.#worker = undefined;
    for (const { reject } of this.#pending.values())
      reject(new Fault("overloaded", "the books were not read to the end", { retry: "now", cause }));
    this.#pending.clear();
  }
}
