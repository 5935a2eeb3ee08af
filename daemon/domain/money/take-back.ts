// Says which ledger rows an operator can take back on a person's statement, and what that does to their own money
// and their free credit.
import { type Grant, haveSameExpiry, sumOfGrants } from "./grant.ts";
import { type MoneyRow, movementOfRow } from "./ledger.ts";
import { type Money, money } from "./money.ts";

const amountOf = ({ legs }: MoneyRow): number => legs[0]?.amount ?? 0;

/**
 * What an operator booked by hand can be taken back at any time. A list keeps count of what it has booked, and has an
 * undo of its own, which serves until the account is closed.
 */
export function canTakeBack(row: MoneyRow, account: { isLast: boolean; isClosed: boolean }): boolean {
  if (row.by.kind === "box" || row.corrects || row.suspense) return false;
  const isByHand = row.id.startsWith("http.");
  switch (movementOfRow(row)) {
    case "pay-out":
    case "write-off":
      return true;
    case "till-payment":
      return amountOf(row) > 0;
    case "grant":
      return isByHand && amountOf(row) > 0;
    case "top-up":
    case "correction":
      return isByHand || (account.isLast && account.isClosed && !row.grants);
    default:
      return false;
  }
}

/**
 * Finds the rows that are undone, each with the row that undid it. `rows` are a person's latest, newest first. Free
 * credit that is taken back by its amount names no row, so it undoes the latest such gift before it.
 */
export function findUndoneRows(rows: readonly MoneyRow[]): ReadonlyMap<string, MoneyRow> {
  const undone = new Map<string, MoneyRow>();
  const unmatched: MoneyRow[] = [];
  for (const row of rows) {
    if (row.corrects) undone.set(row.corrects, row);
    else if (movementOfRow(row) !== "grant" || !row.id.startsWith("http.") || undone.has(row.id)) continue;
    else if (amountOf(row) < 0) unmatched.push(row);
    else {
      const at = unmatched.findLastIndex((each) => isOppositeGift(each, row));
      for (const undo of at < 0 ? [] : unmatched.splice(at, 1)) undone.set(row.id, undo);
    }
  }
  return undone;
}

const isOppositeGift = (undo: MoneyRow, gift: MoneyRow): boolean =>
  amountOf(undo) === -amountOf(gift) && undo.grants?.[0]?.next === gift.grants?.[0]?.next;

/**
 * Whether a later correction that still stands has taken free credit of the kind that this row gave. `rows` are a
 * person's latest, newest first.
 */
export function isCorrectedSince(row: MoneyRow, rows: readonly MoneyRow[]): boolean {
  const undone = findUndoneRows(rows);
  return rows
    .slice(0, rows.indexOf(row))
    .filter((each) => movementOfRow(each) === "correction" && amountOf(each) < 0)
    .filter(({ id, corrects }) => !corrects && !undone.has(id))
    .some(({ grants = [] }) =>
      grants.some((taken) => row.grants?.some((given) => haveSameExpiry(taken, given))),
    );
}

/** The opposite of a row, as far as the person still has what it gave. */
export interface Mirror {
  /** The change of the balance. */
  readonly amount: Money;
  /** The part of it that is free credit. */
  readonly grants: readonly Grant[];
  /** Own money that the row gave and that is gone. It is taken all the same, and becomes a debt. */
  readonly spentOwn: Money;
  /** Free credit that the row gave and that was spent or has ended. No other money replaces it. */
  readonly spentFree: Money;
}

/** `held` is the person's own money now, and their free credit that has not ended. */
export function mirrorRow(
  row: MoneyRow,
  held: { readonly own: Money; readonly grants: readonly Grant[] },
): Mirror {
  const amount = amountOf(row);
  const { grants: moved = [] } = row;
  if (amount < 0) return { amount: money(-amount), grants: moved, spentOwn: money(0), spentFree: money(0) };
  const own = amount - sumOfGrants(moved);
  const grants = moved.flatMap((grant) => {
    const left = sumOfGrants(held.grants.filter((each) => haveSameExpiry(each, grant)));
    return left > 0 ? { ...grant, amount: money(Math.min(left, grant.amount)) } : [];
  });
  return {
    amount: money(0 - own - sumOfGrants(grants)),
    grants,
    spentOwn: money(Math.max(0, own - held.own)),
    spentFree: money(sumOfGrants(moved) - sumOfGrants(grants)),
  };
}
