// The client for one IPP printer. Every request to the printer goes through it.
import { defined } from "#domain/defined.ts";
import { createPassingHabits, type KnownHabits } from "#domain/printers/printer-habits.ts";
import { type IppCallOptions, sendIppRequest } from "#ipp-protocol/client.ts";
import { isSuccess, operations, statuses } from "#ipp-protocol/codes.ts";
import { type Credentials, HttpLogin } from "#ipp-protocol/http-login.ts";
import type { Message } from "#ipp-protocol/message.ts";
import { findWatchedPrint } from "#printing/printers/print-watcher.ts";
import type { Clock } from "#runtime/clock.ts";
import { isFault, printerFault } from "#runtime/faults.ts";
import { isLoopback } from "#runtime/network/client-address.ts";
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

type CallOptions = Pick<IppCallOptions, "document" | "documentBytes" | "taken" | "answerTimeoutMs">;

/** The printer has just answered, and a search waits 4 s for it in all. */
const tlsTrialMs = 3_000;

/** Sends requests to one IPP printer, checking its certificate and its address. */
export class IppPrinterClient {
  readonly uri: string;
  readonly clock: Clock;
  readonly habits: KnownHabits;
  readonly #line: Omit<IppCallOptions, "signal">;
  readonly #version: IppVersion;
  #hasFailedAtTls = false;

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
    const watched = findWatchedPrint();
    const sent = { request, askedAt: this.clock.monotonic(), bytes: options.document && 0 };
    const taken = (bytes: number): void => {
      sent.bytes = bytes;
      options.taken?.(bytes);
    };
    try {
      const answer = await sendIppRequest(this.uri, request, { ...this.#line, signal, ...options, taken });
      watched?.note({ ...sent, answer });
      return answer;
    } catch (error) {
      watched?.note({ ...sent, error, isGivenUp: signal.aborted });
      throw error;
    }
  }

  /**
   * Encrypts from now on if the printer, whose address does not ask for it, answers over TLS at the same port.
   * Nothing leaves the box on loopback.
   */
  async tryEncryption(signal: AbortSignal): Promise<void> {
    const { protocol, hostname } = new URL(this.uri);
    const isLocal = hostname === "localhost" || isLoopback(hostname.replace(/^\[|\]$/g, ""));
    if (protocol !== "ipp:" || isLocal || this.#hasFailedAtTls || this.habits.has("needs-tls")) return;
    const request = { ...buildStatusRequest(this.requester()), version: this.#version.number };
    const trial = {
      ...this.#line,
      habits: createPassingHabits(["needs-tls"]),
      signal: AbortSignal.any([signal, this.clock.timeout(tlsTrialMs)]),
    };
    try {
      if (describesPrinter(await sendIppRequest(this.uri, request, trial))) this.habits.learn("needs-tls");
    } catch (error) {
      if (!isFault(error, "printer-failed")) throw error;
    }
    this.#hasFailedAtTls = !this.habits.has("needs-tls") && !signal.aborted;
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
