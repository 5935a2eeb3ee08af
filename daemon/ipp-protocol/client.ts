// Sends one IPP request to a printer and reads the response, over HTTP/1.1 or TLS (RFC 8010 §4, RFC 7472).
// The response is untrusted input: anything wrong with it throws the Fault `printer-failed`. Each call opens
// its own connection, because when a kept-alive connection dies it is unclear whether the request was carried
// out.
import type { IncomingMessage } from "node:http";
import { type BlockList, connect as connectPlain, isIP, type Socket } from "node:net";
import { connect as connectTls, type TLSSocket } from "node:tls";
import type { Clock } from "#runtime/clock.ts";
import { createUnreachableFault, type Fault, isFault, printerFault } from "#runtime/faults.ts";
import { request as httpRequest } from "#runtime/outgoing/http-request.ts";
import { BadMessage, encode, MessageReader } from "./codec.ts";
import { isSuccess } from "./codes.ts";
import type { Message } from "./message.ts";

export interface IppCallOptions {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /**
   * Decides whether to trust the printer's TLS certificate for `host:port`. Called before any byte of the
   * request is sent.
   */
  readonly accept: (authority: string, fingerprint: string) => Promise<boolean>;
  /**
   * Returns the addresses that must not be connected to on a given port. Without a guard, nothing is blocked.
   */
  readonly guard?: { at(port: number): BlockList };
  /**
   * The document to send after the IPP message. It is not read until the printer is ready to receive it. Its
   * iterator is always closed.
   */
  readonly document?: AsyncIterable<Uint8Array>;
  /** Called with the total bytes sent so far, after each chunk of the document is written to the socket. */
  readonly taken?: (bytes: number) => void;
  readonly maxAnswerBytes?: number;
  /** Timeout from the last byte of the request to the end of the response's attributes. */
  readonly answerTimeoutMs?: number;
}

/**
 * Covers DNS look-up, connect and TLS. A printer takes some seconds to wake from sleep, and its slow
 * processor 2–3 s for a handshake.
 */
const connectTimeoutMs = 10_000;
/** Sleeping printers have taken 10–20 s to send their first response. */
const defaultResponseTimeoutMs = 30_000;
/** A printer's full attributes, with media-col-database, are under 300 KB even on the largest devices. */
const defaultMaxResponseBytes = 1024 * 1024;
/** A client must not wait forever for 100 Continue (RFC 9110 §10.1.1). CUPS also waits 1 s. */
const continueWaitMs = 1_000;

/**
 * Sends a request, with its document if any, and returns the response. Throws the Fault `printer-failed`
 * unless a readable response to this request arrives. The caller must check the IPP status.
 */
export async function sendIppRequest(
  uri: string,
  message: Message,
  options: IppCallOptions,
): Promise<Message> {
  let target = parseTarget(uri);
  let expectContinue = options.document !== undefined;
  const document = options.document?.[Symbol.asyncIterator]();
  let hasReadDocument = false;
  const next: NextChunk | undefined =
    document &&
    (() => {
      hasReadDocument = true;
      return document.next();
    });
  try {
    // Retry at most twice: with TLS after HTTP status 426, and without the Expect header after HTTP status
    // 417. Never retry once reading of the document has begun.
    for (;;) {
      const result = await exchange(target, message, options, expectContinue, next);
      if (result.kind === "message") return result.message;
      if (result.status === 426 && !target.secure && !hasReadDocument) target = { ...target, secure: true };
      else if (result.status === 417 && expectContinue && !hasReadDocument) expectContinue = false;
      else throw httpFault(result.status);
    }
  } finally {
    document?.return?.()?.catch(() => undefined);
  }
}

/**
 * Converts an HTTP status other than 200 to a Fault that says whether to retry. Redirects are not followed,
 * because a printer must not send us to other hosts.
 */
function httpFault(status: number): Fault {
  if (status === 401 || status === 403)
    return printerFault(`the printer asks for a password (HTTP ${status})`, "never", "printer-refuses");
  if (status === 404 || status === 405)
    return printerFault(`no printer is at this path (HTTP ${status})`, "never", "printer-refuses");
  // Some printers respond with an empty 204 while they are busy with another job.
  if (status === 204 || status === 503)
    return printerFault(`the printer is busy (HTTP ${status})`, "later", "printer-busy");
  return printerFault(
    `the printer answered with HTTP status ${status}`,
    status >= 500 ? "later" : "never",
    "printer-refuses",
  );
}

interface Target {
  readonly secure: boolean;
  readonly host: string;
  readonly port: number;
  readonly path: string;
  /** `host:port` from the URI, used for the Host header and for certificate pinning. */
  readonly authority: string;
}

/**
 * Returns the `host:port` under which the printer's certificate is pinned; undefined if the URI is not a
 * valid ipp: or ipps: URI.
 */
export function authorityOf(uri: string): string | undefined {
  return /^ipps?:/i.test(uri) && URL.canParse(uri) ? parseTarget(uri).authority : undefined;
}

function parseTarget(uri: string): Target {
  const parsed = URL.canParse(uri) ? new URL(uri) : undefined;
  if (
    parsed === undefined ||
    (parsed.protocol !== "ipp:" && parsed.protocol !== "ipps:") ||
    parsed.hostname === ""
  ) {
    throw printerFault("the printer's address is no ipp: or ipps: URI", "never", "printer-cannot");
  }
  // Both ipp: and ipps: default to port 631 (RFC 3510 §3, RFC 7472 §4.1).
  const port = parsed.port === "" ? 631 : Number(parsed.port);
  const host = parsed.hostname.replace(/^\[|\]$/g, "");
  return {
    secure: parsed.protocol === "ipps:",
    host,
    port,
    path: parsed.pathname || "/",
    authority: `${parsed.hostname}:${port}`,
  };
}

type ExchangeResult =
  | { readonly kind: "message"; readonly message: Message }
  | { readonly kind: "http"; readonly status: number };
type NextChunk = () => Promise<IteratorResult<Uint8Array>>;

async function exchange(
  target: Target,
  message: Message,
  options: IppCallOptions,
  expectContinue: boolean,
  next: NextChunk | undefined,
): Promise<ExchangeResult> {
  const socket = await connect(target, options);
  const cleanups: (() => void)[] = [];
  try {
    return await new Promise<ExchangeResult>((resolve, reject) => {
      const fail = (error: unknown): void =>
        reject(isFault(error) ? error : createUnreachableFault("the connection to the printer broke", error));
      const abort = (): void => fail(createUnreachableFault("the call was given up", options.signal.reason));
      options.signal.addEventListener("abort", abort, { once: true });
      cleanups.push(() => options.signal.removeEventListener("abort", abort));
      if (options.signal.aborted) return abort();

      const head = encode(message);
      const request = httpRequest({
        createConnection: () => socket,
        method: "POST",
        path: target.path,
        headers: {
          host: target.authority,
          "content-type": "application/ipp",
          "user-agent": "Quoin",
          connection: "close",
          ...(next === undefined ? { "content-length": head.length } : { "transfer-encoding": "chunked" }),
          ...(expectContinue ? { expect: "100-continue" } : {}),
        },
      });
      const startResponseTimeout = (): void => {
        const timeoutFault = createUnreachableFault("the printer did not answer in time");
        cleanups.push(
          options.clock.after(options.answerTimeoutMs ?? defaultResponseTimeoutMs, () => fail(timeoutFault)),
        );
      };
      // With a document, the response timeout starts only after the upload; the caller watches the printer
      // during the upload.
      if (next === undefined) startResponseTimeout();
      let sending: Promise<void> | undefined;
      const send = (): void => {
        sending ??= sendBody(request, head, next, options.taken).then(() =>
          next === undefined ? undefined : startResponseTimeout(),
        );
        sending.catch(fail);
      };
      request.on("error", fail);
      request.on("close", () =>
        fail(createUnreachableFault("the printer closed the connection without an answer")),
      );
      request.on("upgrade", () =>
        fail(printerFault("the printer switched to another protocol", "never", "printer-garbled")),
      );
      request.on("continue", send);
      request.on("response", (response) => {
        response.on("error", fail);
        readResponse(response, message.requestId, options.maxAnswerBytes ?? defaultMaxResponseBytes)
          // If the printer reports success early, still wait until the whole document has been sent.
          .then(async (result) => {
            if (result.kind === "message" && isSuccess(result.message.code)) {
              send();
              await sending;
            }
            resolve(result);
          })
          .catch(fail);
      });
      if (expectContinue) {
        request.flushHeaders();
        cleanups.push(options.clock.after(continueWaitMs, send));
      } else send();
    });
  } finally {
    for (const cleanup of cleanups) cleanup();
    socket.destroy();
  }
}

async function sendBody(
  request: ReturnType<typeof httpRequest>,
  head: Uint8Array,
  next: NextChunk | undefined,
  onProgress: IppCallOptions["taken"],
): Promise<void> {
  const write = (bytes: Uint8Array): Promise<void> =>
    new Promise((resolve, reject) => request.write(bytes, (error) => (error ? reject(error) : resolve())));
  await write(head);
  let bytes = 0;
  for (let chunk = await next?.(); chunk !== undefined && !chunk.done; chunk = await next?.()) {
    if (request.destroyed) throw createUnreachableFault("the connection to the printer broke");
    if (chunk.value.length === 0) continue;
    await write(chunk.value);
    bytes += chunk.value.length;
    onProgress?.(bytes);
  }
  request.end();
}

async function readResponse(
  response: IncomingMessage,
  requestId: number,
  maxBytes: number,
): Promise<ExchangeResult> {
  if (response.statusCode !== 200) return { kind: "http", status: response.statusCode ?? 0 };
  const reader = new MessageReader(maxBytes, "empty");
  try {
    for await (const chunk of response) {
      const decoded = reader.push(chunk as Uint8Array);
      if (decoded === undefined) continue;
      const { message } = decoded;
      if (message.version[0] !== 1 && message.version[0] !== 2)
        throw printerFault("the printer answered in an unknown version of IPP", "never", "printer-garbled");
      if (message.requestId !== requestId)
        throw printerFault("the printer answered another request", "later", "printer-garbled");
      return { kind: "message", message };
    }
  } catch (error) {
    if (error instanceof BadMessage)
      throw printerFault("the printer's answer is no IPP message", "later", "printer-garbled", error);
    throw error;
  }
  throw printerFault("the printer's answer ended too early", "later", "printer-garbled");
}

/** Connects to the printer. For a secure target, also completes TLS and checks the certificate. */
async function connect(target: Target, options: IppCallOptions): Promise<Socket> {
  const { host, port } = target;
  const plain = connectPlain({ host, port, blockList: options.guard?.at(port) });
  const socket = target.secure
    ? connectTls({
        socket: plain,
        ...(isIP(host) === 0 ? { servername: host } : {}),
        rejectUnauthorized: false,
      })
    : plain;
  // Turn off Nagle's algorithm. The IPP attributes and the document are separate writes, and the second would
  // otherwise wait for the ACK of the first. With delayed ACKs that takes 40 ms.
  socket.setNoDelay(true);
  try {
    await waitUntilConnected(socket, target.secure ? "secureConnect" : "connect", options);
    if (target.secure) {
      const { fingerprint256 } = (socket as TLSSocket).getPeerCertificate();
      if (!fingerprint256 || !(await options.accept(target.authority, fingerprint256))) {
        throw printerFault(
          "the printer shows another certificate than before",
          "never",
          "certificate-changed",
        );
      }
    }
    return socket;
  } catch (error) {
    socket.destroy();
    throw error;
  }
}

function waitUntilConnected(
  socket: Socket,
  event: "connect" | "secureConnect",
  { clock, signal }: IppCallOptions,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const done = (error?: Fault): void => {
      stopTimer();
      signal.removeEventListener("abort", abort);
      if (error === undefined) resolve();
      else reject(error);
    };
    const abort = (): void => done(createUnreachableFault("the call was given up", signal.reason));
    const stopTimer = clock.after(connectTimeoutMs, () =>
      done(createUnreachableFault("the printer did not take the connection in time")),
    );
    socket.once(event, () => done());
    // This listener is never removed, so that an error while no other listener is attached cannot crash the
    // process.
    socket.on("error", (error) => done(createUnreachableFault("the printer cannot be reached", error)));
    socket.once("close", () => done(createUnreachableFault("the printer closed the connection")));
    signal.addEventListener("abort", abort, { once: true });
    if (signal.aborted) abort();
  });
}
