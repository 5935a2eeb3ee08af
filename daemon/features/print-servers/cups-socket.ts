// Asks a CUPS server on this machine over its socket, as root: `lpadmin` would show passwords to every process of the machine.
import { type IncomingMessage, request } from "node:http";
import { group, languageOf, textOf } from "../../ipp-protocol/build.ts";
import { encode, MessageReader } from "../../ipp-protocol/codec.ts";
import { isSuccess } from "../../ipp-protocol/codes.ts";
import { type Attribute, type Group, type Message, tags } from "../../ipp-protocol/message.ts";

/** Lists of some thousand queues stay far below. */
const longestAnswer = 64 * 1024 * 1024;
const answerTimeoutMs = 30_000;

/** The server refused, or none answers. */
export class CupsRefused extends Error {
  override readonly name = "CupsRefused";
  /** False where it may have done what was asked, and stopped before it answered. */
  readonly isAnswer: boolean;
  constructor(
    message: string,
    { isAnswer = false, cause }: { readonly isAnswer?: boolean; readonly cause?: unknown } = {},
  ) {
    super(message, { cause });
    this.isAnswer = isAnswer;
  }
}

/** Answers the groups of a successful answer. Throws {@link CupsRefused}. Every request may be sent twice: a server that loads its settings drops connections. */
export type CupsCall = (
  operation: number,
  attributes: readonly Attribute[],
  ...more: readonly Group[]
) => Promise<readonly Group[]>;

export const cupsAt =
  (socketPath: string): CupsCall =>
  async (operation, attributes, ...more) => {
    const operationGroup = group(tags.operation, [...languageOf("en"), ...attributes]);
    const message: Message = {
      version: [2, 0],
      code: operation,
      requestId: 1,
      groups: [operationGroup, ...more],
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
        timeout: answerTimeoutMs,
        headers: {
          host: "localhost",
          "content-type": "application/ipp",
          "content-length": body.length,
          // The kernel tells cupsd who asks; this names the same user.
          authorization: "PeerCred root",
          // A server that closes first may take its answer back with the connection.
          connection: "keep-alive",
        },
      },
      (response) => void answerOf(response).then(resolve, reject),
    );
    sent.on("timeout", () => sent.destroy(new CupsRefused("no answer")));
    sent.on("error", (error) =>
      reject(error instanceof CupsRefused ? error : new CupsRefused(error.message, { cause: error })),
    );
    sent.end(body);
  });
}

async function answerOf(response: IncomingMessage): Promise<Message> {
  if (response.statusCode !== 200) throw new CupsRefused(`HTTP ${response.statusCode}`);
  const reader = new MessageReader(longestAnswer, "empty");
  for await (const chunk of response) {
    const decoded = reader.push(chunk as Uint8Array);
    if (decoded) return decoded.message;
  }
  throw new CupsRefused("the answer ended too early");
}
