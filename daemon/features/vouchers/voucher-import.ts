// Parses a file of vouchers and compares it with the existing ones, without changing anything.
import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import { dateAt } from "#domain/calendar.ts";
import { type Money, money } from "#domain/money/money.ts";
import { maxVouchersPerBatch } from "#domain/money/voucher.ts";
import { badInput, isRefusal, type Refusal } from "#domain/refusal.ts";
import { totalAmount } from "#domain/sum.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { mapInTurns } from "#runtime/event-loop.ts";
import { openList } from "#runtime/sheets/sheet-reader.ts";
import type { ImportTable, RefusedCell } from "#runtime/sheets/table.ts";
import { findUnused, type UnusedParts } from "#runtime/sheets/unused.ts";
import { voucherIndex } from "./code-derivation.ts";
import type { VoucherField } from "./voucher-fields.ts";
import {
  type ListedVoucher,
  readVoucherList,
  type VoucherChoices,
  type VoucherProblem,
} from "./voucher-list.ts";

interface VoucherImportParts extends Pick<Core, "clock" | "currency" | "zone"> {
  readonly accounting: Pick<Accounting, "query">;
  readonly secrets: Pick<Secrets, "mac">;
}

export interface VoucherPlan {
  readonly table: ImportTable<VoucherField>;
  readonly unused: UnusedParts;
  /** The vouchers that do not exist yet. */
  readonly cards: readonly ListedVoucher[];
  readonly total: Money;
  readonly refused: readonly RefusedCell<VoucherProblem | "known">[];
}

export async function planVoucherImport(
  { accounting, secrets, clock, currency, zone }: VoucherImportParts,
  file: AsyncIterable<Uint8Array>,
  choices: Omit<VoucherChoices, "currency" | "today">,
): Promise<VoucherPlan | Refusal> {
  const sheet = await openList(file, clock);
  if (isRefusal(sheet)) return sheet;
  const list = await readVoucherList(sheet.rows, { ...choices, currency, today: dateAt(clock.now(), zone) });
  if (list.cards.length > maxVouchersPerBatch)
    return badInput("vouchers", "too-many", { n: maxVouchersPerBatch });
  const areKnown = await mapInTurns(
    list.cards,
    ({ code }) => accounting.query({ name: "voucher", voucher: voucherIndex(secrets, code) }) !== undefined,
  );
  const known = new Set(list.cards.filter((_, n) => areKnown[n]));
  const cards = list.cards.filter((card) => !known.has(card));
  const refused = [
    ...list.refused,
    ...[...known].map(({ row }) => ({ row, why: "known", what: "" }) as const),
  ];
  const total = money(totalAmount(cards));
  const { table } = list;
  const unused = findUnused(sheet, [table]);
  return { table, unused, cards, total, refused: refused.toSorted((a, b) => a.row - b.row) };
}
