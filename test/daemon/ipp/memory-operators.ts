// The administrator's operations on the in-memory print service. Every call is recorded. An operation is also
// carried out if it has a visible effect on the print queues.
import type { QueueName } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Queue } from "#domain/printers/printing.ts";
import { refuse } from "#domain/refusal.ts";
import type { OperatorService, PrintService, ServiceEvent } from "#ipp/server/print-service-interface.ts";

interface MemoryOperators extends Pick<PrintService, "change"> {
  readonly queues: Queue[];
  readonly identified: QueueName[];
  readonly did: { readonly act: string; readonly by: Actor }[];
  readonly jobs: Map<number, { readonly job: Job; readonly endedAt?: number }>;
  emit(news: ServiceEvent): void;
}

export const memoryOperators = (service: MemoryOperators): OperatorService => ({
  async change(queue, change, by) {
    service.did.push({ act: "queue", by });
    const at = service.queues.findIndex(({ name }) => name === queue.name);
    const changed: Queue = { ...queue, ...change };
    service.queues[at] = changed;
    service.emit({ kind: "queues" });
    return changed;
  },
  refreshCapabilities: (queue) => void service.identified.push(queue.name),
  forget: ({ name }) => {
    for (const [number, { job, endedAt }] of service.jobs)
      if (job.queue === name && endedAt !== undefined) service.jobs.delete(number);
  },
  next: () => false,
  suspend: async () => refuse("job-not-possible"),
  resume: (job, by) => service.change(job, { heldByClient: false }, by),
});
