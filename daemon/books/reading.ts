// Answers queries that read many rows in a worker thread: a search through years of jobs takes seconds, and would hold up a user with a
// card at a reader. The thread, some 20 MB, ends when it is idle.
import { Worker } from "node:worker_threads";
import type { Clock } from "../runtime/clock.ts";
import { Fault } from "../runtime/faults.ts";
import type { FaultCode } from "../domain/fault-code.ts";
import type { ReadAnswer, ReadRequest, Questions } from "./reading-thread.ts";

type QuestionInput<Name extends keyof Questions> = Questions[Name] extends (
  books: never,
  ...given: infer Rest
) => unknown
  ? Rest
  : never;
type Answer<Name extends keyof Questions> = ReturnType<Questions[Name]>;

/** Every question of the thread, answered as a promise. */
export type Searches = {
  readonly [Name in keyof Questions]: (...given: QuestionInput<Name>) => Promise<Answer<Name>>;
};

/** Idle time of the thread: open pages ask once a minute; without them the box saves its 20 MB. */
const restMs = 120_000;
const resourceLimits = { maxOldGenerationSizeMb: 64, maxYoungGenerationSizeMb: 4 };

export class Reading {
  readonly #file: string;
  readonly #clock: Clock;
  readonly #waiting = new Map<
    number,
    { readonly resolve: (answer: unknown) => void; readonly reject: (error: Error) => void }
  >();
  #worker: Worker | undefined;
  #next = 1;
  #stopTimer: () => void = () => undefined;

  constructor(file: string, clock: Clock) {
    this.#file = file;
    this.#clock = clock;
  }

  /** Asks the thread. Throws what the ledger throws, and Fault overloaded when the thread ends before it has answered. */
  query<Name extends keyof Questions>(name: Name, ...given: QuestionInput<Name>): Promise<Answer<Name>> {
    this.#awaitRest();
    return new Promise((resolve, reject) => {
      const id = this.#next++;
      this.#waiting.set(id, { resolve: (answer) => resolve(answer as Answer<Name>), reject });
      const worker = (this.#worker ??= this.#start());
      worker.ref();
      worker.postMessage({ id, name, given } satisfies ReadRequest);
    });
  }

  #awaitRest(): void {
    this.#stopTimer();
    this.#stopTimer = this.#clock.after(restMs, () =>
      this.#waiting.size > 0 ? this.#awaitRest() : void this.close(),
    );
  }

  /** Its thread lives. */
  get awake(): boolean {
    return this.#worker !== undefined;
  }

  async close(): Promise<void> {
    this.#stopTimer();
    const worker = this.#worker;
    // A query that comes while the thread ends starts another; one that waits for this one fails.
    if (this.#waiting.size === 0) this.#worker = undefined;
    await worker?.terminate();
  }

  #start(): Worker {
    const worker = new Worker(new URL("./reading-thread.ts", import.meta.url), {
      workerData: this.#file,
      resourceLimits,
    });
    worker.on("message", (answered: ReadAnswer) => this.#hear(worker, answered));
    worker.on("error", (error) => this.#lost(worker, error));
    worker.on("exit", () => this.#lost(worker));
    return worker;
  }

  #hear(worker: Worker, answered: ReadAnswer): void {
    const asked = this.#waiting.get(answered.id);
    this.#waiting.delete(answered.id);
    if (this.#waiting.size === 0) worker.unref();
    if ("answer" in answered) return asked?.resolve(answered.answer);
    const { code, message, retry } = answered.fault;
    asked?.reject(new Fault(code as FaultCode, message, { retry: retry as Fault["retry"] }));
  }

  #lost(worker: Worker, cause?: Error): void {
    if (this.#worker !== worker) return;
    this.#worker = undefined;
    for (const { reject } of this.#waiting.values())
      reject(new Fault("overloaded", "the books were not read to the end", { retry: "now", cause }));
    this.#waiting.clear();
  }
}
