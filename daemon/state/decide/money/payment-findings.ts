// Decides commands for payment findings: problems with online payments that an administrator must look at.
// Each finding is recorded once and settled once, and the settlement is recorded in the ledger.

import { defined } from "#domain/defined.ts";
import {
  type CommandId,
  paymentCreditCommandId,
  paymentTime,
  reversalCommandId,
  type UserId,
} from "#domain/ids.ts";
import { completePayment, reversalRound } from "#domain/money/booked-payment.ts";
import { addStatus, mayLearnUnpaid } from "#domain/money/learnt-statuses.ts";
import { currencyUnit, type Money, money } from "#domain/money/money.ts";
import type { Payment } from "#domain/money/payment.ts";
import {
  maxPaymentFindings,
  type NewPaymentFinding,
  type PaymentFinding,
} from "#domain/money/payment-finding.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { creditPayment, dropFinding, reversePayment, storeStatuses } from "./payments.ts";
import { hasRow } from "./rows.ts";

export interface PaymentFindingCommands {
  "record-payment-finding": { input: { finding: NewPaymentFinding }; answer: Done };
  "withdraw-payment-finding": { input: { finding: string }; answer: Done };
  /**
   * Settles a problem found with an online payment. With `user`, the payment is credited to that person.
   * `amount` is needed if the finding has no amount. With `unpaid`, its status means "not paid" from now on.
   */
  "settle-payment-finding": {
    input: { finding: string; user?: UserId; amount?: Money; unpaid?: boolean; reason: string };
    answer: { balance?: Money };
  };
}

export const paymentFindingCommands: CommandTable<PaymentFindingCommands> = {
  "record-payment-finding": { decide: recordPaymentFinding, ...usualRules.voter("administrator") },
  "withdraw-payment-finding": {
    decide: withdrawPaymentFinding,
    ...usualRules.voter("administrator"),
  },
  "settle-payment-finding": {
    decide: settlePaymentFinding,
    ...usualRules.operator("administrator"),
  },
};

type Command<N extends keyof PaymentFindingCommands> = CommandOf<PaymentFindingCommands, N>;

type Settlement = Command<"settle-payment-finding">;

/** A manually entered amount has the same limit as a top-up. */
const maxTypedAmount = money(10_000 * currencyUnit);

/**
 * Returns the ids under which the ledger records a finding as settled. A second one holds the total reversed
 * so far, so that a later reversal counts as a new finding.
 */
function settlementActionIds({ id, amount = money(0), reversed }: NewPaymentFinding): readonly CommandId[] {
  const act = `finding.${id}.${amount}`;
  return (reversed ? [act, `${act}.${reversed}`] : [act]) as CommandId[];
}

/** Updates a finding that is open. A settled one is not reopened. */
function recordPaymentFinding({ finding }: Command<"record-payment-finding">, view: View): Done | Refusal {
  const { id, kind, payment } = finding;
  // The box that reports the finding may have an older copy of the state than the box that started or
  // credited the payment.
  const isCredited = (): boolean => hasRow(view, paymentCreditCommandId(payment));
  if (
    (kind === "unknown" && (view.get(keys.payment(payment)) || isCredited())) ||
    (kind === "account" && isCredited())
  )
    return refuse("changed-meanwhile", { kind: "payment", name: payment });
  const before = view.get(keys.paymentFinding(id));
  if (!before) {
    if (settlementActionIds(finding).every((act) => hasRow(view, act))) return done;
    const count = view.get(keys.paymentFindingCount) ?? 0;
    if (count >= maxPaymentFindings) return refuse("payment-findings-full");
    view.put(keys.paymentFindingCount, count + 1);
  }
  view.put(keys.paymentFinding(id), { at: view.at, ...before, ...finding });
  return done;
}

/** For a finding that has resolved itself, because the provider has answered or returned the money. */
function withdrawPaymentFinding({ finding }: Command<"withdraw-payment-finding">, view: View): Done {
  dropFinding(view, finding);
  return done;
}

function settlePaymentFinding(command: Settlement, view: View): { balance?: Money } | Refusal {
  const { user, reason, by } = command;
  const finding = view.get(keys.paymentFinding(command.finding));
  if (!finding) return notFound("payment finding", command.finding);
  if (reason.trim() === "") return badInput("reason", "too-short", { n: 1 });
  if (user === undefined && command.amount !== undefined) return badInput("login", "missing");
  const refusal = command.unpaid ? learnUnpaid(command, view, finding) : undefined;
  if (refusal) return refusal;
  const credit = finding.kind === "reinstated" ? reinstateFinding : creditFinding;
  const outcome = user === undefined ? {} : credit(command, view, finding, user);
  if (isRefusal(outcome)) return outcome;
  dropFinding(view, finding.id);
  const uncredited = view.get(keys.payment(finding.payment));
  if (uncredited?.state === "doubt")
    view.put(keys.payment(finding.payment), {
      ...uncredited,
      settledAt: view.at,
      state: uncredited.doubt === "status" ? "expired" : "doubt",
    });
  for (const [place, act] of settlementActionIds(finding).entries()) {
    if (hasRow(view, act)) continue;
    const name = place === 0 ? "payment finding settled" : "reversal finding settled";
    view.append(act, {
      kind: "audit",
      act: name,
      subject: finding.reference ?? finding.payment,
      detail: finding.kind,
      reason,
      by,
    });
  }
  return outcome;
}

function learnUnpaid(command: Settlement, view: View, finding: PaymentFinding): Refusal | undefined {
  const { kind, detail = "" } = finding;
  const contract = view.get(keys.contract(finding.contract));
  const isUnpaid = kind === "status" && command.user === undefined;
  if (!isUnpaid || !contract?.statuses || !mayLearnUnpaid(contract.statuses, detail))
    return badInput("unpaid", "options", { options: "false" });
  storeStatuses(view, command, { ...contract, statuses: addStatus(contract.statuses, "unpaid", detail) });
  return undefined;
}

/**
 * Uses the same command id as a normal credit of that payment. A later notification from the payment provider
 * then sees the payment as booked, and a later reversal finds the user.
 */
function creditFinding(
  command: Settlement,
  view: View,
  finding: PaymentFinding,
  user: UserId,
): { balance: Money } | Refusal {
  const { by, reason, amount = finding.amount } = command;
  const { payment: id, contract, reference } = finding;
  if (hasRow(view, paymentCreditCommandId(id))) return refuse("payment-credited");
  if (amount === undefined) return badInput("amount", "missing");
  const max = finding.amount ?? maxTypedAmount;
  if (amount <= 0) return badInput("amount", "positive");
  if (amount > max) return badInput("amount", "most-money", { total: max });
  const at = paymentTime(id) || view.at;
  const known = view.get(keys.payment(id)) ?? {
    id,
    contract,
    box: view.box,
    at,
    until: at,
    ...defined({ reference }),
  };
  const payment: Payment = { ...known, user, amount, mode: "live", state: "open" };
  view.put(keys.payment(id), payment);
  const credited = creditPayment(
    { name: "credit-payment", by, id: paymentCreditCommandId(id), payment: id, user, amount, reason },
    view,
  );
  const total = money(Math.min(amount, finding.reversed ?? 0));
  if (isRefusal(credited) || total === 0) return credited;
  // Book the reversal in the box's name instead of the administrator's, so that the payment provider can
  // still undo it.
  const box = { kind: "box", name: view.box } as const;
  return reversePayment(
    { name: "reverse-payment", by: box, id: reversalCommandId(id, total), payment: id, user, total, reason },
    view,
  );
}

/**
 * Reduces a reversal that was booked by hand to the total that the payment provider reports. The difference
 * can be credited only to the user who paid.
 */
function reinstateFinding(
  command: Settlement,
  view: View,
  finding: PaymentFinding,
  user: UserId,
): { balance: Money } | Refusal {
  const { by, reason } = command;
  const { payment: id, reversed: total = money(0) } = finding;
  const payment = completePayment(id, view.get(keys.paid(user, id)), view.past);
  if (payment?.user !== user || command.amount !== undefined || total >= (payment.reversed ?? 0))
    return refuse("payment-credited");
  const act = reversalCommandId(id, total, reversalRound(payment, total));
  return reversePayment({ name: "reverse-payment", by, id: act, payment: id, user, total, reason }, view);
}
