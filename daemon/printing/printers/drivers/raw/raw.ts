// The driver for socket: printers, which take a document wrapped in PJL over a raw TCP connection (usually
// port 9100). A printer that answers PJL reports what it printed. With any other printer, the user is charged
// for the pages that were sent, and the charge counts as unverified.
import { canceledByUserReason, type Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Clock } from "#runtime/clock.ts";
import { createUnreachableFault, isFault, printerFault } from "#runtime/faults.ts";
import type { JobWatcher, PrinterDevice, PrintOrder, Progress } from "../driver-interface.ts";
import { missingFeatures } from "../ipp/ipp-job-attributes.ts";
import { jobTokenOf } from "../ipp/ipp-messages.ts";
import type { PjlAbilities } from "../pjl/pjl-capabilities.ts";
import { buildPjlEvidence } from "../pjl/pjl-evidence.ts";
import { buildDocumentFrame, type DocumentFrame } from "../pjl/pjl-frame.ts";
import { applyUriCapabilities, takesRaw } from "../uri-capabilities.ts";
import { printBytes } from "./raw-bytes.ts";
import { openSocket, type PrinterAddress, type RawConnection } from "./raw-connection.ts";
import { RawJob } from "./raw-job.ts";
import { allInfoCategories, type PjlResponse, pjlResponseTimeoutMs, RawPrinterPort } from "./raw-port.ts";
import { buildCounterHandle, recallRawJob } from "./raw-recall.ts";

/** Creates the device for a socket: address. `uriOptions` is the URI's query, which can declare capabilities. */
export function createRawPrinter(
  address: PrinterAddress,
  { clock, uriOptions }: { readonly clock: Clock; readonly uriOptions?: URLSearchParams },
): PrinterDevice {
  const port = new RawPrinterPort((signal) => openSocket(address, clock, signal), clock);
  port.assumed = {
    ...port.assumed,
    capabilities: applyUriCapabilities(port.assumed.capabilities, uriOptions),
  };
  port.isMute = takesRaw(uriOptions);
  return createRawDevice(port);
}

/** Creates the device for a raw printer port, over TCP or USB. */
export function createRawDevice(port: RawPrinterPort): PrinterDevice {
  return {
    async capabilities(signal) {
      // Most printers accept one connection at a time, so use the capabilities that the running job fetched.
      if (port.job) return (port.able ?? port.assumed).capabilities;
      const connection = await port.open(signal);
      try {
        if (port.isMute) return port.assumed.capabilities;
        return (
          await port.readAbilities(
            connection,
            port.sendQuery(connection, ...allInfoCategories),
            pjlResponseTimeoutMs,
            signal,
          )
        ).capabilities;
      } finally {
        connection.finish();
      }
    },
    status: (signal) => port.status(signal),
    record: (signal) => port.record(signal),
    print: (order, watcher) =>
      (order.original?.raw || (order.original && port.isMute) ? printBytes : print)(port, order, watcher),
    recall: (reference, handle, watcher) => recallRawJob(port, reference, handle, watcher),
  };
}

/** Timeout for the first response, long enough for the printer to wake up. */
const firstResponseTimeoutMs = 5_000;
/** How long to wait for a busy printer before telling the user that it is busy. */
const busyLimitMs = 120_000;

/**
 * Fetches the printer's current capabilities. If it has answered before but is silent now, it is busy with
 * another job, so this waits for it.
 */
async function awaitCapabilities(
  port: RawPrinterPort,
  connection: RawConnection,
  order: PrintOrder,
  watcher: JobWatcher,
): Promise<PjlAbilities & { readonly response: PjlResponse }> {
  // Do not wait for a printer that has never answered PJL if its assumed capabilities are enough for the job.
  // If the printer does answer this time, the job still receives the printer's messages.
  if (port.talks === false && missingFeatures(order, port.assumed.capabilities).length === 0)
    return { ...port.assumed, response: undefined };
  const echo = port.sendQuery(connection, ...allInfoCategories);
  const abilities = await port.readAbilities(connection, echo, firstResponseTimeoutMs, watcher.signal);
  if (abilities.response || !port.talks) return abilities;
  watcher.progress({ state: "waiting" });
  const later = await port.readAbilities(connection, echo, busyLimitMs, watcher.signal);
  if (later.response) return later;
  throw printerFault("another job has the printer", "later", "printer-busy");
}

async function print(port: RawPrinterPort, order: PrintOrder, watcher: JobWatcher): Promise<Evidence> {
  const connection = await port.open(watcher.signal);
  const progress = (update: Progress): void => {
    port.job = {
      state: update.state === "stopped" ? "stopped" : "processing",
      reasons: update.reasons ?? [],
    };
    watcher.progress(update);
  };
  const job = new RawJob(port, jobTokenOf(order.reference), progress, connection);
  port.job = { state: "processing", reasons: [] };
  try {
    const abilities = await awaitCapabilities(port, connection, order, { ...watcher, progress });
    if (abilities.response) order.checkDevice?.(abilities.capabilities);
    // The job was priced using the printer's earlier capabilities. If the printer has lost a feature since,
    // the print would differ from what was paid for.
    const lacks = missingFeatures(order, abilities.capabilities);
    if (lacks.length > 0)
      throw printerFault(`the printer cannot do ${lacks.join(", ")}`, "never", "printer-cannot");
    job.begin(abilities.response ?? []);
    const { before } = job.report;
    port.firstCount ??= before;
    await watcher.started(buildCounterHandle(before));
    if (watcher.signal.aborted)
      throw printerFault("given up before anything was sent", "later", "printer-busy");
    // If the printer has never answered PJL, it may not support PJL. So add no PJL to a file that the
    // printer's own driver produced (an original).
    const frame = buildDocumentFrame(order, job.token, order.original && !port.talks ? undefined : abilities);
    job.original = order.original;
    return await transfer(job, connection, frame, watcher.signal);
  } finally {
    port.job = undefined;
    job.close();
  }
}

/**
 * Sends the document while watching the job, because a printer out of paper stops accepting bytes. Throws
 * only if no byte was sent.
 */
async function transfer(
  job: RawJob,
  connection: RawConnection,
  frame: DocumentFrame,
  signal: AbortSignal,
): Promise<Evidence> {
  const broken = new AbortController();
  const stop = AbortSignal.any([signal, broken.signal]);
  const send = async (): Promise<void> => {
    await connection.send(frame.before);
    for await (const chunk of frame.document()) {
      if (stop.aborted) return;
      job.sent.any = true;
      await connection.send(chunk);
    }
    await connection.send(frame.after?.() ?? "");
    if (!stop.aborted) job.markAllSent();
  };
  send().catch((error: unknown) => broken.abort(error));
  const final = await job.watch(stop);
  if (final !== undefined) return buildPjlEvidence(job.report, final, job.sent.any);
  if (job.sent.any) {
    const finalState = await job.giveUp(signal.aborted);
    return buildPjlEvidence(job.report, finalState, true);
  }
  if (signal.aborted)
    return { source: "pjl", final: "canceled", sent: false, reasons: [canceledByUserReason] };
  throw isFault(broken.signal.reason)
    ? broken.signal.reason
    : createUnreachableFault("the connection broke", broken.signal.reason);
}
