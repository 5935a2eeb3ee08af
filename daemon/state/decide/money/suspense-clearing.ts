// Takes a row out of the suspense account: its payer is charged or credited after all, or it is written off.
import { defined } from "#domain/defined.ts";
import { type RowId, rowId, suspenseAccount } from "#domain/ids.ts";
import { budgetOwnerOf, type Purse, toPurseField } from "#domain/limits/purse.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { money, zero } from "#domain/money/money.ts";
import { contraAccountOf } from "#domain/money/movement.ts";
import {
  type ClearingWay,
  clearedChargeId,
  clearingIdOf,
  suspendedAmountOf,
} from "#domain/money/suspense.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { findJobEndRow } from "../jobs/job-ending.ts";
import { reopenBudget } from "../limits/budget-booking.ts";
import { loginOf } from "../users.ts";
import { bookCharge } from "./charge.ts";
import { vatRateOfJob } from "./charge-move.ts";
import { creditHeldPayment, takeHeldPayment } from "./held-payments.ts";
import { openPurse } from "./holds.ts";
import { contraLeg } from "./legs.ts";
import { findMoneyRow } from "./rows.ts";
import { toPaidPart } from "./vat.ts";

export interface SuspenseCommands {
  /**
   * Clears a row once. `payment` names it among the held payments, if it is one. `purse` pays for a print whose row
   * names none.
   */
  "clear-suspense": {
    input: { row: RowId; how: ClearingWay; reason: string; payment?: string; purse?: Purse };
    answer: Done;
  };
}

export const suspenseCommands: CommandTable<SuspenseCommands> = {
  "clear-suspense": { decide: clearSuspense, ...usualRules.operator("administrator") },
};

type Command = CommandOf<SuspenseCommands>;

function clearSuspense(command: Command, view: View): Done | Refusal {
  if (command.reason.trim() === "") return badInput("reason", "too-short", { n: 1 });
  const row = findMoneyRow(view, command.row);
  if (!row?.suspense || findMoneyRow(view, rowId(clearingIdOf(row), 0))) return refuse("not-in-suspense");
  const held = command.payment === undefined ? undefined : takeHeldPayment(view, command.payment);
  if (isRefusal(held)) return held;
  if (command.how === "written-off") return writeOff(command, view, row);
  if (row.kind === "charge") return chargePayer(command, view, row);
  if (row.suspense === "box-returned" && !held) return refuse("payment-not-held");
  const payment = {
    ...toPaidPart(view, suspendedAmountOf(row.legs), row.at),
    user: row.user,
    corrects: row.id,
  };
  const credited = creditHeldPayment({ ...command, id: clearingIdOf(row) }, view, payment);
  return isRefusal(credited) ? credited : done;
}

function writeOff({ by, reason }: Command, view: View, row: MoneyRow): Done {
  const amount = suspendedAmountOf(row.legs);
  view.append(clearingIdOf(row), {
    kind: "adjustment",
    by,
    reason,
    legs: [
      contraLeg(suspenseAccount, amount),
      contraLeg(contraAccountOf({ movement: "write-off" }), money(-amount)),
    ],
    user: row.user,
    login: loginOf(view, row.user),
    ...defined({ department: row.department }),
    corrects: row.id,
  });
  return done;
}

/** The payer owes what their money does not cover. Reports and quotas have the pages already. */
function chargePayer(command: Command, view: View, row: MoneyRow): Done | Refusal {
  const { by, reason } = command;
  const { job, department, activity, at, purse = command.purse } = row;
  const owner = budgetOwnerOf(purse);
  if (owner) reopenBudget(view, owner);
  const user = view.get(keys.user(row.user));
  const account =
    user && (owner || user.erasedAt === undefined) ? openPurse(view, user, purse)?.id : undefined;
  if (account === undefined || job === undefined) return refuse("account-closed");
  const ending = findJobEndRow(view, job);
  const funding = {
    id: clearedChargeId(row),
    job,
    settler: view.box,
    holds: [{ account, amount: zero }],
    user: row.user,
    attribution: { ...defined({ department, activity }), ...toPurseField(purse) },
    profile: { vat: row.printed?.vat ?? vatRateOfJob(view, ending ?? { ...row.printed, at }, [row]) },
    by,
    at,
  };
  const amount = money(-suspendedAmountOf(row.legs));
  // What the credit did not cover was a debt, which no later grant pays.
  const minOwn = row.suspense === "not-covered" ? amount : zero;
  const charges = [{ account, amount }];
  const fields = { corrects: row.id, reason, standalone: true } as const;
  bookCharge(
    view,
    funding,
    { lines: [], charges },
    { mayOwe: true, minOwn, against: suspenseAccount, fields },
  );
  return done;
}
