// The client for one IPP printer. Every request to the printer goes through it.
import { defined } from "#domain/defined.ts";
import { createPassingHabits, type KnownHabits } from "#domain/printers/printer-habits.ts";
import { HttpRefusal, type IppCallOptions, sendIppRequest } from "#ipp-protocol/client.ts";
import { isSuccess, operations, statuses } from "#ipp-protocol/codes.ts";
import { LineDropped } from "#ipp-protocol/connection.ts";
import { type Credentials, HttpLogin } from "#ipp-protocol/http-login.ts";
import type { Message } from "#ipp-protocol/message.ts";
import { findWatchedPrint } from "#printing/printers/print-watcher.ts";
import type { Clock } from "#runtime/clock.ts";
import { isFault, printerFault } from "#runtime/faults.ts";
import type { Guard } from "#runtime/outgoing/address-guard.ts";
import type { PrinterStatus } from "../driver-interface.ts";
import { boxUserName } from "../printer-text.ts";
import type { CertificateTrust } from "./certificate-pinning.ts";
import { buildStatusRequest, type Requester, readStatus } from "./ipp-messages.ts";
import { PrinterRefusal } from "./ipp-refusal.ts";
import { describesPrinter, IppVersion } from "./ipp-version.ts";

export interface IppDeps {
  readonly clock: Clock;
  readonly trust: Pick<CertificateTrust, "accept">;
  readonly guard?: Guard;
  readonly habits?: KnownHabits;
  readonly login?: Credentials;
  readonly format?: string;
}

type CallOptions = Pick<IppCallOptions, "document" | "measureDocument" | "taken" | "answerTimeoutMs">;

/** The printer has just answered, and a search waits 4 s for it in all. */
const tlsTrialMs = 3_000;
/** A printer that makes its key at the first handshake, or is waking up, takes longer. */
const patientTlsTrialMs = 15_000;

/** Makes calls encrypt, without storing that the printer demands it. */
const withUnstoredTls = (habits: KnownHabits): KnownHabits => ({
  has: (habit) => habit === "needs-tls" || habits.has(habit),
  learn: (habit) => (habit === "needs-tls" ? undefined : habits.learn(habit)),
  forget: (habit) => (habit === "needs-tls" ? undefined : habits.forget(habit)),
});

/** Sends requests to one IPP printer, checking its certificate and its address. */
export class IppPrinterClient {
  readonly uri: string;
  readonly clock: Clock;
  readonly habits: KnownHabits;
  /** Set once this printer has been seen to count the pages of a job that it had not ended. */
  countsWhilePrinting = false;
  readonly #line: Omit<IppCallOptions, "signal">;
  readonly #offeredLine: Omit<IppCallOptions, "signal">;
  readonly #version: IppVersion;
  /**
   * `doubtful`: an encrypted call has failed, and a new trial must precede the next. `slow`: a trial got no answer in
   * time, and a longer one must precede the next job.
   */
  #offeredTls: "unused" | "works" | "doubtful" | "slow" = "unused";

  constructor(uri: string, { clock, trust, guard, habits = createPassingHabits(), login }: IppDeps) {
    this.uri = uri;
    this.clock = clock;
    this.habits = habits;
    this.#version = new IppVersion(habits);
    this.#line = {
      clock,
      habits,
      accept: (authority, fingerprint) => trust.accept(authority, fingerprint),
      ...defined({ guard, login: login && new HttpLogin(login) }),
    };
    this.#offeredLine = { ...this.#line, habits: withUnstoredTls(habits), accept: async () => true };
  }

  requester(user = boxUserName): Requester {
    return { uri: this.uri, user };
  }

  /**
   * Sends a request and returns a successful response. Throws PrinterRefusal for an error status, and Fault
   * printer-failed if there is no readable response.
   */
  async send(message: Message, signal: AbortSignal, options: CallOptions = {}): Promise<Message> {
    const asksAboutPrinter = message.code === operations.getPrinterAttributes;
    if (!this.#version.isNegotiated && !asksAboutPrinter)
      await this.#negotiate(buildStatusRequest(this.requester()), signal).catch(rethrowIfUnreachable);
    const negotiates = !this.#version.isNegotiated && asksAboutPrinter;
    const response = negotiates
      ? await this.#negotiate(message, signal)
      : await this.#call({ ...message, version: this.#version.number }, signal, options);
    if (isSuccess(response.code) || (asksAboutPrinter && describesPrinter(response))) return response;
    const isTooNew = response.code === statuses.versionNotSupported && !negotiates;
    if (isTooNew && this.#version.stepDown() && !options.document) return this.send(message, signal, options);
    throw new PrinterRefusal(response.code, message.code);
  }

  async #call(request: Message, signal: AbortSignal, options: CallOptions = {}): Promise<Message> {
    if (this.#offeredTls === "doubtful") await this.tryEncryption(signal);
    if (this.#offeredTls === "slow" && request.code !== operations.getPrinterAttributes)
      await this.tryEncryption(signal, patientTlsTrialMs);
    const line = this.#chooseLine();
    try {
      return await this.#exchange(request, { ...line, signal, ...options });
    } catch (error) {
      if (line === this.#line || error instanceof HttpRefusal) throw error;
      this.#offeredTls = "doubtful";
      const mayBeSwitchedOff =
        error instanceof LineDropped || (isFault(error) && error.trouble === "printer-tls-failed");
      if (!mayBeSwitchedOff || request.code !== operations.getPrinterAttributes) throw error;
      await this.tryEncryption(signal);
      return this.#exchange(request, { ...this.#chooseLine(), signal, ...options });
    }
  }

  #chooseLine(): Omit<IppCallOptions, "signal"> {
    const usesOffer = this.#offeredTls === "works" || this.#offeredTls === "doubtful";
    return usesOffer && !this.habits.has("needs-tls") ? this.#offeredLine : this.#line;
  }

  async #exchange(request: Message, options: IppCallOptions): Promise<Message> {
    const watched = findWatchedPrint();
    const sent = { request, askedAt: this.clock.monotonic(), bytes: options.document && 0 };
    const taken = (bytes: number): void => {
      sent.bytes = bytes;
      options.taken?.(bytes);
    };
    try {
      const answer = await sendIppRequest(this.uri, request, { ...options, taken });
      watched?.note({ ...sent, answer });
      return answer;
    } catch (error) {
      watched?.note({ ...sent, error, isGivenUp: options.signal.aborted });
      throw error;
    }
  }

  /**
   * Encrypts from now on if the printer, which does not demand it, answers over TLS at the same port. The outcome is
   * not stored, and the certificate is not pinned: such a printer would take the document in clear too.
   */
  async tryEncryption(signal: AbortSignal, trialMs = tlsTrialMs): Promise<void> {
    if (this.#offeredTls === "works" || this.habits.has("needs-tls")) return;
    const request = { ...buildStatusRequest(this.requester()), version: this.#version.number };
    const timeout = this.clock.timeout(trialMs);
    const trial = { ...this.#offeredLine, signal: AbortSignal.any([signal, timeout]) };
    try {
      this.#offeredTls = describesPrinter(await sendIppRequest(this.uri, request, trial))
        ? "works"
        : "unused";
    } catch (error) {
      if (!isFault(error, "printer-failed")) throw error;
      // Only the printer's own failure, or its silence for the longer time, allows a document to go in clear.
      const isUndecided = signal.aborted || (timeout.aborted && trialMs === tlsTrialMs);
      this.#offeredTls = isUndecided ? "slow" : "unused";
    }
  }

  #negotiate(request: Message, signal: AbortSignal): Promise<Message> {
    return this.#version.negotiate((version) => this.#call({ ...request, version }, signal));
  }

  async status(signal: AbortSignal): Promise<PrinterStatus> {
    const status = readStatus(await this.send(buildStatusRequest(this.requester()), signal));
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
