// Books the entries that put an account right after an earlier release took too little from it. Each faulty row is
// corrected once. What the account does not cover is owed.

import { defined } from "#domain/defined.ts";
import {
  creditCorrectionCommandId,
  type ReservationId,
  refundCommandId,
  rowId,
  userAccount,
} from "#domain/ids.ts";
import { budgetOwnerOf } from "#domain/limits/purse.ts";
import type { CreditCorrection } from "#domain/money/book-mistakes.ts";
import { ownPartOf } from "#domain/money/charge-funding.ts";
import { takeFromGrants } from "#domain/money/grant.ts";
import type { JobRow, MoneyRow, Row } from "#domain/money/ledger.ts";
import { money, zero } from "#domain/money/money.ts";
import { sparedOwnMoney } from "#domain/money/moved-charge.ts";
import type { User } from "#domain/people/user.ts";
import { badInput, isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { reopenBudget } from "../limits/budget-booking.ts";
import { bookCharge } from "./charge.ts";
import { vatRateOfJob } from "./charge-move.ts";
import { openPurse } from "./holds.ts";
import { moveCredit } from "./movement.ts";
import { findChargeRows } from "./refund.ts";
import { findMoneyRow, findRow, hasRow } from "./rows.ts";
import { markTaxedDebit, toPaidPart } from "./vat.ts";
import { undoWriteOff } from "./write-offs.ts";

export interface CreditCorrectionCommands {
  /** `reason` appears on the payer's statement. Answers 0 if the row was corrected before. */
  "correct-credit": { input: CreditCorrection & { reason: string }; answer: { corrected: number } };
}

export const creditCorrectionCommands: CommandTable<CreditCorrectionCommands> = {
  "correct-credit": { decide: correctCredit, ...usualRules.operator("administrator") },
};

type Command = CommandOf<CreditCorrectionCommands>;

interface Faulty<R extends Row> {
  readonly row: R;
  readonly user: User;
}

function correctCredit(command: Command, view: View): { corrected: number } | Refusal {
  const id = creditCorrectionCommandId(command.row);
  if (hasRow(view, id)) return { corrected: 0 };
  const row = findRow(view, command.row);
  if (row?.kind !== "job" && row?.kind !== "charge" && row?.kind !== "refund")
    return notFound("receipt", command.row);
  if (command.debit <= 0) return badInput("amount", "positive");
  const user = row.user && view.get(keys.user(row.user));
  const isGone = !user || user.erasedAt !== undefined;
  const act = isGone ? "credit correction waived" : "credit corrected";
  view.append(id, { kind: "audit", act, subject: row.id, by: command.by, corrects: row.id });
  if (isGone) return { corrected: 1 };
  const refused =
    row.kind === "job"
      ? chargeUnpaidPages(command, view, { row, user })
      : row.kind === "charge"
        ? restoreGrants({ ...command, id }, view, { row, user })
        : reclaimKeptWriteOff(command, view, { row, user });
  return refused ?? { corrected: 1 };
}

/** Reports have the pages already, so only money is booked. The charge can be refunded or moved like any other. */
function chargeUnpaidPages(
  { debit, by, reason }: Command,
  view: View,
  { row, user }: Faulty<JobRow>,
): Refusal | undefined {
  const { job, purse, activity, report, reservation, at } = row;
  const budget = budgetOwnerOf(purse);
  if (budget) reopenBudget(view, budget);
  const account = openPurse(view, user, purse ?? "credit")?.id;
  if (account === undefined) return notFound("receipt", row.id);
  const { charge } = reservation ? findChargeRows(view, { reservation }) : {};
  const funding = {
    id: `${job}.unpaid` as ReservationId,
    job,
    settler: view.box,
    holds: [{ account, amount: zero }],
    user: user.id,
    attribution: defined({ department: report?.department, activity, purse }),
    profile: { vat: vatRateOfJob(view, row, charge ? [charge] : []) },
    by,
    at,
  };
  // A grant that came later does not pay, as it would not have paid the debt.
  const options = {
    mayOwe: true,
    minOwn: debit,
    fields: { corrects: row.id, reason, standalone: true },
  } as const;
  bookCharge(view, funding, { lines: [], charges: [{ account, amount: debit }] }, options);
  return undefined;
}

/** Gives the grants back what they paid in place of own money, and takes as much of the person's own. */
function restoreGrants(command: Command, view: View, { row, user }: Faulty<MoneyRow>): Refusal | undefined {
  const { debit } = command;
  const refund = row.reservation && findMoneyRow(view, rowId(refundCommandId(row.reservation), 0));
  const spared = sparedOwnMoney(row, refund?.legs[0]?.amount ?? 0, (id) => findMoneyRow(view, id));
  if (debit > spared) return badInput("amount", "most-money", { total: spared });
  const grants = takeFromGrants((row.grants ?? []).toReversed(), debit);
  const restored = moveCredit({ ...command, user: user.id, amount: debit }, view, {
    movement: "grant",
    names: { corrects: row.id, grants },
    takingsLimit: "any",
    limit: "none",
  });
  if (isRefusal(restored)) return restored;
  const taken = moveCredit({ ...command, user: user.id, amount: money(-debit) }, view, {
    movement: "correction",
    names: { corrects: row.id, ...markTaxedDebit(view, user.id, toPaidPart(view, debit, row.at)) },
    limit: "none",
  });
  return isRefusal(taken) ? taken : undefined;
}

function reclaimKeptWriteOff(
  { debit }: Command,
  view: View,
  { row, user }: Faulty<MoneyRow>,
): Refusal | undefined {
  const account = view.get(keys.account(userAccount(user.id)));
  const charge = row.corrects && findMoneyRow(view, row.corrects);
  if (!account || !charge || ownPartOf(row) === 0) return notFound("receipt", row.id);
  undoWriteOff(view, user, account, { atMost: debit, causedAt: charge.at });
  return undefined;
}
