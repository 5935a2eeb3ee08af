// Signed requests to receivers of webhooks, as Standard Webhooks has it: HMAC-SHA256 over id, time and body.
import { createHmac } from "node:crypto";
import { type ClientRequest, type IncomingMessage, request as requestPlain } from "node:http";
import { request as requestSafe } from "node:https";
import { type BlockList, connect as connectPlain } from "node:net";
import { connect as connectTls } from "node:tls";
import type { Guard } from "../printing/printers/drivers/guard.ts";
import type { Clock } from "../runtime/clock.ts";

export interface SignedEvent {
  readonly id: string;
  readonly body: string;
}

/** `status`: the receiver's answer. Absent: none came, for the reason in `problem`. */
export interface WebhookAnswer {
  readonly status?: number;
  readonly problem?: string;
}

export type PostWebhook = (url: string, secret: string, event: SignedEvent) => Promise<WebhookAnswer>;

/** A receiver takes an event, and works on it afterwards. */
const patienceMs = 15_000;
const secretPrefix = "whsec_";

/** Writes random bytes as the secret of a webhook: its prefix, then base64. */
export const newWebhookSecret = (bytes: Uint8Array): string => `${secretPrefix}${Buffer.from(bytes).toString("base64")}`;

/** Value of the header `webhook-signature`. `at`: seconds since 1970. */
export function signature(secret: string, { id, body }: SignedEvent, at: number): string {
  const key = Buffer.from(secret.slice(secretPrefix.length), "base64");
  return `v1,${createHmac("sha256", key).update(`${id}.${at}.${body}`).digest("base64")}`;
}

/** Connections are checked by the address that a name led to. Redirects are not followed. */
export const webhookClient =
  ({ clock, guard }: { readonly clock: Clock; readonly guard: { at(port: number): BlockList } }): PostWebhook =>
  async (url, secret, event) => {
    const at = Math.floor(clock.now() / 1000);
    const headers = {
      ...{ "content-type": "application/json", "content-length": String(Buffer.byteLength(event.body)), "user-agent": "Quoin" },
      ...{ "webhook-id": event.id, "webhook-timestamp": String(at), "webhook-signature": signature(secret, event, at) },
    };
    try {
      const asked = open(new URL(url), { method: "POST", headers, signal: clock.timeout(patienceMs) }, guard);
      const answered = new Promise<IncomingMessage>((resolve, reject) => asked.once("response", resolve).on("error", reject));
      asked.end(event.body);
      const answer = await answered;
      // Its text is of no interest.
      answer.on("error", () => undefined).destroy();
      return { status: answer.statusCode ?? 0 };
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      return { problem: code ?? message };
    }
  };

/** A name is looked up with each connection, and judged then. */
export function refusesReceiver(guard: Pick<Guard, "refuses">, address: string): "own-address" | "no-receiver" | undefined {
  const why = guard.refuses(targetOf(new URL(address)), false);
  return why === undefined || why === "own-address" ? why : "no-receiver";
}

const targetOf = ({ hostname, port, protocol }: URL): { readonly host: string; readonly port: number } => ({
  host: hostname.replace(/^\[|\]$/g, ""),
  port: Number(port) || (protocol === "https:" ? 443 : 80),
});

interface Options {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly signal: AbortSignal;
}

function open(url: URL, options: Options, guard: { at(port: number): BlockList }): ClientRequest {
  const isSafe = url.protocol === "https:";
  const { host, port } = targetOf(url);
  const plain = () => connectPlain({ host, port, blockList: guard.at(port) });
  if (!isSafe) return requestPlain(url, { ...options, createConnection: plain });
  return requestSafe(url, { ...options, createConnection: () => connectTls({ socket: plain(), servername: host, host }) });
}
