// Tells observers from voters, and limits the money that an observer may take in per day.

import { currentTakings, dailyTakingsLimit } from "#domain/boxes/observer-takings-limit.ts";
import { type Money, money } from "#domain/money/money.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";

export const isObserverBox = (view: View): boolean => view.get(keys.box(view.box))?.role === "observer";

/** Counts a payment against an observer's daily `takingsLimit`, or refuses it. */
export function countObserverTakings(
  view: View,

  { amount, now, takingsLimit }: { amount: Money; now: number; takingsLimit: Money },
): Refusal | undefined {
  if (!isObserverBox(view)) return undefined;
  const before = view.get(keys.taken(view.box));
  const taken = currentTakings(before, now);
  if (taken + amount > takingsLimit)
    return refuse("box-takes-no-more", {
      most: dailyTakingsLimit,
      left: money(Math.max(0, takingsLimit - taken)),
    });
  view.put(keys.taken(view.box), {
    ...before,
    amount: money(taken + amount),
    at: Math.max(now, before?.at ?? 0),
  });
  return undefined;
}
