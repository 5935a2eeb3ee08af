// Tells observers from voters, and limits the money that an observer may take in.
import { type Money, money } from "../../domain/money.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { mostTakenADay, takenNow } from "../../domain/takings.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";

/** Says whether the box that requests a command is an observer. */
export const observes = (view: View, { box }: Pick<Stamp, "box">): boolean =>
  view.get(keys.box(box))?.role === "observer";

/** Counts a payment at an observer, or refuses it, uncounted, beyond `most`. */
export function takeIn(
  view: View,
  box: Stamp["box"],
  { amount, now, most }: { amount: Money; now: number; most: Money },
): Refusal | undefined {
  if (!observes(view, { box })) return undefined;
  const before = view.get(keys.taken(box));
  const taken = takenNow(before, now);
  if (taken + amount > most)
    return refuse("box-takes-no-more", { most: mostTakenADay, left: Math.max(0, most - taken) });
  view.put(keys.taken(box), { ...before, amount: money(taken + amount), at: Math.max(now, before?.at ?? 0) });
  return undefined;
}
