// Queries about vouchers.
import { isSubScope } from "#domain/access/role-permissions.ts";
import type { LongWork } from "#domain/long-work.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { Voucher, VoucherBatch } from "#domain/money/voucher.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { QueryTable } from "../query-table.ts";

export interface VoucherQueries {
  /** Newest first. */
  "voucher-batches": { input: object; answer: LongWork<readonly VoucherBatchView[]> };
  /** Newest first. Cheaper than `voucher-batches`, since it counts no vouchers. */
  "voucher-batch-records": { input: object; answer: readonly VoucherBatch[] };
  "voucher-batch": { input: { batch: string }; answer: VoucherBatch | undefined };
  "has-voucher-batches": { input: object; answer: boolean };
  /** Finds a voucher, redeemed or not, by the hash of its code. */
  voucher: { input: { voucher: string }; answer: { voucher: Voucher; batch: VoucherBatch } | undefined };
}

export interface VoucherBatchView {
  readonly batch: VoucherBatch;
  readonly used: number;
  /** Total value of the unredeemed vouchers. */
  readonly open: Money;
}

export const voucherQueries: QueryTable<VoucherQueries> = {
  "voucher-batches": {
    answer: listVoucherBatches,
    scope: {
      *filter(work, { reach }) {
        return (yield* work).filter(({ batch }) => isSubScope(batch.within, reach));
      },
    },
  },
  "voucher-batch-records": {
    answer: (state) => [...state.scan("/q/voucher-batch/")].sort((a, b) => b.madeAt - a.madeAt),
    scope: { filter: (all, { reach }) => all.filter(({ within }) => isSubScope(within, reach)) },
  },
  "voucher-batch": {
    answer: (state, query) => state.get(keys.voucherBatch(query.batch)),
    scope: { filter: (batch, { reach }) => (isSubScope(batch?.within, reach) ? batch : undefined) },
  },
  "has-voucher-batches": {
    answer(state) {
      for (const _ of state.scan("/q/voucher-batch/")) return true;
      return false;
    },
    scope: "unscoped",
  },
  voucher: {
    answer(state, query) {
      const voucher = state.get(keys.voucher(query.voucher));
      const batch = voucher && state.get(keys.voucherBatch(voucher.batch));
      return batch && { voucher, batch };
    },
    scope: "unscoped",
  },
};

function* listVoucherBatches(state: StateReader): LongWork<VoucherBatchView[]> {
  const sums = new Map<string, { used: number; open: number }>();
  for (const { batch, usedAt, amount } of state.scan("/q/voucher/")) {
    const sum = sums.get(batch) ?? { used: 0, open: 0 };
    sums.set(
      batch,
      usedAt === undefined ? { ...sum, open: sum.open + amount } : { ...sum, used: sum.used + 1 },
    );
    yield;
  }
  return [...state.scan("/q/voucher-batch/")]
    .sort((a, b) => b.madeAt - a.madeAt)
    .map((batch) => ({
      batch,
      used: sums.get(batch.id)?.used ?? 0,
      open: money(sums.get(batch.id)?.open ?? 0),
    }));
}
