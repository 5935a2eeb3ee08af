// Connection to one IPP printer for one job: every request to the printer goes through here.
import { defined } from "../../../domain/defined.ts";
import type { ReservationId } from "../../../domain/ids.ts";
import { type IppCall, ippCall } from "../../../ipp-protocol/client.ts";
import { isSuccess, operations, statuses } from "../../../ipp-protocol/codes.ts";
import { type Message, tags } from "../../../ipp-protocol/message.ts";
import type { Clock } from "../../../runtime/clock.ts";
import { Fault, isFault, type PrinterTrouble } from "../../../runtime/faults.ts";
import {
  type Requester,
  askJob,
  askJobs,
  askStatus,
  cancelJob,
  findJob,
  type JobReading,
  readStatus,
  readTheJob,
  tokenOf,
  type Version,
  versions,
} from "./ipp-messages.ts";
import type { PrinterStatus } from "./contract.ts";
import type { Guard } from "../../../runtime/outgoing/guard.ts";
import type { JobSighting, JobView } from "./ipp-watch.ts";
import type { CertificateTrust } from "./trust.ts";

export interface IppDeps {
  readonly clock: Clock;
  readonly trust: Pick<CertificateTrust, "accept">;
  readonly guard?: Guard;
}

type CallOptions = Pick<IppCall, "document" | "taken" | "answerTimeoutMs">;

/** The connection to one IPP printer, with the checks of its certificate and its address. */
export class Line {
  readonly uri: string;
  readonly clock: Clock;
  readonly #accept: CertificateTrust["accept"];
  readonly #guarded: Pick<IppCall, "guard">;
  /** The newest that it was heard to speak; absent: it was not asked yet, or says that it speaks another by now. */
  #version: Version | undefined;

  constructor(uri: string, { clock, trust, guard }: IppDeps) {
    this.uri = uri;
    this.clock = clock;
    this.#guarded = guard ? { guard } : {};
    this.#accept = (authority, fingerprint) => trust.accept(authority, fingerprint);
  }

  requester(user: string): Requester {
    return { uri: this.uri, user };
  }

  /** The answer of a printer that does as asked. Throws Refused when it says no, Fault printer-failed when it says nothing readable. */
  async send(message: Message, signal: AbortSignal, more: CallOptions = {}): Promise<Message> {
    const isIntroduction = message.code === operations.getPrinterAttributes;
    if (this.#version === undefined && !isIntroduction)
      await this.#introduce(askStatus(this.requester("quoin")), signal).catch(unlessSilent);
    const answer =
      this.#version === undefined && isIntroduction
        ? await this.#introduce(message, signal)
        : await this.#call({ ...message, version: this.#version ?? versions[0] }, signal, more);
    if (isSuccess(answer.code)) return answer;
    if (answer.code === statuses.versionNotSupported) this.#version = undefined;
    throw new PrinterRefusal(answer.code, message.code);
  }

  #call(message: Message, signal: AbortSignal, more: CallOptions = {}): Promise<Message> {
    return ippCall(this.uri, message, {
      clock: this.clock,
      accept: this.#accept,
      ...this.#guarded,
      signal,
      ...more,
    });
  }

  /**
   * Finds the version that the printer speaks. Older ones refuse what they do not know with one of two statuses, and an OKI C822 answers 2.0 with success and
   * nothing in it.
   */
  async #introduce(question: Message, signal: AbortSignal): Promise<Message> {
    let first: Message | undefined;
    for (const version of versions) {
      const answer = await this.#call({ ...question, version }, signal);
      if (
        isSuccess(answer.code) &&
        answer.groups.some(({ tag, attributes }) => tag === tags.printer && attributes.length > 0)
      ) {
        this.#version = version;
        return answer;
      }
      if (
        !isSuccess(answer.code) &&
        answer.code !== statuses.versionNotSupported &&
        answer.code !== statuses.badRequest
      )
        return answer;
      first ??= answer;
    }
    return first as Message;
  }

  async status(signal: AbortSignal): Promise<PrinterStatus> {
    const status = readStatus(await this.send(askStatus(this.requester("quoin")), signal));
    if (status === undefined) throw failed("the printer does not tell its state", "later", "printer-garbled");
    return status;
  }
}

/** Ignores errors of the closing request: a printer that answers garbage shows that in the request itself. */
function unlessSilent(error: unknown): void {
  if (!isFault(error, "printer-failed") || error.trouble === "printer-unreachable") throw error;
}

const busyStatuses: readonly number[] = [
  statuses.busy,
  statuses.temporaryError,
  statuses.tooManyJobs,
  statuses.serviceUnavailable,
];

/** Printers that are busy with another job say "not possible", too, where a job is to be made (as CUPS takes it, backend/ipp.c). */
const creating: readonly number[] = [operations.createJob, operations.printJob];

function troubleOf(status: number, operation: number): PrinterTrouble {
  if (busyStatuses.includes(status) || (status === statuses.notPossible && creating.includes(operation)))
    return "printer-busy";
  return status === statuses.notAcceptingJobs ? "printer-not-accepting" : "printer-refuses";
}

/** The printer's own no, with its status; not to be taken for its silence. */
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

/** One job at the printer: by its id where that is known, else by the token in its name. */
export class RemoteJob implements JobView {
  readonly #line: Line;
  readonly #asker: Requester;
  readonly #token: string;
  /** While its document is on its way: when the network last took a byte. */
  byteAt: number | undefined;
  /** Until the printer has answered the request that brings the document. */
  unanswered = false;
  mayBeSetAside = false;
  id: number | undefined;

  constructor(line: Line, user: string, reference: ReservationId, id?: number) {
    this.#line = line;
    this.#asker = line.requester(user);
    this.#token = tokenOf(reference);
    this.id = id;
  }

  lastByteAt(): number | undefined {
    return this.byteAt;
  }

  async poll(signal: AbortSignal): Promise<JobSighting> {
    if (this.id === undefined) return (await this.search(signal)) ?? (this.unanswered ? "unseen" : "gone");
    try {
      return readTheJob(await this.#line.send(askJob(this.#asker, this.id), signal));
    } catch (error) {
      if (
        error instanceof PrinterRefusal &&
        (error.status === statuses.notFound || error.status === statuses.gone)
      )
        return "gone";
      throw error;
    }
  }

  /** A printer may have been switched off and begun to count its jobs anew: by id, but only if the name is ours or not told. */
  async pollVerified(signal: AbortSignal): Promise<JobSighting> {
    const found = this.id === undefined ? "gone" : await this.poll(signal);
    if (typeof found === "object" && (found.name === undefined || found.name.includes(this.#token)))
      return found;
    this.id = undefined;
    return (await this.search(signal)) ?? "gone";
  }

  async search(signal: AbortSignal): Promise<JobReading | undefined> {
    for (const which of ["not-completed", "completed"] as const) {
      const found = findJob(await this.#line.send(askJobs(this.#asker, which), signal), this.#token);
      if (found === undefined) continue;
      this.id = found.id;
      return found;
    }
    return undefined;
  }

  async cancel(signal: AbortSignal): Promise<boolean> {
    if (this.id === undefined) await this.search(signal);
    if (this.id === undefined) return false;
    await this.#line.send(cancelJob(this.#asker, this.id), signal);
    return true;
  }

  status(signal: AbortSignal): Promise<PrinterStatus> {
    return this.#line.status(signal);
  }

  /** Best effort: an empty job must not stay in the printer's list and block it. */
  async clear(): Promise<void> {
    await this.cancel(this.#line.clock.timeout(clearLimitMs)).catch(() => undefined);
  }
}

/** Time limit while a user waits for the sentence that follows. */
const clearLimitMs = 5_000;

/** Builds a Fault printer-failed. */
export const failed = (
  message: string,
  retry: Fault["retry"],
  trouble?: PrinterTrouble,
  cause?: unknown,
): Fault => new Fault("printer-failed", message, { retry, cause, ...defined({ trouble }) });
