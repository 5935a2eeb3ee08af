// Reconstructs a credited payment from the ledger, which keeps its rows long after the store has dropped the
// payment's record.
import { defined } from "../defined.ts";
import {
  type CommandId,
  type ContractName,
  type PaymentId,
  paymentCreditCommandId,
  paymentTime,
  reversalIdPrefix,
} from "../ids.ts";
import { isMoneyRow, type MoneyRow, type Row } from "./ledger.ts";
import { money } from "./money.ts";
import type { Payment } from "./payment.ts";

type RowReader = (act: CommandId) => readonly Row[];
type Reversals = Pick<Payment, "reversed" | "reversedByHand" | "reinstatements">;

/**
 * Placeholder for the name of the site's contract with a payment provider. Used for ledger rows written
 * before feature level 3, which do not record that name.
 */
export const noContract = "" as ContractName;

const amountOf = ({ legs }: MoneyRow): number => legs[0]?.amount ?? 0;

/** Reconstructs a payment from the ledger. Returns undefined if it was never credited. */
export function readBookedPayment(id: PaymentId, readRows: RowReader): Payment | undefined {
  const credit = readRows(paymentCreditCommandId(id)).find(isMoneyRow);
  if (!credit) return undefined;
  const { contract = noContract, reference } = credit.provider ?? {};
  const at = paymentTime(id) || credit.at;
  const reversals = readRows(reversalIdPrefix(id)).filter(isMoneyRow);
  return {
    id,
    contract,
    mode: "live",
    user: credit.user,
    amount: money(amountOf(credit)),
    state: "paid",
    box: credit.box,
    at,
    until: at,
    endedAt: credit.at,
    ...defined({ reference, reversedAt: reversals.at(-1)?.at }),
    ...sumReversals(reversals),
  };
}

/**
 * Merges a payment's record in the store, if there is one, with what the ledger says about the payment. The
 * store's record wins, because it is never older than the ledger's data.
 */
export function completePayment(
  id: PaymentId,
  stored: Payment | undefined,
  readRows: RowReader,
): Payment | undefined {
  const booked = readBookedPayment(id, readRows);
  return stored ? { ...defined({ reversedByHand: booked?.reversedByHand }), ...stored } : booked;
}

function sumReversals(rows: readonly MoneyRow[]): Reversals {
  const sum: Reversals = {};
  for (const row of rows)
    Object.assign(sum, withReversedTotal(sum, (sum.reversed ?? 0) - amountOf(row), row.by.kind !== "box"));
  return sum;
}

/**
 * Returns the fields of a payment that change when the total taken back from it, such as by refund or
 * chargeback, becomes `total`.
 */
export function withReversedTotal(
  { reversed = money(0), reinstatements = 0 }: Reversals,
  total: number,
  isByHand: boolean,
): Reversals {
  const isLower = total < reversed;
  return {
    reversed: money(total),
    ...(isLower ? { reinstatements: reinstatements + 1 } : {}),
    ...(isByHand ? { reversedByHand: money(isLower ? 0 : total) } : {}),
  };
}

/**
 * Returns a counter that keeps the ids of a payment's reversals unique. A reversal is identified by the total
 * reversed so far. That total can fall when money is reinstated, and later reach the same value again. The
 * counter (the round) goes up each time the total falls, so the pair of round and total never repeats.
 */
export const reversalRound = (
  { reversed = money(0), reinstatements = 0 }: Reversals,
  total: number,
): number => reinstatements + (total < reversed ? 1 : 0);
