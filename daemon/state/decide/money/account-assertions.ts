// What must hold of the accounts that a command writes, asserted on every box before anything is stored. Each
// assertion compares the command's writes with what it read, so an account that was wrong before blocks nobody.
// `daemon/state/invariants.ts` checks the whole state.
import { outstandingAllowance } from "#domain/boxes/offline-allowance.ts";
import { assert } from "#domain/bug.ts";
import type { AccountId } from "#domain/ids.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { holdsOfOrder } from "#domain/jobs/print-room-order.ts";
import { isBudgetAccount } from "#domain/limits/purse.ts";
import { isQuotaAccount } from "#domain/limits/quota.ts";
import { type Account, availableCredit, openAccount } from "#domain/money/account.ts";
import { findUnbalancedCurrency, isPosted, type Leg } from "#domain/money/ledger.ts";
import { totalAmount } from "#domain/sum.ts";
import { type Key, keys, type Prefix, type Records } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";

/** What the other records that a command writes say of one account. */
interface Movements {
  readonly legs: Leg[];
  /** By how much the holds of its reservations and orders grew, and its boxes' allowances. */
  held: number;
  lent: number;
}

/** A cut-off box stores no account. What it decided is asserted when its journal is booked. */
export function assertAccounts(view: View): void {
  if (view.isAlone) return;
  for (const [id, movements] of collectMovements(view)) {
    const after = view.peek(keys.account(id));
    if (after) assertAccount(view.peekStored(keys.account(id)) ?? openAccount(id, true), after, movements);
  }
}

function assertAccount(before: Account, after: Account, { legs, held, lent }: Movements): void {
  assert(after.id === before.id, "an account is stored under its own id");
  for (const [rule, holds] of shapeRules) assert(holds(after) || !holds(before), rule);
  assert(
    after.reserved - before.reserved === held,
    "an account reserves what its reservations and orders hold",
  );
  assert(after.allowances - before.allowances === lent, "an account sets aside what its boxes were lent");
  // A quota has no rows, and may be lowered below what is used.
  if (isQuotaAccount(after.id)) return;
  assert(after.balance - before.balance === totalAmount(legs), "a balance moves by the sum of its rows");
  assert(after.n - before.n === legs.length, "an account counts its rows without a gap");
  assert(computeUncovered(after) <= computeUncovered(before), "what is spent beyond a limit is owed");
}

const shapeRules = Object.entries<(account: Account) => boolean>({
  "an account has whole amounts": ({ balance, reserved, allowances, overdraft }) =>
    [balance, reserved, allowances, overdraft].every(Number.isSafeInteger),
  "no grant and no debt is negative": ({ granted = 0, owed = 0 }) => granted >= 0 && owed >= 0,
  "a budget holds no free credit": ({ id, granted }) => !granted || !isBudgetAccount(id),
  "an account is not stored as a box shows it": ({ lent, hidden, planRoom }) => !lent && !hidden && !planRoom,
});

const computeUncovered = (account: Account): number =>
  account.limited ? Math.max(0, -availableCredit(account) - (account.owed ?? 0)) : 0;

function collectMovements(view: View): ReadonlyMap<AccountId, Movements> {
  const all = new Map<AccountId, Movements>();
  const of = (id: AccountId): Movements =>
    all.get(id) ?? (all.set(id, { legs: [], held: 0, lent: 0 }).get(id) as Movements);
  const addHolds = ({ holds, quotas = [] }: Pick<Reservation, "holds" | "quotas">, sign: number): void => {
    for (const hold of [...holds, ...quotas])
      if (hold.allowance === undefined) of(hold.account).held += sign * hold.amount;
  };
  visitWritten(view, "/q/account/", ({ id }) => of(id));
  visitWritten(view, "/q/reservation/", addHolds);
  visitWritten(view, "/q/order/", (order, sign) => addHolds(holdsOfOrder(order), sign));
  visitWritten(view, "/q/allowance/", (allowance, sign) => {
    of(allowance.account).lent += sign * outstandingAllowance(allowance);
  });
  visitWritten(view, "/k/row/", (row, sign) => {
    if (sign < 0 || !isPosted(row)) return;
    assert(!findUnbalancedCurrency(row.legs), "the legs of a row sum to zero");
    // Only the accounts of people and budgets are records, and only their legs are numbered.
    for (const leg of row.legs) if (leg.n !== undefined) of(leg.account).legs.push(leg);
  });
  return all;
}

/** Visits each record that the command writes: with the sign -1 as it was, and with 1 as it will be. */
function visitWritten<P extends Prefix>(
  view: View,
  prefix: P,
  visit: (record: Records[P], sign: number) => void,
): void {
  for (const key of view.writes.keys()) {
    if (!key.startsWith(prefix)) continue;
    const [before, after] = [view.peekStored(key as Key), view.writes.get(key)];
    if (before) visit(before as Records[P], -1);
    if (after) visit(after as Records[P], 1);
  }
}
