// Splits a correction of a balance between the user's own money and free credit granted by the site. This
// ensures that lowering a balance and raising it again never turns granted credit into own money.
import { type Account, ownMoney } from "./account.ts";
import {
  addGrants,
  type Grant,
  type GrantedMoney,
  isGrantExpired,
  listRemainingGrants,
  removeGrants,
  sumOfGrants,
  takeFromGrants,
  withGrants,
} from "./grant.ts";
import { type Money, money } from "./money.ts";

export interface Correction {
  /**
   * The part of the correction that applies to free credit granted by the site, and not to the user's own
   * money.
   */
  readonly grants: readonly Grant[];
  /**
   * New value of the account's `corrected`, which records what corrections have taken from own money and from
   * free credit.
   */
  readonly corrected: Account["corrected"];
}

/**
 * Splits a correction of a balance between the user's own money and free credit (grants). A correction that
 * lowers the balance takes own money first, then grants. One that raises it first restores what earlier
 * corrections took: own money, then unexpired grants. Any remainder becomes own money.
 */
export function splitCorrection(account: Account, amount: Money, today: number): Correction {
  const isUnexpired = (grant: Grant): boolean => !isGrantExpired(grant, today);
  const unexpired = (account.corrected?.grants ?? []).filter(isUnexpired);
  const takenGrants = withGrants<GrantedMoney>({}, unexpired);
  const takenOwn = unexpired.length > 0 ? (account.corrected?.own ?? 0) : 0;
  const grants =
    amount > 0
      ? takeFromGrants(unexpired.toReversed(), money(Math.max(0, amount - takenOwn)))
      : takeFromGrants(
          listRemainingGrants(account).filter(isUnexpired),
          money(Math.max(0, -amount - ownMoney(account))),
        );
  const rest = (amount > 0 ? removeGrants(takenGrants, grants) : addGrants(takenGrants, grants)).grants;
  const own = money(Math.max(0, amount > 0 ? takenOwn - amount : takenOwn - amount - sumOfGrants(grants)));
  return { grants, corrected: rest && { own, grants: rest } };
}
