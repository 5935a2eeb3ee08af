// Joins events and subscriptions for all listeners of a box: a subscription made at one is served at the other.
import type { QueueName } from "../../../domain/ids.ts";
import type { Clock } from "../../../runtime/clock.ts";
import type { PrintService } from "../print-service.ts";
import { type QueueCount, queueCounts } from "../queue-counts.ts";
import { QueueEvents } from "./events.ts";
import type { SubscriptionStorage } from "./subscription-file.ts";
import { Subscriptions } from "./subscriptions.ts";

export interface Notify {
  readonly queueEvents: QueueEvents;
  readonly subscriptions: Subscriptions;
  /** Number of a queue's jobs that have not ended, and whether one is being printed. Counted now and then. */
  readonly jobsOf: (queue: QueueName) => QueueCount;
  close(): void;
}

/** Starts subscriptions and their events. Without `keeping`, subscriptions end when the box stops. */
export function openNotify(service: PrintService, clock: Clock, keeping?: SubscriptionStorage): Notify {
  const jobsOf = queueCounts(service, clock);
  const subscriptions = new Subscriptions(clock, service, keeping);
  const queueEvents = new QueueEvents({
    service,
    clock,
    jobsOf,
    tell: (queueEvent) => subscriptions.tell(queueEvent),
  });
  if (subscriptions.any) {
    queueEvents.listen(true);
    queueEvents.announceRestart();
  }
  return { queueEvents, subscriptions, jobsOf, close: () => queueEvents.close() };
}
