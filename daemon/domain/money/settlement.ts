// Says which ledger rows an operator can take back later, because they settled an account by hand.
import { type MoneyRow, movementOfRow } from "./ledger.ts";

/**
 * A pay-out or a write-off can be taken back at any time. A payment or a correction can only while it is the last
 * row of a closed account, which takes no opposite booking. Being last also proves that it was not undone otherwise.
 */
export function isSettlement(row: MoneyRow, isLastOfClosedAccount: boolean): boolean {
  if (row.by.kind === "box" || row.corrects || row.grants || row.suspense) return false;
  const movement = movementOfRow(row);
  if (movement === "pay-out" || movement === "write-off") return true;
  return isLastOfClosedAccount && (movement === "top-up" || movement === "correction");
}
