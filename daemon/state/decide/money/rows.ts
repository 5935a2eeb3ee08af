// Finds the ledger rows that a command refers to.
import { type CommandId, type RowId, rowId } from "#domain/ids.ts";
import { isMoneyRow, type MoneyRow, type Row } from "#domain/money/ledger.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";

/** Finds a row in the ledger or the outbox. */
export const findRow = (view: View, id: RowId): Row | undefined =>
  view.get(keys.row(id)) ??
  view.past(id.slice(0, id.lastIndexOf("/")) as CommandId).find((row) => row.id === id);

export function findMoneyRow(view: View, id: RowId): MoneyRow | undefined {
  const row = findRow(view, id);
  return row && isMoneyRow(row) ? row : undefined;
}

export const hasRow = (view: View, act: string): boolean => findRow(view, rowId(act, 0)) !== undefined;
