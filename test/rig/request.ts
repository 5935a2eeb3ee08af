// Sends one request to a box's API and classifies the outcome as done, certainly not done, or unknown. It
// never retries; the workload decides that.
import assert from "node:assert/strict";
import { type IncomingMessage, request } from "node:http";
import { defined } from "#domain/defined.ts";

/**
 * "refused": the box refused the request or certainly did nothing. "unknown": it may take effect now, later
 * or never.
 */
export type RequestOutcome = "done" | "refused" | "unknown";

export interface Answer {
  readonly outcome: RequestOutcome;
  /** The response body, if there was one. */
  readonly body?: Record<string, unknown>;
  /** Code of the refusal, the fault or the socket error. */
  readonly code?: string;
}

export interface RigRequest {
  readonly socket: string;
  readonly method: string;
  readonly path: string;
  readonly body?: object;
  /** Idempotency key. */
  readonly once?: string;
  /** Time limit, after which the result is unknown. */
  readonly timeoutMs?: number;
}

/** Default timeout: about as long as a user would wait. */
const defaultTimeoutMs = 20_000;
/** Socket errors that mean that no connection was made. */
const notReached: ReadonlySet<string> = new Set(["ECONNREFUSED", "ENOENT"]);
/** Fault codes that guarantee that nothing was written. */
const nothingWritten: ReadonlySet<string> = new Set(["store-unavailable", "overloaded"]);

export function sendRigRequest({
  socket,
  method,
  path,
  body,
  once,
  timeoutMs = defaultTimeoutMs,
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
        outcome: notReached.has(error.code ?? "") ? "refused" : "unknown",
        code: error.code ?? error.message,
      });
    const sent = request(
      { socketPath: socket, method, path, headers, agent: false, timeout: timeoutMs },
      (response) => {
        textOf(response).then(
          (answer) => resolve(classifyResponse(response.statusCode ?? 500, answer)),
          lost,
        );
      },
    );
    sent.on("timeout", () => sent.destroy(new Error("timeout")));
    sent.on("error", lost);
    sent.end(text);
  });
}

function classifyResponse(status: number, text: string): Answer {
  // Node itself answers so, when a daemon was paused for longer than it waits for a request's headers.
  if (status === 408 && text === "") return { outcome: "unknown", code: "request-timeout" };
  assert.notEqual(text, "", `an answer with the status ${status} is empty`);
  const body = JSON.parse(text) as Record<string, unknown>;
  if (status < 400) return { outcome: "done", body };
  const code = String(body["code"]);
  return {
    outcome: body["kind"] === "refusal" || nothingWritten.has(code) ? "refused" : "unknown",
    code,
    body,
  };
}

async function textOf(response: IncomingMessage): Promise<string> {
  const parts: Buffer[] = [];
  for await (const part of response) parts.push(part as Buffer);
  if (!response.complete) throw new Error("the answer broke off");
  return Buffer.concat(parts).toString();
}
