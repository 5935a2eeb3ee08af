// Caches queued-job-count and printer-state. Every client asks for them before every job, so with many held jobs they are not counted each
// time.
import type { QueueName } from "../../domain/ids.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { PrintService } from "./print-service.ts";

export interface QueueCount {
  readonly queued: number;
  readonly processing: boolean;
}

/** A second late is as good as never asked. */
const countedEveryMs = 1_000;

/** Creates the cache: a function that answers a queue's count, and counts all queues anew once the counts are old. */
export function queueCounts(
  service: Pick<PrintService, "list">,
  clock: Clock,
): (queue: QueueName) => QueueCount {
  let counted: ReadonlyMap<QueueName, QueueCount> = new Map();
  let until = Number.NEGATIVE_INFINITY;
  return (queue) => {
    if (clock.monotonic() >= until) {
      counted = count(service);
      until = clock.monotonic() + countedEveryMs;
    }
    return counted.get(queue) ?? { queued: 0, processing: false };
  };
}

function count(service: Pick<PrintService, "list">): ReadonlyMap<QueueName, QueueCount> {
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
