// HTTP requests to clouds: servers of the site are reached, never this box, the other boxes, or addresses that configure a cloud's machines.
// The connection itself is checked, whatever the name led to. Redirects are not followed.
import { type IncomingMessage, request as requestPlain } from "node:http";
import { request as requestSafe } from "node:https";
import { type BlockList, connect, isIP } from "node:net";
import { connect as connectTls } from "node:tls";
import { type Refusal, refuse } from "../domain/refusal.ts";
import type { Log } from "../runtime/log.ts";

export interface CloudRequestParts {
  readonly guard: { at(port: number): BlockList };
  readonly log: Pick<Log, "warn">;
}

export interface CloudRequest {
  readonly method: "GET" | "POST" | "DELETE" | "PROPFIND";
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

export type CloudClient = (address: string, request: CloudRequest) => Promise<IncomingMessage | Refusal>;

/** A cloud that is silent for longer is away. */
const silenceMs = 20_000;

export const cloudClient =
  ({ guard, log }: CloudRequestParts): CloudClient =>
  (address, { method, headers = {}, body }) => {
    const url = new URL(address);
    const isSafe = url.protocol === "https:";
    const port = Number(url.port || (isSafe ? 443 : 80));
    const host = url.hostname.replace(/^\[|\]$/g, "");
    const createConnection = () => {
      const socket = connect({ host, port, blockList: guard.at(port) });
      return isSafe ? connectTls({ socket, ...(isIP(host) === 0 ? { servername: host } : {}) }) : socket;
    };
    return new Promise((resolve) => {
      const sent = {
        "user-agent": "Quoin",
        ...headers,
        ...(body === undefined ? {} : { "content-length": String(Buffer.byteLength(body)) }),
      };
      const asked = (isSafe ? requestSafe : requestPlain)(url, { method, headers: sent, createConnection });
      asked.setTimeout(silenceMs, () => asked.destroy(new Error("the cloud is silent")));
      asked.once("response", resolve);
      asked.on("error", (error: NodeJS.ErrnoException) => {
        const isOwn = error.code === "ERR_IP_BLOCKED";
        log.warn(isOwn ? "the cloud's address is not one to connect to" : "the cloud cannot be reached", { host, error });
        resolve(refuse(isOwn ? "cloud-address" : "cloud-silent"));
      });
      asked.end(body);
    });
  };

/** Reads an answer as text; undefined where it is longer than `most` bytes. The rest is not read. */
export async function textOf(answer: IncomingMessage, most: number): Promise<string | undefined> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of answer as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > most) return undefined;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}
