// The command line's HTTP client for a box's API. It imports only the types of the API's definition
// (`Contract`). A route is named by its method and path.

import { createReadStream, createWriteStream } from "node:fs";
import { stat } from "node:fs/promises";
import type { ClientRequest, IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { createInterface } from "node:readline";
import type { Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { Contract, RouteName } from "#contract.ts";
import { defined } from "#domain/defined.ts";
import type { RetryHint } from "#domain/fault-code.ts";
import type { AnyFacts } from "#domain/refusal.ts";
import type { ClientAnswer, ClientInput } from "#http/route.ts";
import type { Clock } from "#runtime/clock.ts";
import { Fault } from "#runtime/faults.ts";
import { request } from "#runtime/outgoing/http-request.ts";
import { mayBeCardNumber } from "#words/card-like.ts";
import type { Language } from "#words/index.ts";
import { connectSecurely } from "./secure-connection.ts";
import { usageError } from "./usage-error.ts";

export type Target =
  | { readonly socketPath: string }
  /**
   * `fingerprint` is the SHA-256 of the box's certificate. It identifies the box when this machine does not
   * trust the certificate's issuer.
   */
  | { readonly url: string; readonly token: string; readonly fingerprint?: string };

/** The box answered with a problem document (a refusal or a fault), which ends the command. */
export class ProblemAnswer extends Error {
  override readonly name = "ProblemAnswer";
  readonly problem: ProblemDocument;
  constructor(problem: ProblemDocument) {
    super(problem.detail);
    this.problem = problem;
  }
}

/**
 * The box could not be reached. `how` is `silent` (nothing answers), `gone` (the answer broke off),
 * `meanwhile` (the box vanished during the request, which may have been carried out) or `stranger` (a server
 * that is not a box answers).
 */
export class BoxUnreachable extends Fault {
  readonly how: "silent" | "gone" | "meanwhile" | "stranger";
  /** The address that was called or, if another server answered, its HTTP status. */
  readonly where: string;
  constructor(
    reason: BoxUnreachable["how"],
    { where, cause }: { readonly where: string; readonly cause?: unknown },
  ) {
    super("not-running", `${reason}: ${where}`, { retry: reason === "stranger" ? "never" : "later", cause });
    this.how = reason;
    this.where = where;
  }
}

export interface ProblemDocument {
  readonly status: number;
  readonly code: string;
  readonly detail: string;
  readonly kind: "refusal" | "fault";
  readonly retry?: RetryHint;
  /** The facts of a refusal. */
  readonly with?: AnyFacts;
  /** For a refused release, everything that keeps the job from printing. */
  readonly obstacles?: readonly { readonly sentence: string }[];
}

/** Delays before each retry. Only idempotent requests and those with an idempotency key are retried. */
const retryDelaysMs = [200, 800];
/**
 * Timeout for the box's answer. Generous because calibration and backup are slow; other requests are answered
 * within 2 s.
 */
const answerTimeoutMs = 300_000;
const connectTimeoutMs = 15_000;
const maxAnswerBytes = 64 * 1024 * 1024;

/** An optional field may also be undefined, and is then not sent. */
export type OrUndefined<Fields> = {
  [Name in keyof Fields]: undefined extends Fields[Name] ? Fields[Name] | undefined : Fields[Name];
};
type Parts<Input> = { [Part in keyof Input]: OrUndefined<Input[Part]> };

/** A file is read while it is sent, because a small box has no room for a whole update. */
export type SentDocument = Uint8Array | { readonly file: string };

/** Input of a call. Requests that move money carry an idempotency key, `once`. */
type Call<N extends RouteName> = Parts<ClientInput<Contract[N]>> &
  (Contract[N] extends { readonly repeat: "by-key" } ? { readonly once: string } : unknown) &
  (Contract[N] extends { readonly document: readonly string[] }
    ? { readonly document?: SentDocument }
    : unknown);
type UntypedInput = {
  params?: Record<string, unknown>;
  query?: Record<string, unknown>;
  body?: unknown;
  once?: string;
  document?: SentDocument | undefined;
  /** By lower-case name. They replace the client's own, except the body's length. */
  headers?: Record<string, string>;
};

/**
 * Client of one box's API, over its local socket or its URL; it learns the box's currency and time zone from
 * the answers.
 */
export class Client {
  readonly #target: Target;
  readonly #language: Language;
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  #currency: string | undefined;
  #zone: string | undefined;

  constructor(target: Target, language: Language, clock: Clock, timeoutMs = answerTimeoutMs) {
    this.#target = target;
    this.#language = language;
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
  }

  /** Currency of the box; undefined before its first answer. */
  get currency(): string | undefined {
    return this.#currency;
  }

  /** Time zone of the box; undefined before its first answer. */
  get zone(): string | undefined {
    return this.#zone;
  }

  /** Returns the place's time zone, in which typed days and times are read. Asks the box if it has not answered yet. */
  async fetchZone(): Promise<string> {
    if (this.#zone === undefined) await this.call("GET /api/v1/establishment");
    if (this.#zone === undefined) throw usageError("cli.usage.zone-unknown");
    return this.#zone;
  }

  /**
   * Calls a route. Throws {@link ProblemAnswer} if the box reports a problem, {@link BoxUnreachable} if no
   * box answers.
   */
  async call<N extends RouteName>(
    route: N,
    ...[input]: object extends Call<N> ? [input?: Call<N>] : [input: Call<N>]
  ): Promise<ClientAnswer<Contract[N]>> {
    const untyped = (input ?? {}) as UntypedInput;
    const mayRepeat = !route.startsWith("POST ") || untyped.once !== undefined;
    for (let attempt = 0; ; attempt++) {
      const pause = mayRepeat ? retryDelaysMs[attempt] : undefined;
      try {
        return JSON.parse(await this.#fetchText(route, untyped)) as ClientAnswer<Contract[N]>;
      } catch (error) {
        if (pause === undefined || !isRetryable(error)) throw error;
        await this.#clock.sleep(pause);
      }
    }
  }

  /** Yields the JSON lines of a streaming route as they arrive, skipping the empty heartbeat lines. */
  async *lines<N extends RouteName>(
    route: N,
    input: Call<N>,
    signal?: AbortSignal,
  ): AsyncGenerator<ClientAnswer<Contract[N]>> {
    for await (const line of this.rawLines(route, input, signal))
      yield JSON.parse(line) as ClientAnswer<Contract[N]>;
  }

  async *rawLines<N extends RouteName>(
    route: N,
    input: Call<N>,
    signal?: AbortSignal,
  ): AsyncGenerator<string> {
    const response = await this.#send(route, input as UntypedInput, signal);
    // readline may end without an error when its input breaks off, so check that the response was complete.
    let broken: unknown;
    try {
      for await (const line of createInterface({ input: response, crlfDelay: Number.POSITIVE_INFINITY }))
        if (line !== "") yield line;
    } catch (error) {
      broken = error;
    }
    if (signal?.aborted || (broken === undefined && response.complete)) return;
    throw new BoxUnreachable("gone", { where: addressOf(this.#target), cause: broken });
  }

  /** Downloads a route's response to the file `path`. */
  async save<N extends RouteName>(route: N, input: Call<N>, path: string): Promise<void> {
    const response = await this.#send(route, input as UntypedInput);
    await pipeline(response, createWriteStream(path));
  }

  /** Writes a response's body to `output` as it arrives, and leaves `output` open. */
  async copy(response: IncomingMessage, output: Writable): Promise<void> {
    await pipeline(response, output, { end: false }).catch((cause: unknown) => {
      throw new BoxUnreachable("gone", { where: addressOf(this.#target), cause });
    });
  }

  async #fetchText(route: RouteName, input: UntypedInput): Promise<string> {
    return readResponseText(await this.#send(route, input));
  }

  #send(route: RouteName, input: UntypedInput, signal?: AbortSignal): Promise<IncomingMessage> {
    const [method = "", path = ""] = route.split(" ");
    return this.open(method, fillPath(path, input.params ?? {}), input, signal);
  }

  /** Sends one request, without retries, and returns its unread response. Throws if the box answers with an error. */
  async open(
    method: string,
    path: string,
    input: UntypedInput,
    signal?: AbortSignal,
  ): Promise<IncomingMessage> {
    const target = this.#target;
    const url = new URL(path, "url" in target ? target.url : "http://localhost");
    for (const [name, value] of Object.entries(input.query ?? {}))
      if (value !== undefined) url.searchParams.set(name, String(value));
    const search = url.searchParams.get("search") ?? "";
    const hiddenSearch = mayBeCardNumber(search) ? encodeURIComponent(search) : undefined;
    // A box that does not know the header then finds nothing, rather than everything.
    if (hiddenSearch) url.searchParams.set("search", "(hidden)");
    const body =
      input.document ?? (input.body === undefined ? undefined : Buffer.from(JSON.stringify(input.body)));
    const type = input.document ? "application/octet-stream" : "application/json";
    const headers: Record<string, string> = {
      "accept-language": this.#language,
      ...("token" in target ? { authorization: `Bearer ${target.token}` } : {}),
      ...defined({
        "content-type": body && type,
        "idempotency-key": input.once,
        "quoin-search": hiddenSearch,
      }),
      ...input.headers,
      ...(body && { "content-length": String("file" in body ? (await stat(body.file)).size : body.length) }),
    };
    const secure = url.protocol === "https:" ? await this.#connect(url, target) : undefined;
    if (secure) url.protocol = "http:";
    const answer = await new Promise<IncomingMessage>((resolve, reject) => {
      const sent: ClientRequest = request(
        url,
        {
          method,
          headers,
          timeout: this.#timeoutMs,
          ...("socketPath" in target ? { socketPath: target.socketPath } : {}),
          // Node ignores `createConnection` if `agent` is set, even to false.
          ...(secure ? { createConnection: () => secure } : { agent: false }),
          ...(signal ? { signal } : {}),
        },
        (response) => {
          this.#currency = currencyOf(response) ?? this.#currency;
          this.#zone = zoneOf(response) ?? this.#zone;
          resolve(response);
        },
      );
      sent.on("timeout", () =>
        sent.destroy(new Fault("timeout", "no answer from the box", { retry: "now" })),
      );
      sent.on("error", (cause: NodeJS.ErrnoException) =>
        reject(cause instanceof Fault || signal?.aborted ? cause : toConnectionFault(cause, target)),
      );
      if (body && "file" in body) sendFile(body.file, sent, reject);
      else sent.end(body);
    });
    if ((answer.statusCode ?? 500) >= 400)
      throw toResponseError(await readResponseText(answer), answer.statusCode);
    return answer;
  }

  /** Opens the TLS connection, verifying the certificate before the token is sent. */
  #connect(url: URL, target: Target): Promise<Socket> {
    const pinned = "url" in target ? target.fingerprint : undefined;
    return connectSecurely(url, pinned, Math.min(this.#timeoutMs, connectTimeoutMs)).catch((cause: Error) => {
      throw cause instanceof Fault ? cause : toConnectionFault(cause, target);
    });
  }
}

/** A box may answer before it has the whole file, so only a failure to read ends the request. */
function sendFile(path: string, sent: ClientRequest, fail: (error: Error) => void): void {
  const file = createReadStream(path).once("error", (error) => {
    fail(error);
    sent.destroy();
  });
  file.pipe(sent).once("close", () => file.destroy());
}

/** Reads the ISO 4217 currency code from the response header; undefined if it is missing or malformed. */
function currencyOf({ headers }: IncomingMessage): string | undefined {
  const header = headers["quoin-currency"];
  return typeof header === "string" && /^[A-Z]{3}$/.test(header) ? header : undefined;
}

/** Reads the time zone from the response header; undefined if this machine does not know the zone. */
function zoneOf({ headers }: IncomingMessage): string | undefined {
  const header = headers["quoin-zone"];
  try {
    return typeof header === "string"
      ? new Intl.DateTimeFormat("en", { timeZone: header }).resolvedOptions().timeZone
      : undefined;
  } catch {
    return undefined;
  }
}

function isRetryable(error: unknown): boolean {
  if (error instanceof ProblemAnswer) return error.problem.kind === "fault" && error.problem.retry === "now";
  return error instanceof Fault && error.code === "timeout";
}

const addressOf = (target: Target): string => ("url" in target ? target.url : target.socketPath);

const fillPath = (path: string, params: Record<string, unknown>): string =>
  path.replaceAll(/\{(\w+)\}/g, (_, name: string) => encodeURIComponent(String(params[name] ?? "")));

/**
 * Converts a socket error to a fault. A cut connection may be retried; a missing or forbidden socket means
 * that no box is reachable.
 */
function toConnectionFault(cause: NodeJS.ErrnoException, target: Target): Fault {
  const where = addressOf(target);
  const lost = cause.code === "ECONNRESET" || cause.code === "EPIPE";
  return lost
    ? new Fault("timeout", `the connection to ${where} was cut`, { retry: "now", cause })
    : new BoxUnreachable("silent", { where, cause });
}

async function readResponseText(response: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let length = 0;
  try {
    for await (const chunk of response as AsyncIterable<Buffer>) {
      length += chunk.length;
      if (length > maxAnswerBytes)
        throw new Fault("overloaded", "the answer is too long", { retry: "never" });
      chunks.push(chunk);
    }
  } catch (cause) {
    throw cause instanceof Fault
      ? cause
      : new Fault("timeout", "the answer broke off", { retry: "now", cause });
  }
  return Buffer.concat(chunks).toString();
}

/**
 * Converts an error response to an error. A box always sends a problem document, so anything else came from
 * another server.
 */
function toResponseError(text: string, status = 500): Error {
  try {
    const problem = JSON.parse(text) as ProblemDocument;
    if (typeof problem.detail === "string" && typeof problem.code === "string")
      return new ProblemAnswer(problem);
  } catch {
    // Not JSON: handled below.
  }
  return new BoxUnreachable("stranger", { where: `HTTP ${status}` });
}
