// Result of a request to another box: its answer, or what is known of a request that was not answered.
import type { ClientRequest, IncomingMessage } from "node:http";
import { AmbiguousOutcome, StoreUnavailable } from "./store.ts";
import { errorMessage } from "./error-message.ts";

export interface PeerReply {
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  /** Ends with an error when the box falls silent amid it. */
  readonly body: AsyncIterable<Buffer>;
  /** Throws {@link AmbiguousOutcome} where what came is no whole JSON. */
  json<T>(): Promise<T>;
}

/** The other box refused: it did nothing. */
export class RequestRejected extends StoreUnavailable {
  readonly code: string;
  constructor(code: string, problem: string) {
    super(problem);
    this.code = code;
  }
}

interface ReplyOptions {
  readonly clock: { after(ms: number, act: () => void): () => void };
  /** Until the answer begins. */
  readonly timeoutMs: number;
  readonly node: string;
}

/** Nothing is heard amid an answer for so long: the other side hangs. Feeds say something more often. */
const silenceMs = 15_000;
const longestJson = 16 * 1024 * 1024;

/** Waits for the reply to a request. A request surely did not leave where there was no connection, or one that was not secured. */
export async function replyOf(
  sending: ClientRequest,
  { clock, timeoutMs, node }: ReplyOptions,
): Promise<PeerReply> {
  let sent = false;
  sending.once("socket", (socket) => {
    // A kept connection is secured already; of a new one nothing leaves before it is.
    if (
      socket.connecting ||
      !("encrypted" in socket) ||
      (socket as { secureConnecting?: boolean }).secureConnecting
    )
      socket.once("secureConnect", () => (sent = true));
    else sent = true;
  });
  const late = clock.after(timeoutMs, () => sending.destroy(new Error(`no answer within ${timeoutMs} ms`)));
  try {
    const answer = await new Promise<IncomingMessage>((resolve, reject) => {
      sending.once("response", resolve);
      sending.on("error", reject);
    });
    answer.setTimeout(silenceMs, () => answer.destroy(new Error(`nothing was heard for ${silenceMs} ms`)));
    const { statusCode = 500 } = answer;
    if (statusCode < 400) return reply(answer);
    const { code = "fault", problem = `answer ${statusCode}` } = await readJson<{
      code?: string;
      problem?: string;
    }>(answer);
    // A box that fails amid a request may have carried it out.
    throw statusCode < 500 ? new RequestRejected(code, problem) : new AmbiguousOutcome(problem);
  } catch (error) {
    if (error instanceof StoreUnavailable || error instanceof AmbiguousOutcome) throw error;
    const why = `the box ${node} did not answer: ${errorMessage(error)}`;
    throw sent ? new AmbiguousOutcome(why, { cause: error }) : new StoreUnavailable(why, { cause: error });
  } finally {
    late();
  }
}

const reply = (answer: IncomingMessage): PeerReply => ({
  headers: answer.headers,
  body: answer as AsyncIterable<Buffer>,
  json: () => readJson(answer),
});

async function readJson<T>(answer: IncomingMessage): Promise<T> {
  const parts: Buffer[] = [];
  let length = 0;
  try {
    for await (const part of answer as AsyncIterable<Buffer>) {
      length += part.length;
      if (length > longestJson) throw new RangeError(`an answer of more than ${longestJson} bytes`);
      parts.push(part);
    }
    return JSON.parse(Buffer.concat(parts).toString()) as T;
  } catch (error) {
    answer.destroy();
    throw new AmbiguousOutcome(`the answer was not whole: ${errorMessage(error)}`, { cause: error });
  }
}
