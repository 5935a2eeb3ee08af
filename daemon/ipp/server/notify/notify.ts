// Passes events of print queues on to IPP subscriptions. All IPP listeners of a box share the same
// subscriptions, so one made over ipp also works over ipps.
import type { QueueName } from "#domain/ids.ts";
import type { Clock } from "#runtime/clock.ts";
import type { PrintService } from "../print-service-interface.ts";
import { createQueueCountCache, type QueueCount } from "../queue-counts.ts";
import { QueueEvents } from "./events.ts";
import type { SubscriptionStorage } from "./subscription-file.ts";
import { Subscriptions } from "./subscriptions.ts";

export interface Notify {
  readonly queueEvents: QueueEvents;
  readonly subscriptions: Subscriptions;
  /**
   * Returns how many of a queue's jobs have not ended, and whether one is printing. The counts are cached
   * briefly.
   */
  readonly jobsOf: (queue: QueueName) => QueueCount;
  close(): void;
}

/** Starts subscriptions and their events. Without `storage`, subscriptions end when the box stops. */
export function openNotify(service: PrintService, clock: Clock, storage?: SubscriptionStorage): Notify {
  const jobsOf = createQueueCountCache(service, clock);
  const subscriptions = new Subscriptions(clock, service, storage);
  const queueEvents = new QueueEvents({
    service,
    clock,
    jobsOf,
    onEvent: (queueEvent) => subscriptions.publish(queueEvent),
  });
  if (subscriptions.any) {
    queueEvents.listen(true);
    queueEvents.announceRestart();
  }
  return { queueEvents, subscriptions, jobsOf, close: () => queueEvents.close() };
}
