// Reads a file of vouchers, and compares it with the cards that are here already. Changes nothing.
import type { Accounting } from "../../accounting.ts";
import { dateAt } from "../../domain/calendar.ts";
import { type Money, money } from "../../domain/money.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { mostInBatch } from "../../domain/voucher.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Secrets } from "../../runtime/secrets.ts";
import { voucherIndex } from "./codes.ts";
import { readSheetApart } from "../../runtime/sheets/sheet-reader.ts";
import type { RefusedCell, Table } from "../../runtime/sheets/table.ts";
import {
  type ListedVoucher,
  readVoucherList,
  type VoucherChoices,
  type VoucherField,
  type VoucherProblem,
} from "./voucher-list.ts";

interface VoucherImportParts {
  readonly accounting: Pick<Accounting, "query">;
  readonly secrets: Pick<Secrets, "mac">;
  readonly clock: Clock;
  readonly currency: string;
  readonly zone: string;
}

export interface VoucherPlan {
  readonly table: Table<VoucherField>;
  /** Cards that are not here yet. */
  readonly cards: readonly ListedVoucher[];
  readonly total: Money;
  readonly refused: readonly RefusedCell<VoucherProblem | "known">[];
}

export async function planVouchers(
  { accounting, secrets, clock, currency, zone }: VoucherImportParts,
  file: AsyncIterable<Uint8Array>,
  choices: Omit<VoucherChoices, "currency" | "today">,
): Promise<VoucherPlan | Refusal> {
  const rows = await readSheetApart(file, clock);
  if (typeof rows === "string") return refuse("bad-input", { field: "file", detail: `list-${rows}` });
  const list = readVoucherList(rows, { ...choices, currency, today: dateAt(clock.now(), zone) });
  if (list.cards.length > mostInBatch)
    return refuse("bad-input", { field: "vouchers", detail: "too-many", n: mostInBatch });
  const known = new Set(
    list.cards.filter(({ code }) =>
      accounting.query({ name: "has-voucher", voucher: voucherIndex(secrets, code) }),
    ),
  );
  const cards = list.cards.filter((card) => !known.has(card));
  const refused = [
    ...list.refused,
    ...[...known].map(({ row }) => ({ row, why: "known", what: "" }) as const),
  ];
  const total = money(cards.reduce((sum, { amount }) => sum + amount, 0));
  return { table: list.table, cards, total, refused: refused.toSorted((a, b) => a.row - b.row) };
}
