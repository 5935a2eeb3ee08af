// Reads a group of subscription attributes, or answers the status that says why it cannot be (RFC 3995 §5.3).
import { defined } from "../../../domain/defined.ts";
import { find, firstOf, numberOf, textOf, textsOf } from "../../../ipp-protocol/build.ts";
import { statuses } from "../../../ipp-protocol/codes.ts";
import type { Group } from "../../../ipp-protocol/message.ts";
import { type EventName, events } from "./events.ts";
import type { SubscriptionRequest } from "./subscriptions.ts";

/** RFC 3995 §5.3.3.4: where a client names none. */
export const usualEvents = ["job-completed"] as const satisfies readonly EventName[];
export const mostEvents = events.length;
/** RFC 3995 §5.3.3.6. */
const mostUserData = 63;

/** Reads the subscription that a client asks for; a number is the status that refuses it. Only `ippget` is offered. */
export function readWish(
  from: Group,
  about: Pick<SubscriptionRequest, "queue" | "job" | "userAgent">,
  language: string,
): SubscriptionRequest | number {
  // Push is refused: with an address to call, a client could make the box connect to any host.
  if (find(from, "notify-recipient-uri") !== undefined) return statuses.uriSchemeNotSupported;
  if (textOf(from, "notify-pull-method") !== "ippget") return statuses.attributesOrValuesNotSupported;
  const asked = find(from, "notify-events") === undefined ? usualEvents : textsOf(from, "notify-events");
  const wanted = events.filter((event) => (asked as readonly string[]).includes(event));
  if (wanted.length === 0) return statuses.attributesOrValuesNotSupported;
  const userData = firstOf(from, "notify-user-data")?.value;
  const lease = numberOf(from, "notify-lease-duration");
  if (lease !== undefined && lease < 0) return statuses.badRequest;
  return {
    ...about,
    events: wanted,
    language: textOf(from, "notify-natural-language") ?? language,
    ...defined({ lease }),
    ...(userData instanceof Uint8Array ? { userData: userData.slice(0, mostUserData) } : {}),
  };
}
