// Says which ledger rows an operator can take back later, because they settled an account by hand.
import { type MoneyRow, movementOfRow } from "./ledger.ts";

/**
 * A pay-out or a write-off can be taken back at any time. A payment can while it is its account's last row, which
 * proves that it was not undone otherwise. So can a correction on a closed account, which takes no opposite one.
 */
export function isSettlement(row: MoneyRow, account: { isLast: boolean; isClosed: boolean }): boolean {
  if (row.by.kind === "box" || row.corrects || row.grants || row.suspense) return false;
  const movement = movementOfRow(row);
  if (movement === "pay-out" || movement === "write-off") return true;
  if (!account.isLast) return false;
  if (account.isClosed) return movement === "top-up" || movement === "correction";
  // A list keeps count of what it has booked, and has an undo of its own.
  return movement === "top-up" && row.id.startsWith("http.");
}
