// Books an amount that a box reports from its time offline and that cannot be charged or credited to any
// user. Writes one ledger row on the suspense account, and raises an alarm.
import { type AccountId, suspenseAccount } from "../../../domain/ids.ts";
import type { MoneyRow } from "../../../domain/money/ledger.ts";
import { type Money, money, zero } from "../../../domain/money/money.ts";
import { keys } from "../../keys.ts";
import type { NewRow, View } from "../../transaction-view.ts";
import { appendAuditRow } from "../reports/audit.ts";
import type { CommandHeader } from "../command-table.ts";
import { contraLeg } from "./legs.ts";

export interface SuspendedAct {
  /**
   * Identifies the operation. The ledger row's id is made from it, so that it cannot be booked twice (see
   * View.append).
   */
  readonly act: string;
  /** The amount that should have gone to a user's account; negative for a charge. */
  readonly amount: Money;
  readonly against: AccountId;
  readonly row: Pick<MoneyRow, "kind" | "by" | "user" | "login"> &
    Partial<Pick<MoneyRow, "reason" | "reservation" | "job" | "lines" | "till" | "vat">>;
  readonly why: string;
}

/**
 * Books an amount that cannot be charged or credited to any user to the suspense account, and raises an
 * alarm.
 */
export function bookToSuspense(
  command: CommandHeader,
  view: View,
  { act, amount, against, row, why }: SuspendedAct,
): void {
  const legs = [contraLeg(suspenseAccount, money(-amount)), contraLeg(against, amount)];
  view.append(act, { ...row, legs, suspense: why } as NewRow);
  raiseAlarm(command, view, { amount: money(Math.abs(amount)), why, whom: row.login });
}

export interface Alarm {
  readonly amount: Money;
  readonly why: string;
  readonly whom: string;
}

/**
 * Adds an amount to the total that could not be booked to any user, and records the reason in the audit log.
 */
export function raiseAlarm(command: CommandHeader, view: View, { amount, why, whom }: Alarm): void {
  const before = view.get(keys.suspense) ?? { rows: 0, amount: zero, at: 0 };
  view.put(keys.suspense, { rows: before.rows + 1, amount: money(before.amount + amount), at: view.at });
  appendAuditRow(view, command, "in suspense", whom, why);
}
