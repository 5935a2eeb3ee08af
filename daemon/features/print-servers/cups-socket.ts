// Sends IPP requests to the local CUPS server over its Unix socket, as root. Using `lpadmin` would expose
// passwords in the process list.
import type { IncomingMessage } from "node:http";
import { charsetAndLanguage, group, textOf } from "#ipp-protocol/build.ts";
import { encode, MessageReader } from "#ipp-protocol/codec.ts";
import { isSuccess } from "#ipp-protocol/codes.ts";
import { type Attribute, type Group, type Message, tags } from "#ipp-protocol/message.ts";
import { request } from "#runtime/outgoing/http-request.ts";

/** The response size limit, far above a list of several thousand queues. */
const maxResponseBytes = 64 * 1024 * 1024;
const responseTimeoutMs = 30_000;

/** Thrown when the CUPS server rejects a request or does not respond. */
export class CupsRefused extends Error {
  override readonly name = "CupsRefused";
  /**
   * True if the server explicitly refused. If false, it may have carried out the request before the
   * connection failed.
   */
  readonly isAnswer: boolean;
  constructor(
    message: string,
    { isAnswer = false, cause }: { readonly isAnswer?: boolean; readonly cause?: unknown } = {},
  ) {
    super(message, { cause });
    this.isAnswer = isAnswer;
  }
}

/**
 * Sends a request and returns the response's attribute groups, or throws {@link CupsRefused}. Requests must
 * be idempotent: they are retried once, because CUPS drops connections while reloading.
 */
export type CupsCall = (
  operation: number,
  attributes: readonly Attribute[],
  ...extraGroups: readonly Group[]
) => Promise<readonly Group[]>;

export const createCupsCall =
  (socketPath: string): CupsCall =>
  async (operation, attributes, ...extraGroups) => {
    const operationGroup = group(tags.operation, [...charsetAndLanguage("en"), ...attributes]);
    const message: Message = {
      version: [2, 0],
      code: operation,
      requestId: 1,
      groups: [operationGroup, ...extraGroups],
    };
    const { code, groups } = await send(socketPath, message).catch(() => send(socketPath, message));
    if (isSuccess(code)) return groups;
    throw new CupsRefused(textOf(groups[0], "status-message") ?? `IPP status 0x${code.toString(16)}`, {
      isAnswer: true,
    });
  };

function send(socketPath: string, message: Message): Promise<Message> {
  const body = encode(message);
  return new Promise((resolve, reject) => {
    const sent = request(
      {
        socketPath,
        method: "POST",
        path: "/admin/",
        agent: false,
        timeout: responseTimeoutMs,
        headers: {
          host: "localhost",
          "content-type": "application/ipp",
          "content-length": body.length,
          // The kernel tells cupsd the caller's identity; this header must name the same user.
          authorization: "PeerCred root",
          // Keep the connection open, because a server that closes first can discard its response.
          connection: "keep-alive",
        },
      },
      (response) => void readResponse(response).then(resolve, reject),
    );
    sent.on("timeout", () => sent.destroy(new CupsRefused("no answer")));
    sent.on("error", (error) =>
      reject(error instanceof CupsRefused ? error : new CupsRefused(error.message, { cause: error })),
    );
    sent.end(body);
  });
}

async function readResponse(response: IncomingMessage): Promise<Message> {
  if (response.statusCode !== 200) throw new CupsRefused(`HTTP ${response.statusCode}`);
  const reader = new MessageReader(maxResponseBytes, "empty");
  for await (const chunk of response) {
    const decoded = reader.push(chunk as Uint8Array);
    if (decoded) return decoded.message;
  }
  throw new CupsRefused("the answer ended too early");
}
