// Prints the one or two batches of a reservation (`daemon/domain/jobs/options/output-order.ts`). The second is sent only
// after the printer has completed the first, whose report is then part of the delivery record.

import type { ReservationId } from "#domain/ids.ts";
import { listBatches } from "#domain/jobs/charges/final-charge.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import type { Progress } from "../printers/drivers/driver-interface.ts";

type OnProgress = (progress: Progress) => void;

/** Each batch has its own reference, by which it is found at the printer after a restart. */
export const batchReferenceOf = (id: ReservationId, firstBatch: Evidence | undefined): ReservationId =>
  firstBatch ? (`${id}.second` as ReservationId) : id;

export async function printBatches(
  reservation: Reservation,
  progress: OnProgress,
  print: (batch: Reservation, progress: OnProgress, firstBatch?: Evidence) => Promise<Evidence>,
): Promise<Evidence> {
  const [first = reservation, second] = listBatches(reservation);
  const firstBatch = await print(first, progress);
  if (!second || firstBatch.final !== "completed") return firstBatch;
  const progressAfterFirst: OnProgress = (update) =>
    progress({ ...update, impressions: first.quote.impressions + (update.impressions ?? 0) });
  return { ...(await print(second, progressAfterFirst, firstBatch)), firstBatch };
}

export interface DeliveryRecord {
  readonly reservation: ReservationId;
  /** The reservation itself, by which the pages are reported if the box is declared dead meanwhile. */
  readonly pinned?: Reservation;
  readonly handle?: string;
  readonly uri?: string;
  readonly firstBatch?: Evidence;
}

/**
 * Asks the printer what became of a job. Throws if the printer is unreachable. The result is `unknown` if the
 * printer responds but cannot tell. Once `stop` aborts, the printer is told to cancel the job.
 */
export type Recall = (
  reservation: Reservation,
  handle: string | undefined,
  uri: string | undefined,
  stop: AbortSignal,
) => Promise<Evidence>;

/** Asks the printer what became of the batch that was sent last. */
export async function recallBatch(
  recall: Recall,
  reservation: Reservation,
  { handle, uri, firstBatch }: DeliveryRecord,
  stop: AbortSignal,
): Promise<Evidence> {
  const id = batchReferenceOf(reservation.id, firstBatch);
  const evidence = await recall({ ...reservation, id }, handle, uri, stop);
  return firstBatch ? { ...evidence, firstBatch } : evidence;
}
