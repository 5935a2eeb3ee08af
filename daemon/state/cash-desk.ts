// Questions about the cash desk: tills, vouchers, VAT.
import { unreachable } from "../domain/bug.ts";
import { money } from "../domain/money.ts";
import { keys } from "./keys.ts";
import type { Answer, Query, TillView, VoucherBatchView } from "./queries.ts";
import type { StateReader } from "./reader.ts";

export type CashDeskQuery = Query<
  "tills" | "till" | "vat" | "voucher-batches" | "voucher-batch" | "has-voucher"
>;

export function cashDeskQuestion(query: CashDeskQuery, state: StateReader): Answer<CashDeskQuery["name"]> {
  switch (query.name) {
    case "tills":
      return [...state.scan("/q/till/")].flatMap(({ name }) => tillView(state, name) ?? []);
    case "till":
      return tillView(state, query.till);
    case "vat":
      return state.get(keys.vat) ?? { due: "print", permille: 0 };
    case "voucher-batches":
      return voucherBatches(state);
    case "voucher-batch":
      return state.get(keys.voucherBatch(query.batch));
    case "has-voucher":
      return state.get(keys.voucher(query.voucher)) !== undefined;
    default:
      return unreachable(query);
  }
}

function tillView(state: StateReader, name: Query<"till">["till"]): TillView | undefined {
  const till = state.get(keys.till(name));
  const now = state.get(keys.tillState(name));
  return till && { till, ...(now ? { state: now } : {}) };
}

function voucherBatches(state: StateReader): VoucherBatchView[] {
  const sums = new Map<string, { used: number; open: number }>();
  for (const { batch, usedAt, amount } of state.scan("/q/voucher/")) {
    const sum = sums.get(batch) ?? { used: 0, open: 0 };
    sums.set(
      batch,
      usedAt === undefined ? { ...sum, open: sum.open + amount } : { ...sum, used: sum.used + 1 },
    );
  }
  return [...state.scan("/q/voucher-batch/")]
    .sort((a, b) => b.madeAt - a.madeAt)
    .map((batch) => ({
      batch,
      used: sums.get(batch.id)?.used ?? 0,
      open: money(sums.get(batch.id)?.open ?? 0),
    }));
}
