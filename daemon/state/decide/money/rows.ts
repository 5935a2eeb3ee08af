// Finds the ledger rows that a command refers to.
import type { CommandId, RowId } from "../../../domain/ids.ts";
import { isMoneyRow, type MoneyRow, type Row } from "../../../domain/money/ledger.ts";
import { keys } from "../../keys.ts";
import type { View } from "../../transaction-view.ts";
import type { EarlierRows } from "../repeated-commands.ts";

/**
 * Finds a ledger row, either in the ledger or in the outbox, where new rows wait until they are copied to the
 * ledger.
 */
export const findRow = (view: View, id: RowId, past: EarlierRows): Row | undefined =>
  view.get(keys.row(id)) ?? past(id.slice(0, id.lastIndexOf("/")) as CommandId).find((row) => row.id === id);

/** Finds a row that moved credit. */
export function findMoneyRow(view: View, id: RowId, past: EarlierRows): MoneyRow | undefined {
  const row = findRow(view, id, past);
  return row && isMoneyRow(row) ? row : undefined;
}
