// Tests which batches of vouchers leave the state.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxAccounting } from "#accounting.ts";
import type { Voucher, VoucherBatch } from "#domain/money/voucher.ts";
import { dayMs } from "#domain/time-units.ts";
import { removeSpentVouchers } from "#features/privacy/spent-vouchers.ts";
import type { Prefix, Records } from "#state/storage/keys.ts";
import { partial } from "#test/fakes/partial.ts";

const now = 1_000 * dayMs;
const longAgo = now - 366 * dayMs;
const recently = now - 364 * dayMs;

const batches: Readonly<Record<string, readonly [Partial<VoucherBatch>, ...Partial<Voucher>[]]>> = {
  used: [{}, { usedAt: longAgo }],
  expired: [{ endsAt: longAgo }, { usedAt: longAgo }, {}],
  canceled: [{ ended: true }, {}],
  "visits-2030-01": [{ imported: true }, { usedAt: longAgo }],
  "used lately": [{}, { usedAt: longAgo }, { usedAt: recently }],
  "expired lately": [{ endsAt: recently }, {}],
  "canceled and new": [{ ended: true, madeAt: recently }, {}],
  "one card is still good": [{}, { usedAt: longAgo }, {}],
  "from another program": [{ imported: true }, { usedAt: longAgo }],
};

test("a voucher batch is deleted a year after its last voucher was usable, unless it could be reimported", async () => {
  const all = Object.entries(batches);
  const records: Record<string, { id?: string; batch?: string }[]> = {
    "/q/voucher-batch/": all.map(([id, [batch]]) => ({ id, madeAt: 0, ...batch })),
    "/q/voucher/": all.flatMap(([batch, [, ...cards]]) => cards.map((card) => ({ batch, ...card }))),
  };
  const recordsOf = <P extends Prefix>(prefix: P) => (records[prefix] ?? []) as Records[P][];
  const accounting = partial<BoxAccounting>({
    async *walk(prefix) {
      yield* recordsOf(prefix);
    },
    trim: async (prefix, isStale) => {
      const stale = new Set<unknown>(recordsOf(prefix).filter((record) => isStale(record, "", 1)));
      records[prefix] = records[prefix]?.filter((record) => !stale.has(record)) ?? [];
      return stale.size;
    },
  });
  await removeSpentVouchers({ accounting, clock: { now: () => now } });
  const kept = Object.keys(batches).slice(4);
  assert.deepEqual(
    records["/q/voucher-batch/"]?.map(({ id }) => id),
    kept,
  );
  assert.deepEqual([...new Set(records["/q/voucher/"]?.map(({ batch }) => batch))], kept);
});
