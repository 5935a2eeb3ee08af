// Books what a box reports from its time offline, and what cannot be charged or credited to its payer.
import { type AccountId, suspenseAccount } from "#domain/ids.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { SuspenseReason } from "#domain/money/suspense.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { contraLeg } from "./legs.ts";

export interface SuspendedAct {
  /** What the row's id is made of (`View.append`). */
  readonly act: string;
  /** The amount that should have gone to a user's account; negative for a charge. */
  readonly amount: Money;
  readonly against: AccountId;
  readonly row: Omit<MoneyRow, "id" | "at" | "box" | "legs">;
  readonly why: SuspenseReason;
}

/** Writes a row on the suspense account. One of no amount only records its pages, and awaits nobody. */
export function bookToSuspense(view: View, { act, amount, against, row, why }: SuspendedAct): void {
  const legs = [contraLeg(suspenseAccount, money(-amount)), contraLeg(against, amount)];
  view.append(act, { ...row, legs, ...(amount === 0 ? {} : { suspense: why }) });
  if (amount !== 0) auditSuspense(view, row.login, why);
}

export const auditSuspense = (view: View, login: string, why: string): void =>
  appendAuditRow(view, { by: { kind: "box", name: view.box } }, "in suspense", login, why);
