// Waits for another box's response, and classifies a failed request as certainly not executed or as outcome
// unknown.
import type { ClientRequest, IncomingMessage } from "node:http";
import { errorMessage } from "../error-message.ts";
import { AmbiguousOutcome, StoreUnavailable } from "../store.ts";

export interface PeerReply {
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  /** Throws if the other box stops sending in the middle of the body. */
  readonly body: AsyncIterable<Buffer>;
  /** Throws {@link AmbiguousOutcome} if the body is not complete JSON. */
  json<T>(): Promise<T>;
}

/** The other box rejected the request and did nothing. */
export class RequestRejected extends StoreUnavailable {
  readonly code: string;
  constructor(code: string, problem: string) {
    super(problem);
    this.code = code;
  }
}

interface ReplyOptions {
  readonly clock: { after(ms: number, act: () => void): () => void };
  /** Timeout until the response starts. */
  readonly timeoutMs: number;
  readonly node: string;
}

/**
 * After this long without data during a response, the other box is taken to hang. Feeds send heartbeats more
 * often.
 */
const silenceMs = 15_000;
const maxJsonBytes = 16 * 1024 * 1024;

/**
 * Waits for the reply to a request. If it fails before a TLS connection was established, the request is
 * treated as never sent.
 */
export async function awaitReply(
  outgoing: ClientRequest,
  { clock, timeoutMs, node }: ReplyOptions,
): Promise<PeerReply> {
  let sent = false;
  outgoing.once("socket", (socket) => {
    // A reused connection is already secure; a new one sends nothing until its handshake is done.
    if (
      socket.connecting ||
      !("encrypted" in socket) ||
      (socket as { secureConnecting?: boolean }).secureConnecting
    )
      socket.once("secureConnect", () => (sent = true));
    else sent = true;
  });
  const cancelTimeout = clock.after(timeoutMs, () =>
    outgoing.destroy(new Error(`no answer within ${timeoutMs} ms`)),
  );
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      outgoing.once("response", resolve);
      outgoing.on("error", reject);
    });
    response.setTimeout(silenceMs, () =>
      response.destroy(new Error(`nothing was heard for ${silenceMs} ms`)),
    );
    const { statusCode = 500 } = response;
    if (statusCode < 400) return toPeerReply(response);
    const { code = "fault", problem = `answer ${statusCode}` } = await readJson<{
      code?: string;
      problem?: string;
    }>(response);
    // A box that fails during a request may have carried it out.
    throw statusCode < 500 ? new RequestRejected(code, problem) : new AmbiguousOutcome(problem);
  } catch (error) {
    if (error instanceof StoreUnavailable || error instanceof AmbiguousOutcome) throw error;
    const message = `the box ${node} did not answer: ${errorMessage(error)}`;
    throw sent
      ? new AmbiguousOutcome(message, { cause: error })
      : new StoreUnavailable(message, { cause: error });
  } finally {
    cancelTimeout();
  }
}

const toPeerReply = (response: IncomingMessage): PeerReply => ({
  headers: response.headers,
  body: response as AsyncIterable<Buffer>,
  json: () => readJson(response),
});

async function readJson<T>(response: IncomingMessage): Promise<T> {
  const parts: Buffer[] = [];
  let length = 0;
  try {
    for await (const part of response as AsyncIterable<Buffer>) {
      length += part.length;
      if (length > maxJsonBytes) throw new RangeError(`an answer of more than ${maxJsonBytes} bytes`);
      parts.push(part);
    }
    return JSON.parse(Buffer.concat(parts).toString()) as T;
  } catch (error) {
    response.destroy();
    throw new AmbiguousOutcome(`the answer was not whole: ${errorMessage(error)}`, { cause: error });
  }
}
