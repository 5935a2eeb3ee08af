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

/** The two kinds of money in an account: what the person paid in, and free credit. */
export const pockets = ["own", "free"] as const;
export type Pocket = (typeof pockets)[number];

const listUnexpired = (grants: readonly Grant[], today: number): readonly Grant[] =>
  grants.filter((grant) => !isGrantExpired(grant, today));

/** Returns what earlier corrections took. It is forgotten once the free credit among it has ended. */
function readCorrected({ corrected }: Account, today: number): { own: number; grants: readonly Grant[] } {
  const grants = listUnexpired(corrected?.grants ?? [], today);
  return { own: grants.length > 0 ? (corrected?.own ?? 0) : 0, grants };
}

/**
 * Returns the part of a correction that is free credit (grants). A correction that lowers the balance takes from
 * `pocket`, or else own money first, then grants. One that raises it first restores what earlier corrections took: own
 * money, then unexpired grants. Any remainder becomes own money.
 */
export function splitCorrection(
  account: Account,
  amount: Money,
  today: number,
  pocket?: Pocket,
): readonly Grant[] {
  if (amount > 0) {
    const taken = readCorrected(account, today);
    return takeFromGrants(taken.grants.toReversed(), money(Math.max(0, amount - taken.own)));
  }
  if (pocket === "own") return [];
  const beyondOwn = Math.max(0, -amount - (pocket === "free" ? 0 : ownMoney(account)));
  return takeFromGrants(listUnexpired(listRemainingGrants(account), today), money(beyondOwn));
}

/** Returns the account's `corrected` after a correction of `amount`, of which `grants` are free credit. */
export function noteCorrection(
  account: Account,
  amount: Money,
  grants: readonly Grant[],
  today: number,
): Account["corrected"] {
  const taken = readCorrected(account, today);
  const before = withGrants<GrantedMoney>({}, taken.grants);
  const rest = (amount > 0 ? removeGrants(before, grants) : addGrants(before, grants)).grants;
  const ownPart = amount - Math.sign(amount) * sumOfGrants(grants);
  return rest && { own: money(Math.max(0, taken.own - ownPart)), grants: rest };
}
