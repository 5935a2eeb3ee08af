// The driver for ipp: and ipps: printers. Creates the job before it sends a byte where the printer allows it, watches while it sends and
// after, and turns every way a printer can fail into evidence, or into a fault while nothing was sent. Each call has a connection of its
// own: a kept one that dies would leave open whether a request was carried out.
import { makeable } from "../../../domain/conversion.ts";
import type { Evidence } from "../../../domain/evidence.ts";
import type { ReservationId } from "../../../domain/ids.ts";
import type { Capabilities } from "../../../domain/printing.ts";
import { groupOf } from "../../../ipp-protocol/build.ts";
import { operations, statuses } from "../../../ipp-protocol/codes.ts";
import { type Message, tags } from "../../../ipp-protocol/message.ts";
import { isFault, type PrinterTrouble } from "../../../runtime/faults.ts";
import type { JobWatcher, PrinterDevice, PrintOrder } from "./contract.ts";
import { evidenceOf, isIncomplete, nothingSeen, type ReadingSummary, see } from "./ipp-evidence.ts";
import { readFormatSupport, withFormatSupport } from "./ipp-formats.ts";
import { failed, type IppDeps, Line, PrinterRefusal, RemoteJob } from "./ipp-line.ts";
import {
  type AnnouncedCapabilities,
  askFormat,
  askPrinter,
  createJob,
  leftAside,
  printJob,
  readAnnounced,
  readTheJob,
  sendDocument,
} from "./ipp-messages.ts";
import { cut, inPlainLetters } from "./printer-text.ts";
import { cancelJobAndConfirm, lateCounters, type WatchResult, watchJob } from "./ipp-watch.ts";
import { missingFeatures } from "./ticket.ts";

export function createIppPrinter(uri: string, deps: IppDeps): PrinterDevice {
  const line = new Line(uri, deps);
  return {
    async capabilities(signal) {
      const general = await announcedBy(line, signal);
      const formats = sentFormats.flatMap(
        (format) => general.formats.find((each) => each.toLowerCase() === format.toLowerCase()) ?? [],
      );
      return capabilitiesOf(await askAboutFormats(line, general, formats, signal));
    },
    status: (signal) => line.status(signal),
    print: async (order, following) => {
      const unlessBusy = patience(line, following);
      const general = await unlessBusy(() => readyToTake(line, following.signal));
      const announced = await askAboutFormats(
        line,
        general,
        dependsOnFormat(order) ? [order.format] : [],
        following.signal,
      );
      return proven(await print({ line, announced, following, unlessBusy }, order), announced);
    },
    async recall(reference, handle, following) {
      const evidence = await recall(line, reference, handle, following);
      if (!evidence.impressions && !evidence.sheets) return evidence;
      // The signal may have ended the job, not the question whose it was.
      return proven(evidence, await announcedBy(line, line.clock.timeout(recalledMs)));
    },
  };
}

/** Short limit: the printer answered a moment ago. */
const recalledMs = 30_000;

/**
 * A print server counts what it passes on, and nothing that comes out: a raw queue of CUPS says 1 for any document, also while its printer is off. That it
 * passed on nothing is believed.
 */
function proven(evidence: Evidence, { passesOn }: AnnouncedCapabilities): Evidence {
  if (!passesOn) return evidence;
  const { impressions, sheets, ...rest } = evidence;
  return { ...(impressions || sheets ? rest : evidence), source: "quote" };
}

function capabilitiesOf({
  operations: _,
  accepting: __,
  ...capabilities
}: AnnouncedCapabilities): Capabilities {
  return capabilities;
}

/**
 * Capabilities that the printer announces; one without any way to print (operations-supported is required, RFC 8011 §5.4.15) is no printer.
 */
async function announcedBy(line: Line, signal: AbortSignal): Promise<AnnouncedCapabilities> {
  const announced = readAnnounced(await line.send(askPrinter(line.requester("quoin")), signal), line.clock.now());
  if (!createsJobs(announced) && !announced.operations.includes(operations.printJob))
    throw failed("what answers there does not say that it prints", "never", "printer-cannot");
  return announced;
}

/** Formats that a printer may get from the box. */
const sentFormats: readonly string[] = [...makeable, "image/jpeg"];

const dependsOnFormat = ({ ticket }: PrintOrder): boolean =>
  ticket.copies > 1 || ticket.sides !== "one-sided" || ticket.numberUp > 1 || ticket.pageRanges !== undefined;

/** Narrows a printer's general answer by its answers about single formats. The general one stands where it refuses the question or is silent. */
async function askAboutFormats(
  line: Line,
  general: AnnouncedCapabilities,
  formats: readonly string[],
  signal: AbortSignal,
): Promise<AnnouncedCapabilities> {
  let announced = general;
  for (const format of formats) {
    try {
      const response = await line.send(askFormat(line.requester("quoin"), format), signal);
      announced = withFormatSupport(announced, format, readFormatSupport(groupOf(response, tags.printer)));
    } catch (error) {
      if (!isFault(error, "printer-failed")) throw error;
      if (!(error instanceof PrinterRefusal)) break;
    }
  }
  return announced;
}

/** Throws Fault printer-failed also while it takes no jobs. */
async function readyToTake(line: Line, signal: AbortSignal): Promise<AnnouncedCapabilities> {
  const announced = await announcedBy(line, signal);
  if (!announced.accepting) throw failed("the printer takes no jobs now", "later", "printer-not-accepting");
  return announced;
}

const createsJobs = (announced: AnnouncedCapabilities): boolean =>
  announced.operations.includes(operations.createJob) &&
  announced.operations.includes(operations.sendDocument);

/** Handle that finds the job after a restart: its id, empty where the printer told none, and the name under which it was requested. */
const handleOf = (id: number | undefined, user: string): string => `${id ?? ""}:${user}`;

function parseHandle(handle: string): { id?: number; user: string } {
  const [, id, user] = /^(\d{0,10}):(.*)$/s.exec(handle) ?? [];
  return { user: user ?? "quoin", ...(id ? { id: Number(id) } : {}) };
}

/** RFC 8011 §5.1.4. */
const ownerOf = (user: string): string => cut(user, 255) || "quoin";

/** Time for which a user waits while the printer takes another job, before they hear that it is busy. */
const busyLimitMs = 120_000;
const shortestBusyWaitMs = 250;
const longestBusyWaitMs = 5_000;

/** Does something again while the printer says that it is busy. Only for what throws before a byte of the document was taken. */
type UnlessBusy = <T>(act: () => Promise<T>) => Promise<T>;

const isBusy = (error: unknown): boolean =>
  isFault(error, "printer-failed") &&
  (error.trouble === "printer-busy" || error.trouble === "printer-not-accepting");

/** One for all steps of a job: the person waits no longer where each of them is refused for a while. */
function patience(line: Line, following: JobWatcher): UnlessBusy {
  const startedAt = line.clock.monotonic();
  return async (act) => {
    for (let waitMs = shortestBusyWaitMs; ; waitMs = Math.min(longestBusyWaitMs, waitMs * 2)) {
      try {
        return await act();
      } catch (error) {
        if (!isBusy(error) || line.clock.monotonic() - startedAt > busyLimitMs) throw error;
        following.progress({ state: "waiting" });
        await line.clock.sleep(waitMs, following.signal).catch(() => undefined);
        if (following.signal.aborted) throw error; // given up: its last word is why
      }
    }
  };
}

interface Printing {
  readonly line: Line;
  readonly announced: AnnouncedCapabilities;
  readonly following: JobWatcher;
  readonly unlessBusy: UnlessBusy;
}

async function print(printing: Printing, order: PrintOrder): Promise<Evidence> {
  // The price depends on capabilities announced some time ago: a feature that is gone by now would come out otherwise than it is paid for.
  const lacks = missingFeatures(order, printing.announced);
  if (lacks.length > 0) throw failed(`the printer cannot do ${lacks.join(", ")}`, "never", "printer-cannot");
  const named = { ...order, user: ownerOf(order.user), format: formatFor(order, printing.announced) };
  const plain = {
    ...named,
    user: ownerOf(inPlainLetters(named.user).trim()),
    title: inPlainLetters(order.title),
  };
  try {
    return await printAs(printing, named);
  } catch (error) {
    // Some printers refuse a whole job for a letter in a name, with one of these.
    const isForNames =
      error instanceof PrinterRefusal &&
      (error.status === statuses.badRequest || error.status === statuses.internalError);
    if (!isForNames || (plain.user === named.user && plain.title === named.title)) throw error;
    return printAs(printing, plain);
  }
}

/** A printer finds out itself what an original is where it does not list the format, or where PJL stands before a PDF. */
function formatFor({ original, format }: PrintOrder, { formats }: Capabilities): string {
  const sensed = "application/octet-stream";
  if (!original) return format;
  const isPdfInPjl = format === "application/pdf" && !original.raw;
  return !formats.includes(format) || (isPdfInPjl && formats.includes(sensed)) ? sensed : format;
}

async function printAs(
  { line, announced, following, unlessBusy }: Printing,
  order: PrintOrder,
): Promise<Evidence> {
  const { user } = order;
  const asker = line.requester(user);
  const job = new RemoteJob(line, user, order.reference);
  job.mayBeSetAside = announced.passesOn === true;
  try {
    if (!createsJobs(announced)) {
      await following.started(handleOf(undefined, user));
      return await unlessBusy(() => transfer(line, job, order, following, printJob(asker, order, announced)));
    }
    const created = await unlessBusy(() => line.send(createJob(asker, order, announced), following.signal));
    job.id = readTheJob(created).id;
    if (job.id === undefined)
      throw failed("the printer created a job and told no id", "later", "printer-garbled");
    const aside = leftAside(created);
    if (aside.length > 0)
      throw failed(`the printer would leave aside ${aside.join(", ")}`, "never", "printer-cannot");
    await following.started(handleOf(job.id, user));
    following.signal.throwIfAborted();
    return await transfer(line, job, order, following, sendDocument(asker, job.id, order));
  } catch (error) {
    await job.clear();
    throw following.signal.aborted && !isFault(error)
      ? failed("given up before anything was sent", "later", undefined, error)
      : error;
  }
}

/** Sends the document and watches at the same time, for a printer out of paper stops taking bytes. Throws only when no byte was pulled. */
async function transfer(
  line: Line,
  job: RemoteJob,
  order: PrintOrder,
  following: JobWatcher,
  message: Message,
): Promise<Evidence> {
  const { clock } = line;
  const dropped = new AbortController();
  const broken = new AbortController();
  const sent = { any: false, all: false };
  job.byteAt = clock.monotonic();
  job.unanswered = true;
  async function* document(): AsyncIterable<Uint8Array> {
    for await (const chunk of order.document()) {
      sent.any = true;
      yield chunk;
    }
    sent.all = true;
    job.byteAt = undefined;
  }
  let fault: unknown;
  const sending = line
    .send(message, dropped.signal, {
      document: document(),
      taken: () => (job.byteAt = clock.monotonic()),
      answerTimeoutMs: documentAnswerMs,
    })
    .then((answer) => {
      job.id ??= readTheJob(answer).id;
    })
    .catch((error: unknown) => {
      // All bytes are there and only the answer was lost: the job may well be printing, so it is watched, not canceled.
      if (sent.all && !(error instanceof PrinterRefusal)) return;
      fault = error;
      broken.abort(error);
    })
    .finally(() => {
      job.byteAt = undefined;
      job.unanswered = false;
    });

  const isLocked = (): boolean => order.original?.locked === true && sent.all && !job.unanswered;
  const watching = { clock, view: job, progress: following.progress, isLocked };
  const watched = await watchJob(watching, AbortSignal.any([following.signal, broken.signal]), nothingSeen);
  if (watched.final !== undefined)
    await Promise.race([sending, clock.sleep(lateAnswerMs, dropped.signal).catch(() => undefined)]);
  dropped.abort();
  await sending;
  if (!sent.any && fault !== undefined && !following.signal.aborted) throw fault;
  const ended =
    watched.final === undefined
      ? await cancelJobAndConfirm(watching, watched.seen)
      : { ...watched, final: watched.final };
  // The printer said no to the whole job and lists none: that is its answer, not its silence.
  const final =
    ended.final === "unknown" && fault instanceof PrinterRefusal && ended.seen.last === undefined
      ? "aborted"
      : ended.final;
  const seen =
    final === "unknown" ? ended.seen : await lateCounters(watching, ended.seen, order.expected.impressions);
  const evidence = evidenceOf(seen, final, sent.any, ended.keeps);
  return watched.isSetAside && final === "canceled"
    ? { ...evidence, final: "aborted", reasons: [refuses] }
    : evidence;
}

/** Among the reasons, beside the printer's own. */
const refuses: PrinterTrouble = "printer-refuses";

/**
 * Time limit for the answer to a document: ippeveprinter and others answer when the job is printed.
 * The job is watched during that time, so this limit delays no user.
 */
const documentAnswerMs = 10 * 60_000;
/** Time limit from a job's end to the answer of the request that brought it. */
const lateAnswerMs = 5_000;

/** Time for which a printer is awaited that was lost again while a recalled job printed; then what is proven counts. */
const lostAfterMs = 15 * 60_000;

async function recall(
  line: Line,
  reference: ReservationId,
  handle: string | undefined,
  following: Pick<JobWatcher, "progress" | "signal">,
): Promise<Evidence> {
  const { id, user } = parseHandle(handle ?? "");
  const job = new RemoteJob(line, user, reference, id);
  if (handle === undefined) {
    // `started` was never answered, so no byte left; an empty job may have stayed behind.
    await job.clear();
    return { source: "ipp", final: "canceled", sent: false };
  }
  const found = await job.pollVerified(following.signal);
  if (typeof found !== "object") return { source: "ipp", final: "unknown", sent: true };
  const watching = { clock: line.clock, view: job, progress: following.progress };
  const seen: ReadingSummary = see(nothingSeen, found);
  const watched: WatchResult = isIncomplete(found)
    ? { seen }
    : await watchJob(watching, following.signal, seen, lostAfterMs);
  const ended = watched.final !== undefined ? watched : await cancelJobAndConfirm(watching, watched.seen);
  const final = ended.final ?? "unknown";
  return evidenceOf(
    final === "unknown" ? ended.seen : await lateCounters(watching, ended.seen, undefined),
    final,
    true,
    ended.keeps,
  );
}
