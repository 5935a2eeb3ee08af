// Books an amount that cannot be charged or credited to anyone, from a box that was cut off: one row on the account `suspense`, and an
// alarm.
import { type AccountId, suspense } from "../../domain/ids.ts";
import type { MoneyRow } from "../../domain/ledger.ts";
import { type Money, money, zero } from "../../domain/money.ts";
import { keys } from "../keys.ts";
import type { NewRow, View } from "../view.ts";
import { audit } from "./audit.ts";
import type { CommandHeader } from "./command-table.ts";
import { contraLeg } from "./legs.ts";

export interface SuspendedAct {
  /** The identity of the act (see View.append). */
  readonly act: string;
  /** Amount that a user's account lacks; below 0: that they would have paid. */
  readonly amount: Money;
  readonly against: AccountId;
  readonly row: Pick<MoneyRow, "kind" | "by" | "user" | "login"> &
    Partial<Pick<MoneyRow, "reason" | "reservation" | "job" | "lines" | "till" | "vat">>;
  readonly why: string;
}

/** Appends a row whose amount goes to the account `suspense`, and raises the alarm. */
export function suspend(
  command: CommandHeader,
  view: View,
  { act, amount, against, row, why }: SuspendedAct,
): void {
  const legs = [contraLeg(suspense, money(-amount)), contraLeg(against, amount)];
  view.append(act, { ...row, legs, suspense: why } as NewRow);
  raiseAlarm(command, view, { amount: money(Math.abs(amount)), why, whom: row.login });
}

export interface Alarm {
  readonly amount: Money;
  readonly why: string;
  readonly whom: string;
}

/** Adds an amount to the total in suspense, and records the reason in an audit row. */
export function raiseAlarm(command: CommandHeader, view: View, { amount, why, whom }: Alarm): void {
  const before = view.get(keys.suspense) ?? { rows: 0, amount: zero, at: 0 };
  view.put(keys.suspense, { rows: before.rows + 1, amount: money(before.amount + amount), at: view.at });
  audit(view, command, "in suspense", whom, why);
}
