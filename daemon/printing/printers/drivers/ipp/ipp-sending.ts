// Makes a job at an IPP printer and sends its document. If the printer allows it, the job is created before any of
// the document is sent. A job that the printer refuses for the way in which it was asked is sent again in another
// way, which then becomes one of the printer's habits.
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import { HttpRefusal } from "#ipp-protocol/client.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import type { Message } from "#ipp-protocol/message.ts";
import { isFault, printerFault } from "#runtime/faults.ts";
import type { JobWatcher, PrintOrder } from "../driver-interface.ts";
import { boxUserName } from "../printer-text.ts";
import { createsJobs } from "./ipp-capabilities.ts";
import type { IppPrinterClient } from "./ipp-client.ts";
import { type JobHandle, tokenOf, writeHandle } from "./ipp-handle.ts";
import { IgnoredOptions } from "./ipp-ignored.ts";
import {
  type AnnouncedCapabilities,
  buildJobRequest,
  buildSendDocument,
  readFirstJob,
} from "./ipp-messages.ts";
import { isRefusedWith, PrinterRefusal } from "./ipp-refusal.ts";
import { RemoteJob } from "./ipp-remote-job.ts";
import { transfer } from "./ipp-transfer.ts";

/** How a job is asked for: by Create-Job if the printer lists that, or else by Print-Job. */
type Manner = "as-announced" | "no-send-document";

/** Each way of asking is tried once, and each demand of HTTP or for an older version is met once. */
const maxTries = 8;
/** A printer that wakes up for a job may take this long to answer. */
const creationTimeoutMs = 90_000;
/** More than the prints that one printer has at a time, with those that it holds. */
const maxKnownPrints = 100;

interface Sending {
  readonly order: PrintOrder;
  readonly announced: AnnouncedCapabilities;
  readonly watcher: JobWatcher;
  readonly manner: Manner;
}

export class JobSender {
  readonly #client: IppPrinterClient;
  /** How many jobs the printer has had for each recent print, so that each gets a token of its own. */
  readonly #jobCounts = new Map<string, number>();
  /** A job without a document that may have stayed at the printer, because that did not answer. */
  #leftBehind: RemoteJob | undefined;

  constructor(client: IppPrinterClient) {
    this.#client = client;
  }

  async send(order: PrintOrder, announced: AnnouncedCapabilities, watcher: JobWatcher): Promise<Evidence> {
    const { habits } = this.#client;
    if (this.#leftBehind && (await this.#leftBehind.clear())) this.#leftBehind = undefined;
    let manner: Manner = habits.has("no-send-document") ? "no-send-document" : "as-announced";
    for (let tries = 1; ; tries++) {
      try {
        const evidence = await this.#sendOnce({ order, announced, watcher, manner });
        if (evidence.final === "completed" && manner === "no-send-document") habits.learn(manner);
        return evidence;
      } catch (error) {
        const next = tries < maxTries && !watcher.signal.aborted && chooseNextManner(error, manner);
        if (!next) throw error;
        manner = next;
      }
    }
  }

  async #sendOnce(sending: Sending): Promise<Evidence> {
    const { order, announced, watcher, manner } = sending;
    const handle: JobHandle = { user: boxUserName, earlierJobs: this.#jobCounts.get(order.reference) ?? 0 };
    const token = tokenOf(order.reference, handle);
    const job = new RemoteJob(this.#client, handle.user, token);
    job.mayBeSetAside = announced.passesOn === true;
    const ignored = new IgnoredOptions(order, announced, this.#client.habits);
    const request = (operation: number): Message =>
      buildJobRequest(operation, this.#client.requester(), { order, token, announced });
    try {
      const isInTwoSteps = createsJobs(announced) && manner === "as-announced";
      const answer = isInTwoSteps
        ? await this.#create(job, request(operations.createJob), watcher)
        : await this.#validate(request(operations.validateJob), sending);
      if (answer) ignored.checkBeforeSending(answer);
      await watcher.started(writeHandle({ ...handle, id: job.id }));
      watcher.signal.throwIfAborted();
      const message =
        job.id === undefined
          ? request(operations.printJob)
          : buildSendDocument(this.#client.requester(), job.id, order);
      const onAnswer = (response: Message): void => ignored.note(response);
      return ignored.addTo(await transfer(this.#client, { job, order, watcher, message, onAnswer }));
    } catch (error) {
      const isRefused = error instanceof PrinterRefusal || error instanceof HttpRefusal;
      if ((job.id !== undefined || !isRefused) && !(await job.clear())) this.#leftBehind = job;
      throw watcher.signal.aborted && !isFault(error)
        ? printerFault("given up before anything was sent", "later", undefined, error)
        : error;
    } finally {
      if (job.id !== undefined) this.#countJob(order.reference);
    }
  }

  #countJob(reference: string): void {
    this.#jobCounts.set(reference, (this.#jobCounts.get(reference) ?? 0) + 1);
    const [oldest = ""] = this.#jobCounts.keys();
    if (this.#jobCounts.size > maxKnownPrints) this.#jobCounts.delete(oldest);
  }

  /** A printer that makes a job and tells no id cannot be sent its document, unless it lists that job. */
  async #create(job: RemoteJob, request: Message, { signal }: JobWatcher): Promise<Message> {
    const created = await this.#client.send(request, signal, { answerTimeoutMs: creationTimeoutMs });
    job.id = readFirstJob(created).id;
    if (job.id === undefined) await job.poll(signal);
    if (job.id === undefined) throw new PrinterRefusal(statuses.operationNotSupported, operations.createJob);
    return created;
  }

  /**
   * Lets the printer drop the line, demand a password or name what it ignores before it has the document. Many
   * printers list Validate-Job and refuse it, so a refusal in IPP decides nothing.
   */
  async #validate(request: Message, { announced, watcher }: Sending): Promise<Message | undefined> {
    if (!announced.dialect.operations.includes(operations.validateJob)) return undefined;
    return this.#client.send(request, watcher.signal).catch((error: unknown) => {
      const isLineTrouble = isFault(error) && /unreachable|password|certificate/.test(error.trouble ?? "");
      if (!isFault(error) || (isLineTrouble && !(error instanceof PrinterRefusal))) throw error;
      return undefined;
    });
  }
}

const refusalsOfSendDocument: readonly number[] = [
  statuses.badRequest,
  statuses.notFound,
  statuses.notPossible,
  statuses.internalError,
  statuses.operationNotSupported,
];

/** Returns how to ask again after a refusal, or undefined if asking otherwise would not help. */
function chooseNextManner(error: unknown, manner: Manner): Manner | undefined {
  if (error instanceof HttpRefusal) return error.isMended ? manner : undefined;
  if (!(error instanceof PrinterRefusal)) return undefined;
  const { status, operation } = error;
  if (status === statuses.versionNotSupported) return manner;
  const lacksTwoSteps =
    operation === operations.sendDocument
      ? refusalsOfSendDocument.includes(status)
      : operation === operations.createJob && isRefusedWith(error, statuses.operationNotSupported);
  return lacksTwoSteps ? "no-send-document" : undefined;
}
