// Undoes the write-off of a debt when the charge or reversal that caused the debt is undone. Otherwise a
// refund would turn the forgiven amount into money that the user owns.
import { type Account, ownMoney, takeMoney } from "../../domain/account.ts";
import { money } from "../../domain/money.ts";
import { contraAccountOf, movements } from "../../domain/movement.ts";
import type { User } from "../../domain/user.ts";
import { keys } from "../keys.ts";
import type { View } from "../transaction-view.ts";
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
 * Recovers a written-off amount from the money that a refund or a won dispute added, and returns the updated
 * account.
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
