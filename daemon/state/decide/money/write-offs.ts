// Undoes the write-off of a debt when the cause of the debt is undone, for example when the charge is
// refunded. Otherwise the user would both be forgiven the debt and receive the same amount as credit.
import { type Account, ownMoney, takeMoney } from "../../../domain/money/account.ts";
import { money } from "../../../domain/money/money.ts";
import { contraAccountOf, movements } from "../../../domain/money/movement.ts";
import type { User } from "../../../domain/people/user.ts";
import { keys } from "../../keys.ts";
import type { View } from "../../transaction-view.ts";
import { contraLeg, customerLeg, toRowUserFields } from "./legs.ts";

interface RefundedAccount {
  /** The account before the refund or the reinstated payment, and after it. */
  readonly before: Account;
  readonly after: Account;
  /**
   * Time of the charge or the payment, ms since 1970. If it is after the last write-off, it did not cause the
   * debt that was written off.
   */
  readonly causedAt: number;
}

/**
 * Takes a written-off debt back out of the money that was just returned to the user, and returns the updated
 * account. The money comes from a refund, or from a payment dispute that was won.
 */
export function reclaimWriteOff(
  view: View,
  user: User,
  { before, after, causedAt }: RefundedAccount,
): Account {
  const { writtenOff, ...rest } = after;
  if (!writtenOff || causedAt > writtenOff.at) return after;
  const amount = money(Math.min(writtenOff.amount, ownMoney(after) - ownMoney(before)));
  if (amount <= 0) return after;
  const remaining = money(writtenOff.amount - amount);
  const reclaimed = takeMoney(
    remaining > 0 ? { ...rest, writtenOff: { ...writtenOff, amount: remaining } } : rest,
    amount,
    [],
  );
  view.put(keys.account(reclaimed.id), reclaimed);
  view.append(`write-off.${reclaimed.id}.${reclaimed.n}`, {
    kind: movements["write-off"].kind,
    by: { kind: "box", name: view.box },
    legs: [
      customerLeg(reclaimed, money(-amount)),
      contraLeg(contraAccountOf({ movement: "write-off" }), money(-amount)),
    ],
    ...toRowUserFields(user),
  });
  return reclaimed;
}
