// Reads a credited payment from the ledger's rows, which are kept long after the store has forgotten it.
import { defined } from "./defined.ts";
import {
  type CommandId,
  type ContractName,
  creditOf,
  type PaymentId,
  paymentTime,
  reversalsOf,
} from "./ids.ts";
import { isMoneyRow, type MoneyRow, type Row } from "./ledger.ts";
import { money } from "./money.ts";
import type { Payment } from "./payment.ts";

type RowReader = (act: CommandId) => readonly Row[];
type Reversals = Pick<Payment, "reversed" | "reversedByHand" | "reinstatements">;

/** Contract of a payment whose row names none, as rows from before feature level 3 do. */
export const noContract = "" as ContractName;

const amountOf = ({ legs }: MoneyRow): number => legs[0]?.amount ?? 0;

/** Returns a payment as the ledger has it. undefined: the ledger has no credit for it. */
export function readBookedPayment(id: PaymentId, readRows: RowReader): Payment | undefined {
  const credit = readRows(creditOf(id)).find(isMoneyRow);
  if (!credit) return undefined;
  const { contract = noContract, reference } = credit.provider ?? {};
  const at = paymentTime(id) || credit.at;
  const reversals = readRows(reversalsOf(id)).filter(isMoneyRow);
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

/** Completes the store's record of a credited payment, if there is one, with what the ledger knows. The record is never behind. */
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
    Object.assign(sum, changeReversed(sum, (sum.reversed ?? 0) - amountOf(row), row.by.kind !== "box"));
  return sum;
}

/** Returns the fields of a payment that change when its reversed total becomes `total`. */
export function changeReversed(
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

/** Returns the round in which a reversed total is booked. Each decrease begins a round, so no total comes twice in one. */
export const reversalRound = (
  { reversed = money(0), reinstatements = 0 }: Reversals,
  total: number,
): number => reinstatements + (total < reversed ? 1 : 0);
