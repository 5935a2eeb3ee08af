// Builds the attributes of an event notification (RFC 3995 §9): the subscription, the event, and the state of
// the job or queue.
import { isEnded } from "#domain/jobs/job-phase.ts";
import type { Queue } from "#domain/printers/printing.ts";
import {
  attribute,
  boolean,
  dateTime,
  enumeration,
  group,
  integer,
  keyword,
  setOf,
  text,
  uri,
} from "#ipp-protocol/build.ts";
import { jobStates, printerStates } from "#ipp-protocol/codes.ts";
import { type Attribute, type Group, tags } from "#ipp-protocol/message.ts";
import { fill, type Key } from "#words/index.ts";
import { type Caller, titleForCaller } from "../caller-job-access.ts";
import { stateForClient } from "../client-quirks.ts";
import { truncateUtf8 } from "../responses.ts";
import { queuePath } from "../target.ts";
import type { QueueEvent } from "./events.ts";
import type { EventNotification, Subscription } from "./subscriptions.ts";

/**
 * Builds the event notification group for a subscriber. `base` is `ipp://host:port` as this client reaches
 * the box. Without a `reader` who may access it, a job is described by its number and state alone.
 */
export function buildNotificationGroup(
  subscription: Subscription,
  { sequence, event, queueEvent }: EventNotification,
  base: string,
  queue: Queue,
  reader: Caller | undefined,
): Group {
  const { language } = subscription;
  const { at, job, printerState } = queueEvent;
  // Report the most specific event name, even if the client subscribed to a general one.
  const [specificEvent = event] = queueEvent.events;
  const message = fill(language, `event.${specificEvent}` as Key, {
    title: job === undefined ? "" : reader ? titleForCaller(reader, job.job) : `#${job.job.number}`,
    queue: queue.name,
  });
  return group(tags.eventNotification, [
    attribute("notify-charset", tags.charset, "utf-8"),
    attribute("notify-natural-language", tags.naturalLanguage, language),
    integer("notify-subscription-id", subscription.id),
    uri("notify-printer-uri", base + queuePath(queue.name)),
    keyword("notify-subscribed-event", event),
    keyword("notify-event", specificEvent),
    integer("notify-sequence-number", sequence),
    subscription.userData && attribute("notify-user-data", tags.octetString, subscription.userData),
    text("notify-text", truncateUtf8(message, 1_023)),
    integer("printer-up-time", Math.floor(at / 1000)),
    dateTime("printer-current-time", at),
    enumeration("printer-state", printerStates[printerState.state]),
    setOf(
      "printer-state-reasons",
      tags.keyword,
      printerState.reasons.length > 0 ? printerState.reasons : ["none"],
    ),
    boolean("printer-is-accepting-jobs", !queue.closed),
    ...jobAttributes(queueEvent, queue, subscription.userAgent, reader !== undefined),
  ]);
}

function jobAttributes(
  { job: view }: QueueEvent,
  queue: Queue,
  userAgent: string | undefined,
  mayAccess: boolean,
): readonly (Attribute | undefined)[] {
  if (view === undefined) return [];
  const { state, reasons } = stateForClient(view, queue, userAgent);
  return [
    integer("notify-job-id", view.job.number),
    integer("job-id", view.job.number),
    enumeration("job-state", jobStates[state]),
    setOf("job-state-reasons", tags.keyword, mayAccess ? reasons : ["none"]),
    mayAccess && isEnded(view.state)
      ? integer("job-impressions-completed", view.impressions ?? 0)
      : undefined,
  ];
}
