// Takes back the credit of a payment whose refund or chargeback an operator enters by hand.
import type { Core } from "#core.ts";
import { reversalCommandId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import type { Payment } from "#domain/money/payment.ts";
import { notFound, type Refusal } from "#domain/refusal.ts";

/**
 * Reverses a payment up to `total`. That amount includes earlier reversals, so entering the same total again
 * changes nothing.
 */
export async function reversePayment(
  core: Core,
  payment: Payment,
  { total, reason }: { readonly total: Money; readonly reason: string },
  by: Actor,
): Promise<{ readonly balance: number } | Refusal> {
  const { id, user, state, reversed = 0, reinstatements } = payment;
  if (state !== "paid") return notFound("payment", id);
  if (total <= reversed)
    return { balance: core.accounting.query({ name: "user-credit", user })?.balance ?? 0 };
  const act = reversalCommandId(id, total, reinstatements);
  return core.accounting.execute({
    name: "reverse-payment",
    by,
    id: act,
    payment: id,
    user,
    total,
    reason,
  });
}
