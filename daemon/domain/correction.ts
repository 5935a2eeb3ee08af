// Pockets that a correction of credit moves. A correction downwards and its opposite never turn granted money into own money.
import { type Account, ownMoney } from "./account.ts";
import {
  addGrants,
  firstOfGrants,
  type Grant,
  type GrantedMoney,
  hasEnded,
  leftOfGrants,
  removeGrants,
  sumOfGrants,
  withGrants,
} from "./grant.ts";
import { type Money, money } from "./money.ts";

export interface Correction {
  /** Part of the amount that is granted money. */
  readonly grants: readonly Grant[];
  /** New value of the account's field `corrected`. */
  readonly corrected: Account["corrected"];
}

/**
 * Splits a correction. Downwards it takes own money, then granted money. Upwards it first restores what earlier corrections took, own money
 * before grants that still run; the rest is own money.
 */
export function splitCorrection(account: Account, amount: Money, today: number): Correction {
  const isRunning = (grant: Grant): boolean => !hasEnded(grant, today);
  const running = (account.corrected?.grants ?? []).filter(isRunning);
  const takenGrants = withGrants<GrantedMoney>({}, running);
  const takenOwn = running.length > 0 ? (account.corrected?.own ?? 0) : 0;
  const grants =
    amount > 0
      ? firstOfGrants(running.toReversed(), money(Math.max(0, amount - takenOwn)))
      : firstOfGrants(
          leftOfGrants(account).filter(isRunning),
          money(Math.max(0, -amount - ownMoney(account))),
        );
  const rest = (amount > 0 ? removeGrants(takenGrants, grants) : addGrants(takenGrants, grants)).grants;
  const own = money(Math.max(0, amount > 0 ? takenOwn - amount : takenOwn - amount - sumOfGrants(grants)));
  return { grants, corrected: rest && { own, grants: rest } };
}
