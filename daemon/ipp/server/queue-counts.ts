// Caches the job counts behind `queued-job-count` and `printer-state`. Every client asks for them before
// every job, and counting many held jobs each time would be slow.
import type { QueueName } from "#domain/ids.ts";
import type { Clock } from "#runtime/clock.ts";
import type { PrintService } from "./print-service-interface.ts";

export interface QueueCount {
  readonly queued: number;
  readonly processing: boolean;
}

/** Counts that are a second old are good enough for clients. */
const cacheTtlMs = 1_000;

/** Returns a function that gives a queue's job count, and recounts all queues when the cache has expired. */
export function createQueueCountCache(
  service: Pick<PrintService, "list">,
  clock: Clock,
): (queue: QueueName) => QueueCount {
  let cachedCounts: ReadonlyMap<QueueName, QueueCount> = new Map();
  let expiresAt = Number.NEGATIVE_INFINITY;
  return (queue) => {
    if (clock.monotonic() >= expiresAt) {
      cachedCounts = countJobsByQueue(service);
      expiresAt = clock.monotonic() + cacheTtlMs;
    }
    return cachedCounts.get(queue) ?? { queued: 0, processing: false };
  };
}

function countJobsByQueue(service: Pick<PrintService, "list">): ReadonlyMap<QueueName, QueueCount> {
  const counts = new Map<QueueName, QueueCount>();
  for (const { job, state } of service.list({ ended: false })) {
    const before = counts.get(job.queue);
    counts.set(job.queue, {
      queued: (before?.queued ?? 0) + 1,
      processing: before?.processing === true || state === "processing",
    });
  }
  return counts;
}
