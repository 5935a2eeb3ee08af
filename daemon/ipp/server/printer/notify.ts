// Attributes for subscriptions (RFC 3995 §6, RFC 3996 §6).
import { integer, keyword, range, setOf } from "#ipp-protocol/build.ts";
import { tags } from "#ipp-protocol/message.ts";
import { eventNames } from "../notify/events.ts";
import { defaultEvents, maxEvents } from "../notify/subscription-attributes.ts";
import { eventLifeSeconds, leaseSeconds } from "../notify/subscriptions.ts";
import { declareDescription, type PrinterAttribute } from "./attribute-types.ts";

export const subscriptionSupportAttributes: readonly PrinterAttribute[] = [
  declareDescription("notify-pull-method-supported", () => keyword("notify-pull-method-supported", "ippget")),
  declareDescription("notify-events-default", () => keyword("notify-events-default", ...defaultEvents)),
  declareDescription("notify-events-supported", () =>
    setOf("notify-events-supported", tags.keyword, eventNames),
  ),
  declareDescription("notify-max-events-supported", () => integer("notify-max-events-supported", maxEvents)),
  declareDescription("notify-lease-duration-default", () =>
    integer("notify-lease-duration-default", leaseSeconds.usual),
  ),
  declareDescription("notify-lease-duration-supported", () =>
    range("notify-lease-duration-supported", leaseSeconds.min, leaseSeconds.max),
  ),
  declareDescription("ippget-event-life", () => integer("ippget-event-life", eventLifeSeconds)),
];
