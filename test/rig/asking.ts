// Sends one request to a box's API, and says what is known of the act afterwards: done, surely not done, or unknown. Never repeats one by
// itself: that is the workload's decision.
import { type IncomingMessage, request } from "node:http";
import { defined } from "../../daemon/domain/defined.ts";

/** refused: the box said no, or surely did nothing. unknown: it may be done now, later, or never. */
export type Fate = "done" | "refused" | "unknown";

export interface Answer {
  readonly fate: Fate;
  /** Answer, where there was one. */
  readonly body?: Record<string, unknown>;
  /** The refusal's or fault's code, or the socket's. */
  readonly code?: string;
}

export interface RigRequest {
  readonly socket: string;
  readonly method: string;
  readonly path: string;
  readonly body?: object;
  /** Under this key it happens once. */
  readonly once?: string;
  /** Time limit, after which the result is unknown. */
  readonly timeoutMs?: number;
}

/** A person goes away after so long. */
const patienceMs = 20_000;
/** The connection was never made. */
const notReached: ReadonlySet<string> = new Set(["ECONNREFUSED", "ENOENT"]);
/** The box says that nothing was written. */
const nothingWritten: ReadonlySet<string> = new Set(["store-unavailable", "overloaded"]);

export function ask({
  socket,
  method,
  path,
  body,
  once,
  timeoutMs = patienceMs,
}: RigRequest): Promise<Answer> {
  const text = body === undefined ? undefined : JSON.stringify(body);
  const headers: Record<string, string> = {
    "accept-language": "en",
    ...(text === undefined
      ? {}
      : { "content-type": "application/json", "content-length": String(Buffer.byteLength(text)) }),
    ...defined({ "idempotency-key": once }),
  };
  return new Promise((resolve) => {
    const lost = (error: NodeJS.ErrnoException): void =>
      resolve({
        fate: notReached.has(error.code ?? "") ? "refused" : "unknown",
        code: error.code ?? error.message,
      });
    const sent = request(
      { socketPath: socket, method, path, headers, agent: false, timeout: timeoutMs },
      (response) => {
        textOf(response).then((answer) => resolve(judged(response.statusCode ?? 500, answer)), lost);
      },
    );
    sent.on("timeout", () => sent.destroy(new Error("timeout")));
    sent.on("error", lost);
    sent.end(text);
  });
}

function judged(status: number, text: string): Answer {
  const body = JSON.parse(text) as Record<string, unknown>;
  if (status < 400) return { fate: "done", body };
  const code = String(body["code"]);
  return { fate: body["kind"] === "refusal" || nothingWritten.has(code) ? "refused" : "unknown", code, body };
}

async function textOf(response: IncomingMessage): Promise<string> {
  const parts: Buffer[] = [];
  for await (const part of response) parts.push(part as Buffer);
  if (!response.complete) throw new Error("the answer broke off");
  return Buffer.concat(parts).toString();
}
