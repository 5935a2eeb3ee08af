// Sends a document to a bare connection and nothing else: no PJL before it, no question after it. Label printers and tills would print those.
import { type Evidence, stoppedByPerson } from "../../../domain/evidence.ts";
import { isFault, unreachable } from "../../../runtime/faults.ts";
import type { JobWatcher, PrintOrder } from "./contract.ts";
import type { RawLine } from "./raw-line.ts";
import { handleOf } from "./raw-recall.ts";
import type { RawConnection } from "./raw-wire.ts";

const tickMs = 500;
/** Time after which a printer that takes no byte counts as stopped. */
const notTakingMs = 10_000;
/** Time for which the printer's end of the connection is awaited. Some never close it, and the next label must not wait for long. */
const closeMs = 5_000;
/** Time for which the network goes on delivering what it has taken. */
const lingerMs = 180_000;

/** Prints the document as it is. It is charged as sent: nothing counts its pages. */
export async function printBytes(line: RawLine, order: PrintOrder, following: JobWatcher): Promise<Evidence> {
  const wire = await line.open(following.signal);
  const sent = { any: false, all: false };
  let fault: unknown;
  line.job = { state: "processing", reasons: [] };
  try {
    await following.started(handleOf(undefined));
    const send = async (): Promise<void> => {
      for await (const chunk of order.document()) {
        following.signal.throwIfAborted();
        sent.any = true;
        await wire.send(chunk);
      }
      sent.all = true;
    };
    const over = new AbortController();
    send()
      .catch((error: unknown) => (fault = error))
      .finally(() => over.abort());
    await reportUntil(line, wire, following, AbortSignal.any([over.signal, following.signal]));
    if (sent.all) return await awaitClose(line, wire, following.signal);
    if (following.signal.aborted)
      return { source: "quote", final: "canceled", sent: sent.any, reasons: [stoppedByPerson] };
    if (sent.any) return { source: "quote", final: "aborted", sent: true };
    throw isFault(fault) ? fault : unreachable("the connection broke", fault);
  } finally {
    line.job = undefined;
    if (!sent.all) wire.drop();
  }
}

async function reportUntil(
  { clock }: RawLine,
  wire: RawConnection,
  { progress }: JobWatcher,
  end: AbortSignal,
): Promise<void> {
  while (!end.aborted) {
    const isStalled = clock.monotonic() - wire.takenAt > notTakingMs;
    progress(isStalled ? { state: "stopped", reasons: ["quoin-not-taking-data"] } : { state: "sending" });
    await clock.sleep(tickMs, end).catch(() => undefined);
  }
}

async function awaitClose({ clock }: RawLine, wire: RawConnection, signal: AbortSignal): Promise<Evidence> {
  wire.finish(lingerMs);
  const limit = AbortSignal.any([signal, clock.timeout(closeMs)]);
  while (wire.state === "open" && !limit.aborted) {
    wire.takeMessages();
    await wire.waitForMessage(tickMs, limit);
  }
  return { source: "quote", final: wire.state === "broken" ? "unknown" : "completed", sent: true };
}
