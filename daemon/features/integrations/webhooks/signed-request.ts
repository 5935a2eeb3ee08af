// Sends signed webhook requests following the Standard Webhooks specification: HMAC-SHA256 over id, timestamp
// and body.
import { createHmac } from "node:crypto";
import { ConnectionError } from "#domain/boxes/connection-failure.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Guard } from "#runtime/outgoing/address-guard.ts";
import { findBlockPage } from "#runtime/outgoing/block-page.ts";
import type { HttpClient } from "#runtime/outgoing/http-client.ts";

export interface SignedEvent {
  readonly id: string;
  readonly body: string;
}

/** The result of a delivery: the receiver's HTTP `status`, or the `problem` if there was no response. */
export interface WebhookAnswer {
  readonly status?: number;
  readonly problem?: string;
  /** Who refused the connection, as a line of `formatConnectionFailure`. */
  readonly told?: string;
}

export type PostWebhook = (url: string, secret: string, event: SignedEvent) => Promise<WebhookAnswer>;

/** The request timeout. Receivers should acknowledge an event first and process it afterwards. */
const timeoutMs = 15_000;
const secretPrefix = "whsec_";

/** Formats random bytes as a webhook secret: the prefix followed by base64. */
export const newWebhookSecret = (bytes: Uint8Array): string =>
  `${secretPrefix}${Buffer.from(bytes).toString("base64")}`;

/** Computes the `webhook-signature` header. `at` is in seconds since 1970. */
export function signWebhook(secret: string, { id, body }: SignedEvent, at: number): string {
  const key = Buffer.from(secret.slice(secretPrefix.length), "base64");
  return `v1,${createHmac("sha256", key).update(`${id}.${at}.${body}`).digest("base64")}`;
}

/** Creates the function that posts events. It does not follow redirects. */
export const createWebhookClient =
  ({ clock, http }: { readonly clock: Pick<Clock, "now">; readonly http: HttpClient }): PostWebhook =>
  async (url, secret, event) => {
    const at = Math.floor(clock.now() / 1000);
    const headers = {
      "content-type": "application/json",
      "webhook-id": event.id,
      "webhook-timestamp": String(at),
      "webhook-signature": signWebhook(secret, event, at),
    };
    try {
      const {
        status,
        headers: answered,
        close,
      } = await http.open(url, {
        method: "POST",
        headers,
        body: event.body,
        timeoutMs,
      });
      // The response body is ignored.
      close();
      // A receiver may well acknowledge an event with a page.
      const blocked = status >= 300 && findBlockPage(url, { status, headers: answered });
      return blocked ? { status, told: blocked.message } : { status };
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      return { problem: code ?? message, ...(error instanceof ConnectionError && { told: message }) };
    }
  };

/**
 * Checks whether a receiver's URL is allowed. Host names are resolved and checked later, on each connection.
 */
export function findReceiverProblem(
  guard: Pick<Guard, "refuses">,
  address: string,
): "own-address" | "no-receiver" | undefined {
  const reason = guard.refuses(targetOf(new URL(address)), false);
  return reason === undefined || reason === "own-address" ? reason : "no-receiver";
}

const targetOf = ({ hostname, port, protocol }: URL): { readonly host: string; readonly port: number } => ({
  host: hostname.replace(/^\[|\]$/g, ""),
  port: Number(port) || (protocol === "https:" ? 443 : 80),
});
