// Seals and writes small documents, durably, in a worker thread: one hand-over and one sync for all that came since the last. Node's own
// pool wakes a thread for each call (open, write, sync, close); that and the sealing took half of the time in which the box's thread takes
// a one-page job. The thread ends after some minutes without a document.
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { assert } from "../../domain/bug.ts";
import type { Clock } from "../../runtime/clock.ts";
import { Fault } from "../../runtime/faults.ts";
import type { SpoolKeys } from "./format.ts";
import type { StoredFile, NewFile, Tools, FileResult } from "./small-file-writer-thread.ts";

interface Page {
  readonly cover: Omit<NewFile, "at" | "length">;
  readonly chunks: readonly Uint8Array[];
  readonly length: number;
  readonly resolve: (written: StoredFile) => void;
  readonly reject: (error: Error) => void;
}

/** Size of one hand-over: two of the largest small documents, or some fifteen of the usual ones. */
export const bufferBytes = 512 * 1024;
/** A box at rest does without the thread's memory. It ends after once or twice this time without a document. */
export const restMs = 120_000;

/** Queues small documents, and hands them to the worker thread in batches. */
export class SmallFileWriter {
  readonly #directory: string;
  readonly #keys: SpoolKeys;
  readonly #clock: Clock;
  #thread: Thread | undefined;
  #waiting: Page[] = [];
  /** Documents that the thread has now. */
  #handed: readonly Page[] = [];
  /** Number of documents in the last hand-over: their clients send the next ones. */
  #latest = 0;
  #used = false;
  #closed = false;
  /** Its log is one thread's at a time. */
  #ending: Promise<unknown> | undefined;

  /** The thread, some 20 MB of memory, begins with a document, and ends when none comes any more. */
  constructor(directory: string, keys: SpoolKeys, clock: Clock) {
    this.#directory = directory;
    this.#keys = keys;
    this.#clock = clock;
  }

  /** Makes a new file of at most `bufferBytes`; resolves once it is durable. A file of that name is an error. What fails may leave a file. */
  write(cover: Page["cover"], chunks: readonly Uint8Array[]): Promise<StoredFile> {
    const length = chunks.reduce((sum, chunk) => sum + chunk.length, 0);
    assert(length <= bufferBytes, "only small documents are handed over");
    return new Promise((resolve, reject) => {
      this.#waiting.push({ cover, chunks, length, resolve, reject });
      this.#handOver();
    });
  }

  /** Its thread lives. */
  get awake(): boolean {
    return this.#thread !== undefined;
  }

  /** Nothing may be waiting. */
  async close(): Promise<void> {
    this.#closed = true;
    await this.#end();
  }

  async #end(): Promise<void> {
    const thread = this.#thread;
    if (thread) {
      this.#thread = undefined;
      thread.stopTimer();
      thread.worker.ref();
      this.#ending = once(thread.worker, "exit").catch(() => {}); // it had an error of its own
      thread.worker.postMessage([]);
    }
    await this.#ending;
    this.#ending = undefined;
    if (!this.#closed) this.#handOver();
  }

  /**
   * Hands over as many documents as fit, once the thread is done with those before; but only half of the senders' at a time, so that the
   * others are read and answered while it writes. All at once, the two threads would wait for each other in turn.
   */
  #handOver(): void {
    if (this.#ending || this.#handed.length > 0 || this.#waiting.length === 0) return;
    const half = Math.ceil((this.#waiting.length + this.#latest) / 2);
    let bytes = 0;
    const more = this.#waiting.findIndex(({ length }, i) => i === half || (bytes += length) > bufferBytes);
    this.#handed = this.#waiting.splice(0, more === -1 ? this.#waiting.length : more);
    this.#latest = this.#handed.length;
    this.#used = true;
    try {
      const { worker, shared } = this.#start();
      worker.ref();
      let at = 0;
      const files = this.#handed.map(({ cover, chunks, length }): NewFile => {
        const file = { ...cover, at, length };
        for (const chunk of chunks) {
          shared.set(chunk, at);
          at += chunk.length;
        }
        return file;
      });
      worker.postMessage(files);
    } catch (error) {
      this.#giveUp(error); // no thread could be started
      this.#handOver();
    }
  }

  #start(): Thread {
    if (this.#thread) return this.#thread;
    const { wrap } = this.#keys;
    const shared = new Uint8Array(new SharedArrayBuffer(bufferBytes));
    const workerData: Tools = { wrap, shared, directory: this.#directory };
    const worker = new Worker(new URL("./small-file-writer-thread.ts", import.meta.url), {
      resourceLimits,
      workerData,
    });
    worker.on("message", (written: readonly FileResult[]) => this.#told(worker, written));
    worker.on("error", (error) => this.#lost(worker, error));
    worker.on("exit", () => this.#lost(worker));
    // An open spool is no reason to go on living.
    worker.unref();
    this.#thread = { worker, shared, stopTimer: () => {} };
    this.#awaitRest(this.#thread);
    return this.#thread;
  }

  #awaitRest(thread: Thread): void {
    this.#used = false;
    thread.stopTimer = this.#clock.after(restMs, () => {
      if (this.#used || this.#handed.length > 0) this.#awaitRest(thread);
      else void this.#end();
    });
  }

  #told(worker: Worker, written: readonly FileResult[]): void {
    for (const [i, { resolve, reject }] of this.#takeBack().entries()) {
      const one = written[i];
      if (one && "hash" in one) resolve(one);
      else reject(Object.assign(new Error(one?.message), { code: one?.code }));
    }
    worker.unref();
    this.#handOver();
  }

  /**
   * Ends after a crash of the thread, which leaves unknown what it had written: its clients hear of a failure, and the next document starts
   * a new thread.
   */
  #lost(worker: Worker, cause?: unknown): void {
    if (this.#thread?.worker !== worker) return;
    this.#thread.stopTimer();
    this.#thread = undefined;
    this.#giveUp(cause);
    if (!this.#closed) this.#handOver();
  }

  #takeBack(): readonly Page[] {
    const pages = this.#handed;
    this.#handed = [];
    return pages;
  }

  #giveUp(cause: unknown): void {
    for (const { reject } of this.#takeBack())
      reject(new Fault("data-damaged", "the spool's writer ended", { retry: "later", cause }));
  }
}

interface Thread {
  readonly worker: Worker;
  /** Shared memory for hand-overs, which costs no garbage collection. */
  readonly shared: Uint8Array;
  stopTimer: () => void;
}

/** Small heap: documents on their way through are outside of it. */
const resourceLimits = { maxOldGenerationSizeMb: 32, maxYoungGenerationSizeMb: 4 };
