// Sends one IPP request to a printer and reads the response, over HTTP/1.1 or TLS (RFC 8010 §4, RFC 7472).
// The response is untrusted input: anything wrong with it throws the Fault `printer-failed`. Each call opens
// its own connection, because when a kept-alive connection dies it is unclear whether the request was carried
// out.
import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { defined } from "#domain/defined.ts";
import { createPassingHabits, type KnownHabits } from "#domain/printers/printer-habits.ts";
import {
  createUnreachableFault,
  Fault,
  isFault,
  type PrinterTrouble,
  printerFault,
} from "#runtime/faults.ts";
import { request as httpRequest } from "#runtime/outgoing/http-request.ts";
import { BadMessage, encode, MessageReader } from "./codec.ts";
import { isSuccess } from "./codes.ts";
import {
  type ConnectOptions,
  connect,
  hasOldTls,
  LineDropped,
  parseTarget,
  type Target,
} from "./connection.ts";
import type { HttpLogin } from "./http-login.ts";
import type { Message } from "./message.ts";

export interface IppCallOptions extends ConnectOptions {
  /** What the printer demands of HTTP and TLS. The call follows these habits, and adds to them. */
  readonly habits?: KnownHabits;
  readonly login?: HttpLogin;
  /**
   * The document to send after the IPP message. It is not read until the printer is ready to receive it, and
   * never twice. Its iterator is always closed.
   */
  readonly document?: AsyncIterable<Uint8Array>;
  /** The document's length, for a printer that takes no chunks. */
  readonly measureDocument?: () => Promise<number>;
  /** Called with the total bytes sent so far, after each chunk of the document is written to the socket. */
  readonly taken?: (bytes: number) => void;
  readonly maxAnswerBytes?: number;
  /** Timeout from the last byte of the request to the end of the response's attributes. */
  readonly answerTimeoutMs?: number;
}

/** Sleeping printers have taken 10–20 s to send their first response. */
const defaultResponseTimeoutMs = 30_000;
/** A printer's full attributes, with media-col-database, are under 300 KB even on the largest devices. */
const defaultMaxResponseBytes = 1024 * 1024;
/** A client must not wait forever for 100 Continue (RFC 9110 §10.1.1). CUPS also waits 1 s. */
const continueWaitMs = 1_000;

/** Thrown when the printer answers with an HTTP status other than 200. */
export class HttpRefusal extends Fault {
  readonly httpStatus: number;
  /** Set if the document had been read, and the next request will meet what the printer demanded. */
  readonly isMended: boolean;

  constructor(httpStatus: number, trouble: PrinterTrouble, isMended: boolean) {
    super("printer-failed", `the printer answered with HTTP status ${httpStatus}`, {
      retry: trouble === "printer-busy" || trouble === "printer-error" ? "later" : "never",
      trouble,
    });
    this.httpStatus = httpStatus;
    this.isMended = isMended;
  }
}

/** Redirects are not followed, because a printer must not send us to other hosts. */
function troubleOfHttp(status: number, hasPassword: boolean): PrinterTrouble {
  if (status === 401) return hasPassword ? "printer-wrong-password" : "printer-wants-password";
  if (status === 404 || status === 405) return "printer-not-there";
  if (status === 413) return "printer-too-large";
  // Some printers respond with an empty 204 while they are busy with another job.
  if (status === 204 || status === 503) return "printer-busy";
  return status >= 500 ? "printer-error" : "printer-refuses";
}

/** One call's way of speaking to the printer. Each demand of the printer is met once. */
interface Call {
  readonly target: Target;
  readonly habits: KnownHabits;
  isEncrypted: boolean;
  hasMetChallenge: boolean;
  /** Set if the printer demands the length of the document. */
  documentBytes?: number | undefined;
}

/**
 * Sends a request, with its document if any, and returns the response. Throws the Fault `printer-failed`
 * unless a readable response arrives. The caller must check the IPP status.
 */
export async function sendIppRequest(
  uri: string,
  message: Message,
  options: IppCallOptions,
): Promise<Message> {
  const target = parseTarget(uri);
  const { habits = createPassingHabits() } = options;
  const isEncrypted = target.secure || habits.has("needs-tls");
  const call: Call = { target, habits, isEncrypted, hasMetChallenge: false };
  const document = options.document?.[Symbol.asyncIterator]();
  let hasReadDocument = false;
  const next: NextChunk | undefined =
    document &&
    (() => {
      hasReadDocument = true;
      return document.next();
    });
  try {
    for (;;) {
      if (habits.has("no-chunks")) call.documentBytes ??= await options.measureDocument?.();
      const result = await exchange(await connectForCall(call, options), call, message, options, next);
      if (result.kind === "message") return result.message;
      const isMended = meetDemand(call, result, options);
      if (isMended && !hasReadDocument) continue;
      if (call.isEncrypted && !target.secure) habits.learn("needs-tls");
      throw new HttpRefusal(result.status, troubleOfHttp(result.status, call.hasMetChallenge), isMended);
    }
  } finally {
    document?.return?.()?.catch(() => undefined);
  }
}

/** Changes the call to meet what an HTTP status demands. Returns false if there is nothing left to change. */
function meetDemand(call: Call, { status, challenge = "" }: HttpAnswer, options: IppCallOptions): boolean {
  const { habits } = call;
  if (status === 426 && !call.isEncrypted) call.isEncrypted = true;
  else if (
    status === 401 &&
    !call.hasMetChallenge &&
    options.login?.noteChallenge(challenge, call.isEncrypted)
  )
    call.hasMetChallenge = true;
  else if (status === 417 && expectsContinue(call, options)) habits.learn("no-expect");
  else if (refusalsOfChunks.includes(status) && options.measureDocument && !habits.has("no-chunks"))
    habits.learn("no-chunks");
  else return false;
  return true;
}

/** Bad Request, Length Required and Not Implemented (RFC 9112 §6.1, §6.3). */
const refusalsOfChunks: readonly number[] = [400, 411, 501];

/** A printer that takes no chunks speaks HTTP/1.0, which has no Expect either. */
const expectsContinue = ({ habits }: Call, { document }: IppCallOptions): boolean =>
  document !== undefined && !habits.has("no-expect") && !habits.has("no-chunks");

/** Connects, with the older versions of TLS only if the current ones have failed. */
async function connectForCall(
  { target, habits, isEncrypted }: Call,
  options: ConnectOptions,
): Promise<Socket> {
  if (!isEncrypted) return connect(target, "none", options);
  const hasFailedAtTls = (error: unknown): boolean =>
    isFault(error) && error.trouble === "printer-tls-failed";
  try {
    const socket = await connect(target, habits.has("old-tls") ? "old" : "current", options).catch(
      (error: unknown) => {
        if (habits.has("old-tls") || !(hasFailedAtTls(error) || error instanceof LineDropped)) throw error;
        return connect(target, "old", options);
      },
    );
    if (hasOldTls(socket)) habits.learn("old-tls");
    else habits.forget("old-tls");
    if (!target.secure) habits.learn("needs-tls");
    return socket;
  } catch (error) {
    // Somebody may have switched the printer's encryption off. If not, it will demand it again.
    if (hasFailedAtTls(error)) habits.forget("needs-tls");
    throw error;
  }
}

interface HttpAnswer {
  readonly kind: "http";
  readonly status: number;
  readonly challenge: string | undefined;
}
type ExchangeResult = { readonly kind: "message"; readonly message: Message } | HttpAnswer;
type NextChunk = () => Promise<IteratorResult<Uint8Array>>;

function buildHeaders(
  call: Call,
  headBytes: number,
  options: IppCallOptions,
): Record<string, string | number> {
  const { document, login } = options;
  const bodyBytes = document === undefined ? 0 : call.documentBytes;
  return {
    host: call.target.authority,
    "content-type": "application/ipp",
    "user-agent": "Quoin",
    connection: "close",
    ...(bodyBytes === undefined
      ? { "transfer-encoding": "chunked" }
      : { "content-length": headBytes + bodyBytes }),
    ...(expectsContinue(call, options) ? { expect: "100-continue" } : {}),
    ...defined({ authorization: login?.authorize(call.target.path, call.isEncrypted) }),
  };
}

async function exchange(
  socket: Socket,
  call: Call,
  message: Message,
  options: IppCallOptions,
  next: NextChunk | undefined,
): Promise<ExchangeResult> {
  const cleanups: (() => void)[] = [];
  // An exchange that has ended must not take the start of the document from the one that follows it.
  const nextWhileOpen = next && (() => (socket.destroyed ? Promise.reject(new LineDropped()) : next()));
  try {
    return await new Promise<ExchangeResult>((resolve, reject) => {
      const fail = (error: unknown): void => reject(describeBrokenCall(error));
      const abort = (): void => fail(createUnreachableFault("the call was given up", options.signal.reason));
      options.signal.addEventListener("abort", abort, { once: true });
      cleanups.push(() => options.signal.removeEventListener("abort", abort));
      if (options.signal.aborted) return abort();

      const head = encode(message);
      const request = httpRequest({
        createConnection: () => socket,
        method: "POST",
        path: call.target.path,
        headers: buildHeaders(call, head.length, options),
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
        sending ??= sendBody(request, head, nextWhileOpen, options.taken).then(() =>
          next === undefined ? undefined : startResponseTimeout(),
        );
        sending.catch(fail);
      };
      request.on("error", fail);
      request.on("close", () => fail(new LineDropped()));
      request.on("upgrade", () =>
        fail(printerFault("the printer switched to another protocol", "never", "printer-garbled")),
      );
      request.on("continue", send);
      request.on("response", (response) => {
        response.on("error", fail);
        if (response.httpVersion === "1.0") call.habits.learn("no-chunks");
        readResponse(response, options.maxAnswerBytes ?? defaultMaxResponseBytes)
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
      if (expectsContinue(call, options)) {
        request.flushHeaders();
        cleanups.push(options.clock.after(continueWaitMs, send));
      } else send();
    });
  } finally {
    for (const cleanup of cleanups) cleanup();
    socket.destroy();
  }
}

/** Node's parser of HTTP has codes that begin with `HPE_`. */
function describeBrokenCall(error: unknown): Fault {
  if (isFault(error)) return error;
  return (error as NodeJS.ErrnoException | undefined)?.code?.startsWith("HPE_")
    ? printerFault("the printer's answer is no HTTP", "later", "printer-garbled", error)
    : new LineDropped(error);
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
    if (request.destroyed) throw new LineDropped();
    if (chunk.value.length === 0) continue;
    await write(chunk.value);
    bytes += chunk.value.length;
    onProgress?.(bytes);
  }
  request.end();
}

/** The request's id is not compared: the connection has no other request, and some printers answer with 0. */
async function readResponse(response: IncomingMessage, maxBytes: number): Promise<ExchangeResult> {
  const { statusCode: status = 0, headers } = response;
  if (status !== 200) return { kind: "http", status, challenge: headers["www-authenticate"] };
  const reader = new MessageReader(maxBytes, "empty");
  try {
    for await (const chunk of response) {
      const decoded = reader.push(chunk as Uint8Array);
      if (decoded === undefined) continue;
      const { message } = decoded;
      if (message.version[0] !== 1 && message.version[0] !== 2)
        throw printerFault("the printer answered in an unknown version of IPP", "never", "printer-garbled");
      return { kind: "message", message };
    }
  } catch (error) {
    if (error instanceof BadMessage)
      throw printerFault("the printer's answer is no IPP message", "later", "printer-garbled", error);
    throw error;
  }
  throw printerFault("the printer's answer ended too early", "later", "printer-garbled");
}
