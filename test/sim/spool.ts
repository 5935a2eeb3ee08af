// A simulated disk that survives crashes, and the spool on it. Documents and delivery records are written
// atomically.

import type { JobId } from "#domain/ids.ts";
import type { DocumentFormat } from "#domain/jobs/document.ts";
import type { Job, JobDocument } from "#domain/jobs/job.ts";
import type { DeliveryRecord } from "#printing/jobs/batches.ts";
import type { SpoolFile } from "#printing/spool/spool.ts";
import type { Step } from "./steps.ts";
import type { DurableKeys } from "./store.ts";

/** Data that survives a crash. */
export interface Disk {
  readonly keys: DurableKeys;
  readonly spool: Map<
    JobId,
    { readonly job: Job; readonly document: JobDocument; readonly content: readonly Uint8Array[] }
  >;
  readonly deliveries: Map<JobId, DeliveryRecord>;
  lastNumber: number;
  /**
   * Functions that run when the box crashes, to simulate the loss of writes that were not synced to disk. The
   * newest is last. Only deliberately planted bugs add any: each function undoes a write that the bug wrongly
   * treats as durable.
   */
  readonly unsynced: (() => void)[];
}

type SpoolDisk = Pick<Disk, "spool" | "deliveries" | "lastNumber">;

export type SimSpool = ReturnType<typeof simSpool>;

export const simSpool = (disk: SpoolDisk, step: Step) => ({
  ids: async () => [...disk.spool.keys()],
  header: async (id: JobId) => disk.spool.get(id),
  destroy: async (id: JobId): Promise<void> => {
    await step("destroy-before");
    disk.spool.delete(id);
    disk.deliveries.delete(id);
  },
  nextNumber: async () => ++disk.lastNumber,
  create: async (job: Job): Promise<SpoolFile> => fileOf(disk, step, job),
  createDurable: unused,
  read: async function* (id: JobId): AsyncGenerator<Uint8Array> {
    yield* disk.spool.get(id)?.content ?? [];
  },
  sending: async (job: JobId, record: DeliveryRecord): Promise<void> => {
    await step("sending-before");
    disk.deliveries.set(job, record);
    await step("sending-after");
  },
  handle: async (job: JobId, handle: string): Promise<void> => {
    await step("handle-before");
    const record = disk.deliveries.get(job);
    if (record) disk.deliveries.set(job, { ...record, handle });
    await step("handle-after");
  },
  deliveryOf: async (job: JobId) => disk.deliveries.get(job),
  deliveryIds: async () => [...disk.deliveries.keys()],
  clearDelivery: async (job: JobId): Promise<void> => {
    await step("clear-before");
    disk.deliveries.delete(job);
    await step("clear-after");
  },
});

function fileOf(disk: SpoolDisk, step: Step, job: Job): SpoolFile {
  const content: Uint8Array[] = [];
  return {
    write: async (chunk) => void content.push(chunk),
    finish: async ({ format }: { format: DocumentFormat }) => {
      const whole = { bytes: content.reduce((sum, { length }) => sum + length, 0), hash: "00" };
      await step("document-before");
      disk.spool.set(job.id, { job, document: { format, ...whole }, content });
      await step("document-after");
      return whole;
    },
    abort: async () => {},
  };
}

/**
 * Stub for spool methods that are never called, because simulated clients send the document together with the
 * job.
 */
const unused = (): never => {
  throw new Error("not asked in the simulator");
};
