// The client for one IPP printer. Every request to the printer goes through it.
import type { ReservationId } from "#domain/ids.ts";
import { type IppCallOptions, sendIppRequest } from "#ipp-protocol/client.ts";
import { isSuccess, operations, statuses } from "#ipp-protocol/codes.ts";
import { type Message, tags } from "#ipp-protocol/message.ts";
import type { Clock } from "#runtime/clock.ts";
import { Fault, isFault, type PrinterTrouble, printerFault } from "#runtime/faults.ts";
import type { Guard } from "#runtime/outgoing/address-guard.ts";
import type { PrinterStatus } from "../driver-interface.ts";
import type { CertificateTrust } from "./certificate-pinning.ts";
import {
  buildCancelJob,
  buildGetJobAttributes,
  buildGetJobs,
  buildStatusRequest,
  findJobByToken,
  type IppVersion,
  ippVersions,
  type JobReading,
  jobTokenOf,
  type Requester,
  readFirstJob,
  readStatus,
} from "./ipp-messages.ts";
import type { JobSighting, WatchedJob } from "./ipp-watch.ts";

export interface IppDeps {
  readonly clock: Clock;
  readonly trust: Pick<CertificateTrust, "accept">;
  readonly guard?: Guard;
}

type CallOptions = Pick<IppCallOptions, "document" | "taken" | "answerTimeoutMs">;

/** Sends requests to one IPP printer, checking its certificate and its address. */
export class IppPrinterClient {
  readonly uri: string;
  readonly clock: Clock;
  readonly #accept: CertificateTrust["accept"];
  readonly #guardOption: Pick<IppCallOptions, "guard">;
  /**
   * The newest IPP version that the printer supports; undefined until negotiated, or after the printer
   * rejected it.
   */
  #version: IppVersion | undefined;

  constructor(uri: string, { clock, trust, guard }: IppDeps) {
    this.uri = uri;
    this.clock = clock;
    this.#guardOption = guard ? { guard } : {};
    this.#accept = (authority, fingerprint) => trust.accept(authority, fingerprint);
  }

  requester(user: string): Requester {
    return { uri: this.uri, user };
  }

  /**
   * Sends a request and returns a successful response. Throws PrinterRefusal for an error status, and Fault
   * printer-failed if there is no readable response.
   */
  async send(message: Message, signal: AbortSignal, options: CallOptions = {}): Promise<Message> {
    const canNegotiate = message.code === operations.getPrinterAttributes;
    if (this.#version === undefined && !canNegotiate)
      await this.#negotiateVersion(buildStatusRequest(this.requester("quoin")), signal).catch(
        rethrowIfUnreachable,
      );
    const response =
      this.#version === undefined && canNegotiate
        ? await this.#negotiateVersion(message, signal)
        : await this.#call({ ...message, version: this.#version ?? ippVersions[0] }, signal, options);
    if (isSuccess(response.code)) return response;
    if (response.code === statuses.versionNotSupported) this.#version = undefined;
    throw new PrinterRefusal(response.code, message.code);
  }

  #call(message: Message, signal: AbortSignal, options: CallOptions = {}): Promise<Message> {
    return sendIppRequest(this.uri, message, {
      clock: this.clock,
      accept: this.#accept,
      ...this.#guardOption,
      signal,
      ...options,
    });
  }

  /**
   * Negotiates the IPP version, newest first. Older printers reject an unknown version with one of two
   * statuses, and an OKI C822 answers 2.0 with an empty success.
   */
  async #negotiateVersion(request: Message, signal: AbortSignal): Promise<Message> {
    let first: Message | undefined;
    for (const version of ippVersions) {
      const response = await this.#call({ ...request, version }, signal);
      if (
        isSuccess(response.code) &&
        response.groups.some(({ tag, attributes }) => tag === tags.printer && attributes.length > 0)
      ) {
        this.#version = version;
        return response;
      }
      if (
        !isSuccess(response.code) &&
        response.code !== statuses.versionNotSupported &&
        response.code !== statuses.badRequest
      )
        return response;
      first ??= response;
    }
    return first as Message;
  }

  async status(signal: AbortSignal): Promise<PrinterStatus> {
    const status = readStatus(await this.send(buildStatusRequest(this.requester("quoin")), signal));
    if (status === undefined)
      throw printerFault("the printer does not tell its state", "later", "printer-garbled");
    return status;
  }
}

/**
 * Ignores a failed version negotiation unless the printer is unreachable. Any other problem shows again in
 * the actual request.
 */
function rethrowIfUnreachable(error: unknown): void {
  if (!isFault(error, "printer-failed") || error.trouble === "printer-unreachable") throw error;
}

const busyStatuses: readonly number[] = [
  statuses.busy,
  statuses.temporaryError,
  statuses.tooManyJobs,
  statuses.serviceUnavailable,
];

/**
 * For these operations, busy printers may also respond "not possible" (CUPS treats it the same way, in
 * backend/ipp.c).
 */
const jobCreatingOperations: readonly number[] = [operations.createJob, operations.printJob];

function troubleOf(status: number, operation: number): PrinterTrouble {
  if (
    busyStatuses.includes(status) ||
    (status === statuses.notPossible && jobCreatingOperations.includes(operation))
  )
    return "printer-busy";
  return status === statuses.notAcceptingJobs ? "printer-not-accepting" : "printer-refuses";
}

/** Thrown when the printer responds with an IPP error status, as opposed to not responding. */
export class PrinterRefusal extends Fault {
  readonly status: number;
  constructor(status: number, operation: number) {
    const trouble = troubleOf(status, operation);
    super("printer-failed", `the printer refused with IPP status 0x${status.toString(16).padStart(4, "0")}`, {
      retry: trouble === "printer-refuses" ? "never" : "later",
      trouble,
    });
    this.status = status;
  }
}

/**
 * One job at the printer, found by its IPP job id if known, otherwise by the identifying token that the box
 * put into the job's name.
 */
export class RemoteJob implements WatchedJob {
  readonly #client: IppPrinterClient;
  readonly #requester: Requester;
  readonly #token: string;
  /** While the document is being sent: when the network last accepted a byte. */
  byteAt: number | undefined;
  /** True until the printer has responded to the request that carries the document. */
  unanswered = false;
  mayBeSetAside = false;
  id: number | undefined;

  constructor(client: IppPrinterClient, user: string, reference: ReservationId, id?: number) {
    this.#client = client;
    this.#requester = client.requester(user);
    this.#token = jobTokenOf(reference);
    this.id = id;
  }

  lastByteAt(): number | undefined {
    return this.byteAt;
  }

  async poll(signal: AbortSignal): Promise<JobSighting> {
    if (this.id === undefined) return (await this.search(signal)) ?? (this.unanswered ? "unseen" : "gone");
    try {
      return readFirstJob(await this.#client.send(buildGetJobAttributes(this.#requester, this.id), signal));
    } catch (error) {
      if (
        error instanceof PrinterRefusal &&
        (error.status === statuses.notFound || error.status === statuses.gone)
      )
        return "gone";
      throw error;
    }
  }

  /**
   * Polls the printer's job by its id. A restarted printer reuses ids, so the id can now belong to another
   * job. If the job found has an unexpected name, this method searches for the right job by name instead.
   */
  async pollVerified(signal: AbortSignal): Promise<JobSighting> {
    const found = this.id === undefined ? "gone" : await this.poll(signal);
    if (typeof found === "object" && (found.name === undefined || found.name.includes(this.#token)))
      return found;
    this.id = undefined;
    return (await this.search(signal)) ?? "gone";
  }

  async search(signal: AbortSignal): Promise<JobReading | undefined> {
    for (const whichJobs of ["not-completed", "completed"] as const) {
      const found = findJobByToken(
        await this.#client.send(buildGetJobs(this.#requester, whichJobs), signal),
        this.#token,
      );
      if (found === undefined) continue;
      this.id = found.id;
      return found;
    }
    return undefined;
  }

  async cancel(signal: AbortSignal): Promise<boolean> {
    if (this.id === undefined) await this.search(signal);
    if (this.id === undefined) return false;
    await this.#client.send(buildCancelJob(this.#requester, this.id), signal);
    return true;
  }

  status(signal: AbortSignal): Promise<PrinterStatus> {
    return this.#client.status(signal);
  }

  /** Cancels the job, best effort, so that an empty job does not stay in the printer's queue and block it. */
  async clear(): Promise<void> {
    await this.cancel(this.#client.clock.timeout(cleanupTimeoutMs)).catch(() => undefined);
  }
}

/** A short timeout, because a user is waiting for the error message that follows. */
const cleanupTimeoutMs = 5_000;
