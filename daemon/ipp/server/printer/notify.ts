// Attributes for subscriptions (RFC 3995 §6, RFC 3996 §6).
import { integer, keyword, range, setOf } from "../../../ipp-protocol/build.ts";
import { tags } from "../../../ipp-protocol/message.ts";
import { events } from "../notify/events.ts";
import { eventLife, leases } from "../notify/subscriptions.ts";
import { mostEvents, usualEvents } from "../notify/subscription-attributes.ts";
import { description, type PrinterAttribute } from "./line.ts";

export const notify: readonly PrinterAttribute[] = [
  description("notify-pull-method-supported", () => keyword("notify-pull-method-supported", "ippget")),
  description("notify-events-default", () => keyword("notify-events-default", ...usualEvents)),
  description("notify-events-supported", () => setOf("notify-events-supported", tags.keyword, events)),
  description("notify-max-events-supported", () => integer("notify-max-events-supported", mostEvents)),
  description("notify-lease-duration-default", () => integer("notify-lease-duration-default", leases.usual)),
  description("notify-lease-duration-supported", () =>
    range("notify-lease-duration-supported", leases.least, leases.most),
  ),
  description("ippget-event-life", () => integer("ippget-event-life", eventLife)),
];
