// Parses a group of subscription attributes into a request, or returns the IPP status that refuses it (RFC
// 3995 §5.3).
import { defined } from "#domain/defined.ts";
import { findAttribute, firstValueOf, numberOf, textOf, textsOf } from "#ipp-protocol/build.ts";
import { statuses } from "#ipp-protocol/codes.ts";
import type { Group } from "#ipp-protocol/message.ts";
import { type EventName, eventNames } from "./events.ts";
import type { SubscriptionRequest } from "./subscriptions.ts";

/** The events to subscribe to when a client names none (RFC 3995 §5.3.3.4). */
export const defaultEvents = ["job-completed"] as const satisfies readonly EventName[];
export const maxEvents = eventNames.length;
/** Maximum length of `notify-user-data` (RFC 3995 §5.3.3.6). */
const maxUserDataBytes = 63;

/**
 * Parses the subscription that a client asks for. A numeric result is the IPP status that refuses it. Only
 * `ippget` (polling) is supported.
 */
export function parseSubscriptionRequest(
  from: Group,
  target: Pick<SubscriptionRequest, "queue" | "job" | "userAgent">,
  language: string,
): SubscriptionRequest | number {
  // Push notifications are refused, because a client could use them to make the box connect to any host.
  if (findAttribute(from, "notify-recipient-uri") !== undefined) return statuses.uriSchemeNotSupported;
  if (textOf(from, "notify-pull-method") !== "ippget") return statuses.attributesOrValuesNotSupported;
  const requestedEvents =
    findAttribute(from, "notify-events") === undefined ? defaultEvents : textsOf(from, "notify-events");
  const supportedEvents = eventNames.filter((event) =>
    (requestedEvents as readonly string[]).includes(event),
  );
  if (supportedEvents.length === 0) return statuses.attributesOrValuesNotSupported;
  const userData = firstValueOf(from, "notify-user-data")?.value;
  const lease = numberOf(from, "notify-lease-duration");
  if (lease !== undefined && lease < 0) return statuses.badRequest;
  return {
    ...target,
    events: supportedEvents,
    language: textOf(from, "notify-natural-language") ?? language,
    ...defined({ lease }),
    ...(userData instanceof Uint8Array ? { userData: userData.slice(0, maxUserDataBytes) } : {}),
  };
}
