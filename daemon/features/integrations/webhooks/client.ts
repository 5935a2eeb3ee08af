// Signed requests to receivers of webhooks, as Standard Webhooks has it: HMAC-SHA256 over id, time and body.
import { createHmac } from "node:crypto";
import type { HttpClient } from "../../../runtime/outgoing/http-client.ts";
import type { Guard } from "../../../runtime/outgoing/guard.ts";
import type { Clock } from "../../../runtime/clock.ts";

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
export const newWebhookSecret = (bytes: Uint8Array): string =>
  `${secretPrefix}${Buffer.from(bytes).toString("base64")}`;

/** Value of the header `webhook-signature`. `at`: seconds since 1970. */
export function signature(secret: string, { id, body }: SignedEvent, at: number): string {
  const key = Buffer.from(secret.slice(secretPrefix.length), "base64");
  return `v1,${createHmac("sha256", key).update(`${id}.${at}.${body}`).digest("base64")}`;
}

/** Redirects are not followed. */
export const webhookClient =
  ({ clock, http }: { readonly clock: Pick<Clock, "now">; readonly http: HttpClient }): PostWebhook =>
  async (url, secret, event) => {
    const at = Math.floor(clock.now() / 1000);
    const headers = {
      "content-type": "application/json",
      "webhook-id": event.id,
      "webhook-timestamp": String(at),
      "webhook-signature": signature(secret, event, at),
    };
    try {
      const { status, close } = await http.open(url, {
        method: "POST",
        headers,
        body: event.body,
        timeoutMs: patienceMs,
      });
      // Its text is of no interest.
      close();
      return { status };
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      return { problem: code ?? message };
    }
  };

/** A name is looked up with each connection, and judged then. */
export function refusesReceiver(
  guard: Pick<Guard, "refuses">,
  address: string,
): "own-address" | "no-receiver" | undefined {
  const why = guard.refuses(targetOf(new URL(address)), false);
  return why === undefined || why === "own-address" ? why : "no-receiver";
}

const targetOf = ({ hostname, port, protocol }: URL): { readonly host: string; readonly port: number } => ({
  host: hostname.replace(/^\[|\]$/g, ""),
  port: Number(port) || (protocol === "https:" ? 443 : 80),
});
