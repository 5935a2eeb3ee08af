// Sends a document over a raw connection without PJL commands or status queries, because label and receipt
// printers would print those as text.
import { canceledByUserReason, type Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import { createUnreachableFault, isFault } from "#runtime/faults.ts";
import type { JobWatcher, PrintOrder } from "../driver-interface.ts";
import type { RawConnection } from "./raw-connection.ts";
import type { RawPrinterPort } from "./raw-port.ts";
import { buildCounterHandle } from "./raw-recall.ts";

const tickMs = 500;
/** A printer that accepts no bytes for this long counts as stopped. */
const stallMs = 10_000;
/**
 * How long to wait for the printer to close the connection. Some never do, and the next label should not wait
 * long.
 */
const closeTimeoutMs = 5_000;
/** How long the socket stays open so that buffered bytes can still be delivered. */
const lingerMs = 180_000;

/** Prints the document unchanged. It is charged as sent, because nothing counts its pages. */
export async function printBytes(
  line: RawPrinterPort,
  order: PrintOrder,
  watcher: JobWatcher,
): Promise<Evidence> {
  const connection = await line.open(watcher.signal);
  const sent = { any: false, all: false };
  let fault: unknown;
  line.job = { state: "processing", reasons: [] };
  try {
    await watcher.started(buildCounterHandle(undefined));
    const send = async (): Promise<void> => {
      await connection.checkNotTurnedAway();
      for await (const chunk of order.document()) {
        watcher.signal.throwIfAborted();
        sent.any = true;
        await connection.send(chunk);
      }
      if (connection.state === "ended") await connection.checkNotTurnedAway();
      sent.all = true;
    };
    const finished = new AbortController();
    send()
      .catch((error: unknown) => (fault = error))
      .finally(() => finished.abort());
    await reportUntil(line, connection, watcher, AbortSignal.any([finished.signal, watcher.signal]));
    if (sent.all) return await awaitClose(line, connection, watcher.signal);
    if (watcher.signal.aborted)
      return { source: "quote", final: "canceled", sent: sent.any, reasons: [canceledByUserReason] };
    if (sent.any) return { source: "quote", final: "aborted", sent: true };
    throw isFault(fault) ? fault : createUnreachableFault("the connection broke", fault);
  } finally {
    line.job = undefined;
    if (!sent.all) connection.drop();
  }
}

async function reportUntil(
  { clock }: RawPrinterPort,
  connection: RawConnection,
  { progress }: JobWatcher,
  end: AbortSignal,
): Promise<void> {
  while (!end.aborted) {
    const isStalled = clock.monotonic() - connection.takenAt > stallMs;
    progress(isStalled ? { state: "stopped", reasons: ["quoin-not-taking-data"] } : { state: "sending" });
    await clock.sleep(tickMs, end).catch(() => undefined);
  }
}

async function awaitClose(
  line: RawPrinterPort,
  connection: RawConnection,
  signal: AbortSignal,
): Promise<Evidence> {
  connection.finish(lingerMs);
  const limit = AbortSignal.any([signal, line.clock.timeout(closeTimeoutMs)]);
  while (connection.state === "open" && !limit.aborted) {
    connection.takeMessages();
    await connection.waitForMessage(tickMs, limit);
  }
  const isLost = connection.state !== "open" && !line.hasEndedWell(connection);
  return { source: "quote", final: isLost ? "unknown" : "completed", sent: true };
}
