// The worker-thread counterpart of `runner.ts`: asks the main thread for input, reports progress, and sends
// the file.
import { once } from "node:events";
import { getEnvironmentData, type MessagePort, parentPort } from "node:worker_threads";
import { setPlaceUsage } from "#words/place-usage.ts";

/** What the thread sends: its progress, a piece of the file, a request for more input, or its end. */
export type ThreadMessage = { readonly part: number } | { readonly piece: Uint8Array } | "next-batch" | "end";

setPlaceUsage(getEnvironmentData("place-usage") as object);

const port = parentPort as MessagePort;
const post = (message: ThreadMessage): void => port.postMessage(message);

/** Reports the progress, from 0 to 1. */
export const reportProgress = (part: number): void => post({ part });

/** Asks the main thread for the next batch of input. Returns undefined after the last one. */
export async function requestBatch<Batch>(): Promise<Batch | undefined> {
  post("next-batch");
  const [batch] = await once(port, "message");
  return batch;
}

/** Sends the file piece by piece, and waits until the main thread has taken each. */
export async function sendFile(pieces: Iterable<Uint8Array> | AsyncIterable<Uint8Array>): Promise<void> {
  for await (const piece of pieces) {
    if (piece.length === 0) continue;
    post({ piece });
    await once(port, "message");
  }
  post("end");
}
