// Generates a file in a worker thread, so that the box stays responsive during the seconds that a large one
// takes.
import { on } from "node:events";
import { Readable } from "node:stream";
import { setEnvironmentData, Worker } from "node:worker_threads";
import { placeUsage } from "#words/place-usage.ts";
import { Fault } from "../faults.ts";
import { memoryQueue } from "../memory-queue.ts";
import { readBody } from "../network/whole-body.ts";
import type { ThreadMessage } from "./worker.ts";

export interface FileThreadOptions {
  /** Further input, in batches. The thread asks for one at a time. */
  readonly batches?: AsyncIterable<unknown> | undefined;
  /** Called with the progress, from 0 to 1. */
  readonly onProgress?: ((part: number) => void) | undefined;
}

const resourceLimits = { maxOldGenerationSizeMb: 256, maxYoungGenerationSizeMb: 4 };

/** Runs `script` in a thread, with `input` as its `workerData`, and returns the whole file. */
export async function makeFileInThread(
  script: URL,
  input: object,
  options: FileThreadOptions = {},
): Promise<Uint8Array> {
  return readBody(runThread(script, input, options));
}

/**
 * Streams the file while the thread makes it, so that a large file is never in memory as a whole. Resolves
 * once the thread has begun the file.
 */
export async function streamFileFromThread(
  script: URL,
  input: object,
  options: FileThreadOptions,
): Promise<Readable> {
  const pieces = runThread(script, input, options);
  const { value: first } = await pieces.next();
  const file = Readable.from(
    (async function* () {
      if (first) yield first;
      yield* pieces;
    })(),
    { objectMode: false },
  );
  // A reader that leaves before the second piece has never reached `pieces`, whose thread would stay for ever.
  return file.once("close", () => void pieces.return(undefined));
}

/** Yields the file's chunks. The worker produces the next chunk only after the last was consumed. */
async function* runThread(
  script: URL,
  input: object,
  { batches, onProgress }: FileThreadOptions,
): AsyncGenerator<Uint8Array, undefined> {
  const endTurn = await memoryQueue.takeForThread();
  setEnvironmentData("place-usage", placeUsage());
  const worker = new Worker(script, { workerData: input, resourceLimits }).once("exit", endTurn);
  const remaining = batches?.[Symbol.asyncIterator]();
  const messages = on(worker, "message", { close: ["exit"] }) as AsyncIterable<readonly [ThreadMessage]>;
  try {
    for await (const [message] of messages) {
      if (message === "end") return undefined;
      if (message === "next-batch") worker.postMessage((await remaining?.next())?.value);
      else if ("part" in message) onProgress?.(message.part);
      else {
        yield message.piece;
        worker.postMessage("more");
      }
    }
    throw new Error("the thread ended");
  } catch (cause) {
    throw new Fault("overloaded", "the file of a report was not made", { retry: "later", cause });
  } finally {
    await worker.terminate();
  }
}
