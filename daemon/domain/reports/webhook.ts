// Webhooks: URLs that are notified of each ledger event, in order.
import type { BoxId } from "../ids.ts";

export const webhookTopics = ["jobs", "money"] as const;
export type WebhookTopic = (typeof webhookTopics)[number];

export interface Delivery {
  /** Stays the same across retries, so that receivers can detect duplicates. */
  readonly id: string;
  /** The `seq` of the event's ledger row. */
  readonly row: number;
  readonly type: string;
  readonly at: number;
  /** The HTTP status; absent if there was no response. */
  readonly status?: number;
  readonly tries: number;
}

export interface WebhookFailure {
  readonly since: number;
  readonly tries: number;
  /** Time of the next attempt, ms since 1970. */
  readonly next: number;
  readonly status?: number;
  /** The system's error message, if there was no response. */
  readonly problem?: string;
  /** Who refused the connection, as a line of `formatConnectionFailure`. */
  readonly told?: string;
}

export interface Webhook {
  readonly id: string;
  /** The receiver's address. If it has a user name and password, `sealedUrl` has them and this does not. */
  readonly url: string;
  /** The whole address, encrypted. Only voters have it and `secret`; see `daemon/state/access/voter-secrets.ts`. */
  readonly sealedUrl?: string;
  readonly topics: readonly WebhookTopic[];
  /** The signing secret, encrypted. */
  readonly secret: string;
  readonly createdAt: number;
  /** The last ledger row that was delivered, or skipped because it matches no topic. */
  readonly upTo: number;
  /** The box that delivers this webhook, and when it last renewed its claim to do so. */
  readonly sender?: { readonly box: BoxId; readonly at: number };
  readonly failure?: WebhookFailure;
  /** The most recent deliveries, newest first. */
  readonly last?: readonly Delivery[];
}

export const maxWebhooks = 20;
export const maxKeptDeliveries = 20;

/**
 * How long a box's claim to deliver a webhook is valid. If the box does not renew it in time, another box takes
 * over.
 */
export const webhookLeaseMs = 2 * 60_000;
