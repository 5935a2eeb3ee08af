// Audits the money of all school years.
import { isMoneyRow, type MoneyRow, type Row } from "#domain/money/ledger.ts";
import { findViolations } from "../audit.ts";
import { rowsOf, type SiteFacts } from "../final-state.ts";
import type { School } from "./school.ts";

/** Compares the till, the vouchers and the pay-outs with what the boxes answered; the rig audits the rest. */
export function* auditYears(
  { history, money }: Pick<School, "history" | "money">,
  found: SiteFacts,
  quotaSince: number,
): Generator<string> {
  const rows = found.boxes.slice(0, 1).flatMap(rowsOf).filter(isMoneyRow);
  const kinds: Readonly<Record<keyof typeof money, (row: MoneyRow) => boolean>> = {
    till: (row) => row.till !== undefined && row.kind === "top-up",
    vouchers: (row) => row.voucher !== undefined,
    paidOut: (row) => row.means === "pay-out",
  };
  for (const [kind, isOfKind] of Object.entries(kinds)) {
    const booked = Math.abs(rows.filter(isOfKind).reduce((sum, { legs }) => sum + (legs[0]?.amount ?? 0), 0));
    const reported = money[kind as keyof typeof money];
    if (booked !== reported) yield `${kind}: the boxes acknowledged ${reported}; the ledger has ${booked}`;
  }
  const isAuditedElsewhere = (row: Row): boolean =>
    isMoneyRow(row) && (row.by.kind === "box" || Object.values(kinds).some((isOfKind) => isOfKind(row)));
  yield* findViolations(history, found, { quotaSince, isAuditedElsewhere });
}
