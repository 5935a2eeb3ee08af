// The driver for ipp: and ipps: printers. If the printer allows it, the job is created before any of the
// document is sent. The job is watched during and after sending. A failure is returned in the report of what
// was printed, or thrown as a Fault if nothing was sent. Each request has its own connection, because when a
// kept-alive connection dies it is unclear whether the request was carried out.

import type { ReservationId } from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import { producibleFormats } from "#domain/jobs/conversion-plan.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import { groupOf } from "#ipp-protocol/build.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { type Message, tags } from "#ipp-protocol/message.ts";
import { isFault, type PrinterTrouble, printerFault } from "#runtime/faults.ts";
import type { JobWatcher, PrinterDevice, PrintOrder } from "../driver-interface.ts";
import { toPlainAscii, truncateToBytes } from "../printer-text.ts";
import { type IppDeps, IppPrinterClient, PrinterRefusal, RemoteJob } from "./ipp-client.ts";
import {
  addReading,
  buildIppEvidence,
  emptyReadingSummary,
  isIncomplete,
  type ReadingSummary,
} from "./ipp-evidence.ts";
import { readFormatSupport, withFormatSupport } from "./ipp-formats.ts";
import { missingFeatures } from "./ipp-job-attributes.ts";
import {
  type AnnouncedCapabilities,
  buildCapabilitiesRequest,
  buildCreateJob,
  buildFormatRequest,
  buildPrintJob,
  buildSendDocument,
  listIgnoredAttributes,
  readAnnouncedCapabilities,
  readFirstJob,
} from "./ipp-messages.ts";
import { recordIppAnswers } from "./ipp-recording.ts";
import { cancelJobAndConfirm, type WatchResult, waitForLateCounters, watchJob } from "./ipp-watch.ts";

export function createIppPrinter(uri: string, deps: IppDeps): PrinterDevice {
  const client = new IppPrinterClient(uri, deps);
  return {
    async capabilities(signal) {
      const general = await fetchCapabilities(client, signal);
      return capabilitiesOf(await narrowByFormats(client, general, listSentFormats(general), signal));
    },
    status: (signal) => client.status(signal),
    record: (signal) => recordIppAnswers(client, listSentFormats, signal),
    identify: async (signal) => (await client.status(signal)).device,
    print: async (order, watcher) => {
      const retryWhileBusy = createBusyRetry(client, watcher);
      const general = await retryWhileBusy(() => fetchIfAccepting(client, watcher.signal));
      order.checkDevice?.(general.device ?? {});
      const announced = await narrowByFormats(
        client,
        general,
        dependsOnFormat(order) ? [order.format] : [],
        watcher.signal,
      );
      return dropPrintServerCounts(
        await print({ line: client, announced, following: watcher, unlessBusy: retryWhileBusy }, order),
        announced,
      );
    },
    async recall(reference, handle, watcher) {
      const evidence = await recall(client, reference, handle, watcher);
      if (!evidence.impressions && !evidence.sheets) return evidence;
      // Use a fresh timeout instead of the job's abort signal. The job may have been canceled, but we still
      // need to know whether its page counts came from a print server.
      return dropPrintServerCounts(
        evidence,
        await fetchCapabilities(client, client.clock.timeout(recallTimeoutMs)),
      );
    },
  };
}

/** A short timeout, because the printer responded a moment ago. */
const recallTimeoutMs = 30_000;

/**
 * Discards page counts that come from a print server, because they reflect what the server forwarded and not
 * what printed. For example, a raw CUPS queue reports 1 for any document, even with its printer off. A count
 * of zero is trusted.
 */
function dropPrintServerCounts(evidence: Evidence, { passesOn }: AnnouncedCapabilities): Evidence {
  if (!passesOn) return evidence;
  const { impressions, sheets, ...rest } = evidence;
  return { ...(impressions || sheets ? rest : evidence), source: "quote" };
}

function capabilitiesOf({
  operations: _,
  accepting: __,
  device: ___,
  ...capabilities
}: AnnouncedCapabilities): Capabilities {
  return capabilities;
}

/**
 * Fetches the printer's capabilities. A device that lists no way to print in `operations-supported` (required
 * by RFC 8011 §5.4.15) is rejected.
 */
async function fetchCapabilities(
  client: IppPrinterClient,
  signal: AbortSignal,
): Promise<AnnouncedCapabilities> {
  const announced = readAnnouncedCapabilities(
    await client.send(buildCapabilitiesRequest(client.requester("quoin")), signal),
    client.clock.now(),
  );
  if (!createsJobs(announced) && !announced.operations.includes(operations.printJob))
    throw printerFault("what answers there does not say that it prints", "never", "printer-cannot");
  return announced;
}

/** The formats that the box may send to a printer. */
const sentFormats: readonly string[] = [...producibleFormats, "image/jpeg"];

const listSentFormats = ({ formats }: Capabilities): string[] =>
  sentFormats.flatMap((format) => formats.find((each) => each.toLowerCase() === format.toLowerCase()) ?? []);

const dependsOnFormat = ({ ticket }: PrintOrder): boolean =>
  ticket.copies > 1 || ticket.sides !== "one-sided" || ticket.numberUp > 1 || ticket.pageRanges !== undefined;

/**
 * Narrows a printer's general capabilities by querying each format. If a query is refused or unanswered, the
 * general values stand.
 */
async function narrowByFormats(
  client: IppPrinterClient,
  general: AnnouncedCapabilities,
  formats: readonly string[],
  signal: AbortSignal,
): Promise<AnnouncedCapabilities> {
  let announced = general;
  for (const format of formats) {
    try {
      const response = await client.send(buildFormatRequest(client.requester("quoin"), format), signal);
      announced = withFormatSupport(announced, format, readFormatSupport(groupOf(response, tags.printer)));
    } catch (error) {
      if (!isFault(error, "printer-failed")) throw error;
      if (!(error instanceof PrinterRefusal)) break;
    }
  }
  return announced;
}

/** Fetches the capabilities, and throws Fault printer-failed if the printer is not accepting jobs. */
async function fetchIfAccepting(
  client: IppPrinterClient,
  signal: AbortSignal,
): Promise<AnnouncedCapabilities> {
  const announced = await fetchCapabilities(client, signal);
  if (!announced.accepting)
    throw printerFault("the printer takes no jobs now", "later", "printer-not-accepting");
  return announced;
}

const createsJobs = (announced: AnnouncedCapabilities): boolean =>
  announced.operations.includes(operations.createJob) &&
  announced.operations.includes(operations.sendDocument);

/**
 * Builds the handle that finds the job after a restart: its id (empty if unknown) and the requesting user
 * name.
 */
const handleOf = (id: number | undefined, user: string): string => `${id ?? ""}:${user}`;

function parseHandle(handle: string): { id?: number; user: string } {
  const [, id, user] = /^(\d{0,10}):(.*)$/s.exec(handle) ?? [];
  return { user: user ?? "quoin", ...(id ? { id: Number(id) } : {}) };
}

/** A name has at most 255 bytes (RFC 8011 §5.1.4). */
const toOwnerName = (user: string): string => truncateToBytes(user, 255) || "quoin";

/** How long to wait for a busy printer before telling the user that it is busy. */
const busyLimitMs = 120_000;
const minBusyWaitMs = 250;
const maxBusyWaitMs = 5_000;

/**
 * Retries an action while the printer reports that it is busy. Use it only for actions that throw before any
 * of the document is sent.
 */
type BusyRetry = <T>(action: () => Promise<T>) => Promise<T>;

const isBusy = (error: unknown): boolean =>
  isFault(error, "printer-failed") &&
  (error.trouble === "printer-busy" || error.trouble === "printer-not-accepting");

/** Creates one retry budget for all steps of a job, so that the user's total wait stays within the limit. */
function createBusyRetry(client: IppPrinterClient, watcher: JobWatcher): BusyRetry {
  const startedAt = client.clock.monotonic();
  return async (action) => {
    for (let waitMs = minBusyWaitMs; ; waitMs = Math.min(maxBusyWaitMs, waitMs * 2)) {
      try {
        return await action();
      } catch (error) {
        if (!isBusy(error) || client.clock.monotonic() - startedAt > busyLimitMs) throw error;
        watcher.progress({ state: "waiting" });
        await client.clock.sleep(waitMs, watcher.signal).catch(() => undefined);
        if (watcher.signal.aborted) throw error; // canceled: report the printer's last error
      }
    }
  };
}

interface PrintContext {
  readonly line: IppPrinterClient;
  readonly announced: AnnouncedCapabilities;
  readonly following: JobWatcher;
  readonly unlessBusy: BusyRetry;
}

async function print(context: PrintContext, order: PrintOrder): Promise<Evidence> {
  // The job was priced using the printer's earlier capabilities. If the printer has lost a feature since, the
  // print would differ from what was paid for.
  const lacks = missingFeatures(order, context.announced);
  if (lacks.length > 0)
    throw printerFault(`the printer cannot do ${lacks.join(", ")}`, "never", "printer-cannot");
  const preparedOrder = {
    ...order,
    user: toOwnerName(order.user),
    format: formatFor(order, context.announced),
  };
  const asciiOrder = {
    ...preparedOrder,
    user: toOwnerName(toPlainAscii(preparedOrder.user).trim()),
    title: toPlainAscii(order.title),
  };
  try {
    return await printAs(context, preparedOrder);
  } catch (error) {
    // Some printers refuse a job with one of these statuses because of a non-ASCII letter in its user or
    // title.
    const mayBeNameProblem =
      error instanceof PrinterRefusal &&
      (error.status === statuses.badRequest || error.status === statuses.internalError);
    if (
      !mayBeNameProblem ||
      (asciiOrder.user === preparedOrder.user && asciiOrder.title === preparedOrder.title)
    )
      throw error;
    return printAs(context, asciiOrder);
  }
}

/**
 * Picks the document format to declare to the printer. A printer driver's file that is passed on as it is (an
 * "original") is left for the printer to detect in two cases: the printer does not list the file's format, or
 * the file is a PDF preceded by PJL commands.
 */
function formatFor({ original, format }: PrintOrder, { formats }: Capabilities): string {
  const autoDetected = "application/octet-stream";
  if (!original) return format;
  const isPdfInPjl = format === "application/pdf" && !original.raw;
  return !formats.includes(format) || (isPdfInPjl && formats.includes(autoDetected)) ? autoDetected : format;
}

async function printAs(
  { line: client, announced, following: watcher, unlessBusy: retryWhileBusy }: PrintContext,
  order: PrintOrder,
): Promise<Evidence> {
  const { user } = order;
  const requester = client.requester(user);
  const job = new RemoteJob(client, user, order.reference);
  job.mayBeSetAside = announced.passesOn === true;
  try {
    if (!createsJobs(announced)) {
      await watcher.started(handleOf(undefined, user));
      return await retryWhileBusy(() =>
        transfer(client, job, order, watcher, buildPrintJob(requester, order, announced)),
      );
    }
    const created = await retryWhileBusy(() =>
      client.send(buildCreateJob(requester, order, announced), watcher.signal),
    );
    job.id = readFirstJob(created).id;
    if (job.id === undefined)
      throw printerFault("the printer created a job and told no id", "later", "printer-garbled");
    const ignored = listIgnoredAttributes(created);
    if (ignored.length > 0)
      throw printerFault(`the printer would leave aside ${ignored.join(", ")}`, "never", "printer-cannot");
    await watcher.started(handleOf(job.id, user));
    watcher.signal.throwIfAborted();
    return await transfer(client, job, order, watcher, buildSendDocument(requester, job.id, order));
  } catch (error) {
    await job.clear();
    throw watcher.signal.aborted && !isFault(error)
      ? printerFault("given up before anything was sent", "later", undefined, error)
      : error;
  }
}

/**
 * Sends the document while watching the job, because a printer out of paper stops accepting bytes. Throws
 * only if no byte was sent.
 */
async function transfer(
  client: IppPrinterClient,
  job: RemoteJob,
  order: PrintOrder,
  watcher: JobWatcher,
  message: Message,
): Promise<Evidence> {
  const { clock } = client;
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
  const sending = client
    .send(message, dropped.signal, {
      document: document(),
      taken: () => (job.byteAt = clock.monotonic()),
      answerTimeoutMs: documentResponseTimeoutMs,
    })
    .then((response) => {
      job.id ??= readFirstJob(response).id;
    })
    .catch((error: unknown) => {
      // All bytes were sent and only the response was lost. The job may be printing, so keep watching instead
      // of cancelling.
      if (sent.all && !(error instanceof PrinterRefusal)) return;
      fault = error;
      broken.abort(error);
    })
    .finally(() => {
      job.byteAt = undefined;
      job.unanswered = false;
    });

  const isLocked = (): boolean => order.original?.locked === true && sent.all && !job.unanswered;
  const watchDeps = { clock, view: job, progress: watcher.progress, isLocked };
  const watched = await watchJob(
    watchDeps,
    AbortSignal.any([watcher.signal, broken.signal]),
    emptyReadingSummary,
  );
  if (watched.final !== undefined)
    await Promise.race([sending, clock.sleep(lateResponseMs, dropped.signal).catch(() => undefined)]);
  dropped.abort();
  await sending;
  if (!sent.any && fault !== undefined && !watcher.signal.aborted) throw fault;
  const ended =
    watched.final === undefined
      ? await cancelJobAndConfirm(watchDeps, watched.seen)
      : { ...watched, final: watched.final };
  // The printer refused the job and does not list it, so it is known to be aborted.
  const final =
    ended.final === "unknown" && fault instanceof PrinterRefusal && ended.seen.last === undefined
      ? "aborted"
      : ended.final;
  const summary =
    final === "unknown"
      ? ended.seen
      : await waitForLateCounters(watchDeps, ended.seen, order.expected.impressions);
  const evidence = buildIppEvidence(summary, final, sent.any, ended.keeps);
  return watched.isSetAside && final === "canceled"
    ? { ...evidence, final: "aborted", reasons: [refusedReason] }
    : evidence;
}

/** The reason recorded for a job that a print server skipped. */
const refusedReason: PrinterTrouble = "printer-refuses";

/**
 * Timeout for the printer's response to the request that carries a document. It is long because some
 * printers, such as ippeveprinter, respond only after printing. No user is delayed, because the job's
 * progress is polled meanwhile.
 */
const documentResponseTimeoutMs = 10 * 60_000;
/** How long to wait, after the job has ended, for the response to the request that sent it. */
const lateResponseMs = 5_000;

/**
 * How long to wait for a printer that becomes unreachable again while it finishes a job from before the box's
 * restart. After that, only the pages proven to have printed count.
 */
const lostAfterMs = 15 * 60_000;

async function recall(
  client: IppPrinterClient,
  reference: ReservationId,
  handle: string | undefined,
  watcher: Pick<JobWatcher, "progress" | "signal">,
): Promise<Evidence> {
  const { id, user } = parseHandle(handle ?? "");
  const job = new RemoteJob(client, user, reference, id);
  if (handle === undefined) {
    // No handle was saved, which happens before the first byte is sent. So nothing was sent, but an empty job
    // may have been left at the printer.
    await job.clear();
    return { source: "ipp", final: "canceled", sent: false };
  }
  const found = await job.pollVerified(watcher.signal);
  if (typeof found !== "object") return { source: "ipp", final: "unknown", sent: true };
  const watchDeps = { clock: client.clock, view: job, progress: watcher.progress };
  const summary: ReadingSummary = addReading(emptyReadingSummary, found);
  const watched: WatchResult = isIncomplete(found)
    ? { seen: summary }
    : await watchJob(watchDeps, watcher.signal, summary, lostAfterMs);
  const ended = watched.final !== undefined ? watched : await cancelJobAndConfirm(watchDeps, watched.seen);
  const final = ended.final ?? "unknown";
  return buildIppEvidence(
    final === "unknown" ? ended.seen : await waitForLateCounters(watchDeps, ended.seen, undefined),
    final,
    true,
    ended.keeps,
  );
}
