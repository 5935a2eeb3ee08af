// The driver for lpd: printers and print servers (RFC 1179). The protocol reports that a document arrived and nothing after. Where port
// 9100 of the same host speaks PJL, that gives capabilities and counts pages; elsewhere the document is charged as sent, unverified.
import { mostCopies } from "../../../domain/document.ts";
import { type Evidence, stoppedByPerson } from "../../../domain/evidence.ts";
import type { Capabilities } from "../../../domain/printing.ts";
import type { Clock } from "../../../runtime/clock.ts";
import { Fault, isFault } from "../../../runtime/faults.ts";
import type { JobWatcher, PrinterDevice, PrinterStatus, PrintOrder } from "./contract.ts";
import { tokenOf } from "./ipp-messages.ts";
import { LpdCall } from "./lpd-call.ts";
import {
  askQueue,
  controlFile,
  controlName,
  dataName,
  type LpdJob,
  readQueue,
  receiveControl,
  receiveData,
  receiveJob,
} from "./lpd-messages.ts";
import type { PjlAbilities } from "./pjl-abilities.ts";
import { evidenceOf } from "./pjl-evidence.ts";
import { type DocumentFrame, frameOf } from "./pjl-frame.ts";
import { RawJob } from "./raw-job.ts";
import { everything, RawLine, type PjlAnswers } from "./raw-line.ts";
import { handleOf, recall } from "./raw-recall.ts";
import { type Address, openSocket } from "./raw-wire.ts";
import { missingFeatures } from "./ticket.ts";
import { asSaid, takesRaw } from "./uri-capabilities.ts";

interface Server {
  readonly address: Address;
  readonly queue: string;
  readonly clock: Clock;
  /** Its PJL port, if it is a printer. */
  readonly line: RawLine;
  /** Capabilities where the printer reports none. */
  readonly believed: Capabilities;
}

export function createLpdPrinter(
  address: Address,
  queue: string,
  { clock, pjlPort = 9100, said }: { clock: Clock; pjlPort?: number; said?: URLSearchParams },
): PrinterDevice {
  const line = new RawLine((signal) => openSocket({ ...address, port: pjlPort }, clock, signal), clock);
  line.isMute = takesRaw(said);
  const server = { address, queue, clock, line, believed: asSaid(unheard, said) };
  return {
    async capabilities(signal) {
      const [heard] = await Promise.all([pjlOf(server, signal), queueState(server, signal)]);
      return heard?.capabilities ?? line.able?.capabilities ?? server.believed;
    },
    status: (signal) => queueState(server, signal),
    print: (order, following) => print(server, order, following),
    recall: (reference, handle, following) => recall(line, reference, handle, following),
  };
}

/** Nothing in the protocol asks for second sides, nor for grey. */
const unheard: Capabilities = {
  makeModel: "",
  formats: ["application/pdf"],
  color: true,
  duplex: false,
  copies: mostCopies,
  media: [],
  askedAt: 0,
};

/** Time limit for port 9100, which most print servers lack: the caller has 5 s in all. */
const pjlMs = 2_000;

/** undefined: nothing there speaks PJL. */
async function pjlOf(
  { line, clock }: Server,
  signal: AbortSignal,
): Promise<(PjlAbilities & { readonly told: PjlAnswers }) | undefined> {
  if (line.isMute) return undefined;
  try {
    const wire = await line.open(AbortSignal.any([signal, clock.timeout(pjlMs)]));
    const heard = await line
      .readAbilities(wire, line.sendQuery(wire, ...everything), pjlMs, signal)
      .finally(() => wire.finish());
    return heard.told && heard;
  } catch (error) {
    if (!isFault(error, "printer-failed")) throw error;
    line.talks ??= false;
    return undefined;
  }
}

async function queueState({ address, queue, clock }: Server, signal: AbortSignal): Promise<PrinterStatus> {
  const call = await LpdCall.open(address, clock, signal);
  try {
    await call.send(askQueue(queue));
    return { state: readQueue(await call.text()), reasons: [] };
  } finally {
    call.end();
  }
}

async function print(server: Server, order: PrintOrder, following: JobWatcher): Promise<Evidence> {
  const { line, address, clock } = server;
  const call = await LpdCall.open(address, clock, following.signal);
  const token = tokenOf(order.reference);
  const job = new RawJob(line, token, following.progress);
  try {
    // A server that has no such port is not waited for before each job, where it can do without.
    const alone = line.talks === false && missingFeatures(order, server.believed).length === 0;
    const pjl = alone || order.original?.raw ? undefined : await pjlOf(server, following.signal);
    const lacks = missingFeatures(order, pjl?.capabilities ?? server.believed);
    if (lacks.length > 0)
      throw new Fault("printer-failed", `the printer cannot do ${lacks.join(", ")}`, {
        retry: "never",
        trouble: "printer-cannot",
      });
    if (pjl?.told) job.begin(pjl.told);
    line.firstCount ??= job.heard.before;
    await call.send(receiveJob(server.queue));
    await call.expectAck();
    await following.started(handleOf(job.heard.before));
    const around = frameOf(order, token, pjl);
    job.original = order.original;
    const copies = pjl ? 1 : order.ticket.copies;
    const number = String(Number.parseInt(token.slice(1, 9), 16) % 1_000).padStart(3, "0");
    const fault = await transfer(call, job, order, { ...order, number, copies }, around, {
      ...following,
      clock,
    });
    if (fault !== undefined && !job.sent.any && !following.signal.aborted) throw fault;
    return await outcome(job, fault !== undefined, following.signal);
  } finally {
    call.end();
    job.close();
  }
}

const tickMs = 500;
const notTakingMs = 10_000;
/** Limit of bytes removed around a document: drivers and Ghostscript add some hundred. */
const mostLeftAway = 4_096;

/** The length of a document is announced, so the frame's end makes up for what was left away of it. Without a frame nothing can. */
const nothingAfter = (longer = 0): string => (longer === 0 ? "" : tooMuch());
const tooMuch = (): never => {
  throw new Fault("printer-failed", "the document holds commands for the printer", {
    retry: "never",
    trouble: "printer-cannot",
  });
};

/** Answers what went wrong. A data file that is shorter than announced is thrown away by the server. */
async function transfer(
  call: LpdCall,
  job: RawJob,
  { bytes }: PrintOrder,
  lpd: LpdJob,
  { before, document, after = nothingAfter }: DocumentFrame,
  { clock, progress }: Pick<JobWatcher, "progress"> & { readonly clock: Clock },
): Promise<unknown> {
  const send = async (): Promise<void> => {
    const control = controlFile(lpd);
    await call.send(receiveControl(control.length, controlName(lpd.number)));
    await call.expectAck();
    await call.send(`${control}\0`);
    await call.expectAck();
    await call.send(receiveData(before.length + bytes + after().length, dataName(lpd.number)));
    await call.expectAck();
    await call.send(before);
    let left = bytes;
    for await (const chunk of document()) {
      job.sent.any = true;
      left -= chunk.length;
      await call.send(chunk);
    }
    await call.send(`${left > mostLeftAway ? tooMuch() : after(left)}\0`);
    await call.expectAck();
  };
  const over = new AbortController();
  let fault: unknown;
  void send()
    .catch((error: unknown) => (fault = error ?? new Error("nothing was said")))
    .finally(() => over.abort());
  while (!over.signal.aborted) {
    const stands = clock.monotonic() - call.takenAt > notTakingMs;
    progress(stands ? { state: "stopped", reasons: ["quoin-not-taking-data"] } : { state: "sending" });
    await clock.sleep(tickMs, over.signal).catch(() => undefined);
  }
  return fault;
}

/** Finds a job's evidence: by the printer's page counter where it has one, else by the server's word that everything arrived. */
async function outcome(job: RawJob, broken: boolean, signal: AbortSignal): Promise<Evidence> {
  const stopped = signal.aborted ? "canceled" : "aborted";
  const reasons = signal.aborted ? { reasons: [stoppedByPerson] } : {};
  if (!job.sent.any) return { source: "quote", final: stopped, sent: false, ...reasons };
  if (job.heard.before !== undefined) {
    job.cut = broken;
    const final = await job.follow(signal);
    if (final !== undefined)
      return evidenceOf(job.heard, broken && final !== "unknown" ? stopped : final, true);
  }
  return { source: "quote", final: broken ? stopped : "completed", sent: true, ...(broken ? reasons : {}) };
}
