// The driver for socket: printers: a document on a bare TCP connection, port 9100 by custom, between PJL commands. A printer that answers
// reports what came out; for one that does not, the document is charged as sent, unverified.
import { type Evidence, stoppedByPerson } from "../../../domain/evidence.ts";
import type { Clock } from "../../../runtime/clock.ts";
import { Fault, isFault, type PrinterTrouble, unreachable } from "../../../runtime/faults.ts";
import type { JobWatcher, PrinterDevice, PrintOrder, Progress } from "./contract.ts";
import { tokenOf } from "./ipp-messages.ts";
import type { PjlAbilities } from "./pjl-abilities.ts";
import { evidenceOf } from "./pjl-evidence.ts";
import { type DocumentFrame, frameOf } from "./pjl-frame.ts";
import { printBytes } from "./raw-bytes.ts";
import { RawJob } from "./raw-job.ts";
import { handleOf, recall } from "./raw-recall.ts";
import { answerMs, everything, RawLine, type PjlAnswers } from "./raw-line.ts";
import { type Address, openSocket, type RawConnection } from "./raw-wire.ts";
import { missingFeatures } from "./ticket.ts";
import { asSaid, takesRaw } from "./uri-capabilities.ts";

/** Creates the device for a socket: address. `said`: the capabilities in that address. */
export function createRawPrinter(
  address: Address,
  { clock, said }: { readonly clock: Clock; readonly said?: URLSearchParams },
): PrinterDevice {
  const line = new RawLine((signal) => openSocket(address, clock, signal), clock);
  line.believed = { ...line.believed, capabilities: asSaid(line.believed.capabilities, said) };
  line.isMute = takesRaw(said);
  return createPrinterAt(line);
}

/** Printer at a given line, of TCP or USB. */
export function createPrinterAt(line: RawLine): PrinterDevice {
  return {
    async capabilities(signal) {
      // Most take one connection at a time; the job asked when it began.
      if (line.job) return (line.able ?? line.believed).capabilities;
      const wire = await line.open(signal);
      try {
        if (line.isMute) return line.believed.capabilities;
        return (await line.readAbilities(wire, line.sendQuery(wire, ...everything), answerMs, signal)).capabilities;
      } finally {
        wire.finish();
      }
    },
    status: (signal) => line.status(signal),
    print: (order, following) =>
      (order.original?.raw || (order.original && line.isMute) ? printBytes : print)(line, order, following),
    recall: (reference, handle, following) => recall(line, reference, handle, following),
  };
}

const failed = (message: string, retry: Fault["retry"], trouble: PrinterTrouble): Fault =>
  new Fault("printer-failed", message, { retry, trouble });

/** Time limit for the first answer: the printer may have to wake. */
const firstAnswerMs = 5_000;
/** Time for which a user waits while the printer takes another job, before they hear that it is busy. */
const busyLimitMs = 120_000;

/** Capabilities of the printer now. One that has answered before is awaited: it has another job. */
async function attention(
  line: RawLine,
  wire: RawConnection,
  order: PrintOrder,
  following: JobWatcher,
): Promise<PjlAbilities & { readonly told: PjlAnswers }> {
  // One that never answered is not waited for where what is believed of it will do; if it talks by now, the job hears it.
  if (line.talks === false && missingFeatures(order, line.believed.capabilities).length === 0)
    return { ...line.believed, told: undefined };
  const echo = line.sendQuery(wire, ...everything);
  const able = await line.readAbilities(wire, echo, firstAnswerMs, following.signal);
  if (able.told || !line.talks) return able;
  following.progress({ state: "waiting" });
  const later = await line.readAbilities(wire, echo, busyLimitMs, following.signal);
  if (later.told) return later;
  throw failed("another job has the printer", "later", "printer-busy");
}

async function print(line: RawLine, order: PrintOrder, following: JobWatcher): Promise<Evidence> {
  const wire = await line.open(following.signal);
  const progress = (now: Progress): void => {
    line.job = { state: now.state === "stopped" ? "stopped" : "processing", reasons: now.reasons ?? [] };
    following.progress(now);
  };
  const job = new RawJob(line, tokenOf(order.reference), progress, wire);
  line.job = { state: "processing", reasons: [] };
  try {
    const able = await attention(line, wire, order, { ...following, progress });
    // The price depends on capabilities reported some time ago: a feature that is gone by now would come out otherwise than it is paid for.
    const lacks = missingFeatures(order, able.capabilities);
    if (lacks.length > 0)
      throw failed(`the printer cannot do ${lacks.join(", ")}`, "never", "printer-cannot");
    job.begin(able.told ?? []);
    const { before } = job.heard;
    line.firstCount ??= before;
    await following.started(handleOf(before));
    if (following.signal.aborted) throw failed("given up before anything was sent", "later", "printer-busy");
    // A printer that has never answered may not know PJL, and its driver knows best.
    const frame = frameOf(order, job.token, order.original && !line.talks ? undefined : able);
    job.original = order.original;
    return await transfer(job, wire, frame, following.signal);
  } finally {
    line.job = undefined;
    job.close();
  }
}

/** Sends the document and watches at the same time, for a printer out of paper stops taking bytes. Throws only when no byte was pulled. */
async function transfer(
  job: RawJob,
  wire: RawConnection,
  frame: DocumentFrame,
  signal: AbortSignal,
): Promise<Evidence> {
  const broken = new AbortController();
  const stop = AbortSignal.any([signal, broken.signal]);
  const send = async (): Promise<void> => {
    await wire.send(frame.before);
    for await (const chunk of frame.document()) {
      if (stop.aborted) return;
      job.sent.any = true;
      await wire.send(chunk);
    }
    await wire.send(frame.after?.() ?? "");
    if (!stop.aborted) job.markAllSent();
  };
  send().catch((error: unknown) => broken.abort(error));
  const final = await job.watch(stop);
  if (final !== undefined) return evidenceOf(job.heard, final, job.sent.any);
  if (job.sent.any) {
    const given = await job.giveUp(signal.aborted);
    return evidenceOf(job.heard, given, true);
  }
  if (signal.aborted) return { source: "pjl", final: "canceled", sent: false, reasons: [stoppedByPerson] };
  throw isFault(broken.signal.reason)
    ? broken.signal.reason
    : unreachable("the connection broke", broken.signal.reason);
}
