// Encrypts and durably writes small documents in a worker thread, with one message for each document.
// Node's own thread pool would wake a thread for each call (open, write, sync, close). For a one-page job,
// those calls and the encryption would take half of the main thread's time. The worker thread exits after
// some idle minutes.
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { assert } from "#domain/bug.ts";
import { sumBy } from "#domain/sum.ts";
import type { Clock } from "#runtime/clock.ts";
import { Fault } from "#runtime/faults.ts";
import type { SpoolKeys } from "./format.ts";
import type { FileResult, NewFile, StoredFile, WriterThreadData } from "./small-file-writer-thread.ts";

interface PendingDocument {
  readonly header: Omit<NewFile, "at" | "length" | "isAlone">;
  readonly chunks: readonly Uint8Array[];
  readonly length: number;
  readonly resolve: (written: StoredFile) => void;
  readonly reject: (error: Error) => void;
}

/** A document that the thread is working on, and its offset in the shared memory. */
interface SentDocument {
  readonly document: PendingDocument;
  readonly at: number;
}

/** Size of the memory that both threads share: room for about thirty one-page documents. */
export const sharedBufferBytes = 1024 * 1024;
/**
 * The thread exits after one to two times this long without a document, so that an idle box saves its memory.
 */
export const writerIdleMs = 120_000;

/** Hands small documents to the worker thread, and queues those for which the shared memory has no room. */
export class SmallFileWriter {
  readonly #directory: string;
  readonly #keys: SpoolKeys;
  readonly #clock: Clock;
  #thread: Thread | undefined;
  readonly #waiting: PendingDocument[] = [];
  /** The thread reports on these in the same order. */
  readonly #sent: SentDocument[] = [];
  #used = false;
  #closed = false;
  /**
   * Resolves when the previous worker thread has exited. Only one thread at a time may use the write-ahead
   * log.
   */
  #ending: Promise<unknown> | undefined;

  /** The thread, which takes about 20 MB, is started by the first document and exits when idle. */
  constructor(directory: string, keys: SpoolKeys, clock: Clock) {
    this.#directory = directory;
    this.#keys = keys;
    this.#clock = clock;
  }

  /**
   * Writes a new file for a document of at most `sharedBufferBytes`, and resolves once it is durable. Fails
   * if the file exists. A failure may leave a file behind.
   */
  write(header: PendingDocument["header"], chunks: readonly Uint8Array[]): Promise<StoredFile> {
    const length = sumBy(chunks, (chunk) => chunk.length);
    assert(length <= sharedBufferBytes, "only small documents are handed over");
    return new Promise((resolve, reject) => {
      this.#waiting.push({ header, chunks, length, resolve, reject });
      this.#sendWaiting();
    });
  }

  /** Whether the worker thread is running. */
  get awake(): boolean {
    return this.#thread !== undefined;
  }

  /** Stops the thread. No write may be pending. */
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
      // rejects if the thread crashes, which also ends it
      this.#ending = once(thread.worker, "exit").catch(() => {});
      thread.worker.postMessage("stop");
    }
    await this.#ending;
    this.#ending = undefined;
    if (!this.#closed) this.#sendWaiting();
  }

  /** Sends the waiting documents to the worker thread, for as long as the shared memory has room. */
  #sendWaiting(): void {
    for (let document = this.#waiting[0]; document && !this.#ending; document = this.#waiting[0]) {
      const at = this.#findRoom(document.length);
      if (at === undefined) return;
      this.#waiting.shift();
      this.#used = true;
      try {
        const { worker, shared } = this.#start();
        worker.ref();
        let end = at;
        // `set` would copy into shared memory byte by byte, and take ten times as long as `fill`.
        for (const chunk of document.chunks)
          if (chunk.length > 0) shared.fill(chunk, end, (end += chunk.length));
        const isAlone = this.#sent.length === 0;
        worker.postMessage({ ...document.header, at, length: document.length, isAlone } satisfies NewFile);
        this.#sent.push({ document, at });
      } catch (error) {
        document.reject(writerFault(error)); // no thread could be started
      }
    }
  }

  /** Returns the offset in the shared memory at which `length` bytes are free, after the last document. */
  #findRoom(length: number): number | undefined {
    const [oldest, newest] = [this.#sent[0], this.#sent.at(-1)];
    if (!oldest || !newest) return 0;
    const end = newest.at + newest.document.length;
    if (newest.at < oldest.at) return end + length <= oldest.at ? end : undefined;
    if (end + length <= sharedBufferBytes) return end;
    return length <= oldest.at ? 0 : undefined;
  }

  #start(): Thread {
    if (this.#thread) return this.#thread;
    const { wrap } = this.#keys;
    const shared = Buffer.from(new SharedArrayBuffer(sharedBufferBytes));
    const workerData: WriterThreadData = { wrap, shared, directory: this.#directory };
    const worker = new Worker(new URL("./small-file-writer-thread.ts", import.meta.url), {
      resourceLimits,
      workerData,
    });
    worker.on("message", (written: readonly FileResult[]) => this.#onResults(worker, written));
    worker.on("error", (error) => this.#onThreadLost(worker, error));
    worker.on("exit", () => this.#onThreadLost(worker));
    // The thread must not keep the process alive.
    worker.unref();
    this.#thread = { worker, shared, stopTimer: () => {} };
    this.#scheduleIdleCheck(this.#thread);
    return this.#thread;
  }

  #scheduleIdleCheck(thread: Thread): void {
    this.#used = false;
    thread.stopTimer = this.#clock.after(writerIdleMs, () => {
      if (this.#used || this.#sent.length > 0) this.#scheduleIdleCheck(thread);
      else void this.#end();
    });
  }

  #onResults(worker: Worker, written: readonly FileResult[]): void {
    for (const result of written) {
      const document = this.#sent.shift()?.document;
      if ("hash" in result) document?.resolve(result);
      else document?.reject(Object.assign(new Error(result.message), { code: result.code }));
    }
    if (this.#sent.length === 0) worker.unref();
    this.#sendWaiting();
  }

  /**
   * Handles a crash of the thread. What it had written is unknown, so all its documents fail; the next
   * document starts a new thread.
   */
  #onThreadLost(worker: Worker, cause?: unknown): void {
    if (this.#thread?.worker !== worker) return;
    this.#thread.stopTimer();
    this.#thread = undefined;
    for (const { document } of this.#sent.splice(0)) document.reject(writerFault(cause));
    if (!this.#closed) this.#sendWaiting();
  }
}

const writerFault = (cause: unknown): Fault =>
  new Fault("data-damaged", "the spool's writer ended", { retry: "later", cause });

interface Thread {
  readonly worker: Worker;
  /** Carries the documents to the thread, which avoids garbage collection. It is used as a ring. */
  readonly shared: Buffer;
  stopTimer: () => void;
}

/** A small heap is enough, because the documents are in buffers outside it. */
const resourceLimits = { maxOldGenerationSizeMb: 32, maxYoungGenerationSizeMb: 4 };
