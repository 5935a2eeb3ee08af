// Converts voucher batches and import previews to the form that the API returns.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { isChangeBatch, type VoucherBatch } from "#domain/money/voucher.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { describeRefusedRows, describeUnused } from "#http/refused-rows.ts";
import type { HandlerAnswer } from "#http/route.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import type { Language } from "#words/index.ts";
import type { routes, VoucherBatchView } from "./routes.ts";
import type { VoucherPlan } from "./voucher-import.ts";

/** Limit on the groups of cards (same value and expiry) that an import preview lists. */
const maxKindsShown = 50;

export const describeSkippedInput = ({ unused, refused }: VoucherPlan, language: Language) => ({
  problems: describeRefusedRows(language, "import.voucher", refused),
  refusedInAll: refused.length,
  ...describeUnused(language, unused),
});

export function refuseEmptyList({ refused }: VoucherPlan, language: Language): Refusal {
  const [first] = describeRefusedRows(language, "import.voucher", refused);
  return refuse("bad-input", {
    field: "file",
    ...(first ? { detail: "no-cards-because", ...first } : { detail: "no-cards" }),
  });
}

export async function buildBatchView({ accounting }: Core, batch: VoucherBatch): Promise<VoucherBatchView> {
  const batches = await finishInTurns(accounting.query({ name: "voucher-batches" }));
  const found = batches.find((each) => each.batch.id === batch.id);
  return toBatchView(found?.batch ?? batch, found?.used ?? 0, found?.open ?? 0);
}

export const toBatchView = (
  { id, title, amount, count, endsAt, madeAt, by, credit, imported, ended }: VoucherBatch,
  used: number,
  open: number,
): VoucherBatchView => ({
  id,
  title,
  count,
  used,
  open,
  madeAt,
  by,
  creditAs: credit?.origin ?? "taken",
  imported: imported === true,
  ended: ended === true && !isChangeBatch(id),
  change: isChangeBatch(id),
  ...defined({ amount, endsAt }),
});

/** Builds the preview of a voucher import, which counts the file's vouchers by value and expiry date. */
export function previewView(
  plan: VoucherPlan,
  language: Language,
): HandlerAnswer<(typeof routes)["POST /api/v1/vouchers/preview"]> {
  const { table, cards, total } = plan;
  const kinds = [...Map.groupBy(cards, ({ amount, ends }) => `${amount} ${ends}`).values()].slice(
    0,
    maxKindsShown,
  );
  return {
    columns: [...table.columns],
    count: cards.length,
    total,
    kinds: kinds.flatMap(([card, ...others]) =>
      card ? [{ amount: card.amount, count: others.length + 1, ...defined({ ends: card.ends }) }] : [],
    ),
    ...describeSkippedInput(plan, language),
  };
}
