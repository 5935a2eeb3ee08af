// Removes batches of vouchers that have been of no use for a year. The ledger keeps what was redeemed.
import type { BoxAccounting } from "#accounting.ts";
import { isBatchEnded, type VoucherBatch, visitBatchPrefix } from "#domain/money/voucher.ts";
import { daysAgo } from "#domain/people/personal-data-retention.ts";
import type { Clock } from "#runtime/clock.ts";

interface SpentVoucherParts {
  readonly accounting: Pick<BoxAccounting, "walk" | "trim">;
  readonly clock: Pick<Clock, "now">;
}

/** For this long, somebody who finds an old card is told that it was used or has expired. */
const spentRetentionDays = 365;

/**
 * Batches imported from another program are kept, because importing their list again would otherwise make
 * used codes valid again.
 */
const isFromList = ({ id, imported }: VoucherBatch): boolean =>
  imported === true && !id.startsWith(visitBatchPrefix);

export async function removeSpentVouchers({ accounting, clock }: SpentVoucherParts): Promise<void> {
  const cutoff = daysAgo(clock.now(), spentRetentionDays);
  const spent = new Map<string, VoucherBatch>();
  for await (const batch of accounting.walk("/q/voucher-batch/"))
    if (batch.madeAt < cutoff && !isFromList(batch)) spent.set(batch.id, batch);
  if (spent.size === 0) return;
  for await (const voucher of accounting.walk("/q/voucher/")) {
    const batch = spent.get(voucher.batch);
    if (!batch) continue;
    const endedAt = voucher.usedAt ?? (isBatchEnded(batch) ? batch.madeAt : (voucher.endsAt ?? batch.endsAt));
    if (endedAt === undefined || endedAt >= cutoff) spent.delete(batch.id);
  }
  if (spent.size === 0) return;
  // The batch goes last, so that the next run finishes what a crash has interrupted.
  await accounting.trim("/q/voucher/", ({ batch }) => spent.has(batch));
  await accounting.trim("/q/voucher-batch/", ({ id }) => spent.has(id));
}
