// Moves the money of an account that was joined to another, by transfers: own money stays own money, free credit
// keeps its last day, and a debt stays a debt.
import { defined } from "#domain/defined.ts";
import { userAccount } from "#domain/ids.ts";
import { addMoney, debtOf, freeOwnBalance, takeMoney } from "#domain/money/account.ts";
import { listRemainingGrants, sumOfGrants, takeFromGrants } from "#domain/money/grant.ts";
import { type Actor, joiningActPrefix, type MoneyRow } from "#domain/money/ledger.ts";
import { type Money, money } from "#domain/money/money.ts";
import { contraAccountOf, movements } from "#domain/money/movement.ts";
import { type GrantedAccount, listDoubledGrants } from "#domain/money/regular-grant.ts";
import type { User } from "#domain/people/user.ts";
import { calendarOf } from "#state/place-time.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { clearLowCreditMessages } from "../reports/notifications.ts";
import { bookGrantsOf } from "./grant-booking.ts";
import { contraLeg, customerLeg, toRowUserFields } from "./legs.ts";
import { takeDebts } from "./taxed-credit.ts";
import { markTaxedDebit, transferTaxedCredit } from "./vat.ts";

const accountOf = (view: View, { id }: User): GrantedAccount | undefined =>
  view.get(keys.account(userAccount(id)));

/** Hands the money over, and leaves the person one regular grant for the running period. */
export function joinMoney(view: View, by: Actor, from: User, into: User): void {
  bookGrantsOf(view, into);
  handOverMoney(view, by, from, into);
  const [ended, kept] = [accountOf(view, from), accountOf(view, into)];
  if (!ended?.regular || !kept) return;
  if (!kept.regular) {
    const { regular, nextGrant } = ended;
    const noted: GrantedAccount = { ...kept, regular, ...defined({ nextGrant }) };
    view.put(keys.account(kept.id), noted);
    return;
  }
  const grants = listDoubledGrants(kept, ended, view.today, calendarOf(view));
  post(view, into, money(0 - sumOfGrants(grants)), { by, grants, movement: "grant" });
}

/** What is reserved, or lent to a box, stays until it is charged or comes back. */
export function handOverMoney(view: View, by: Actor, from: User, into: User): void {
  bookGrantsOf(view, from);
  const account = accountOf(view, from);
  if (!account || !accountOf(view, into)) return;
  const debt = debtOf(account);
  if (debt > 0) {
    const vat = markTaxedDebit(view, into.id, ...takeDebts(view, from.id));
    post(view, from, debt, { by });
    post(view, into, money(-debt), { by, ...vat });
  }
  const own = freeOwnBalance(account);
  if (own > 0) {
    const vat = transferTaxedCredit(view, from.id, into.id, own);
    post(view, from, money(-own), { by });
    post(view, into, own, { by, ...vat });
  }
  const untied = money(Math.max(0, (account.granted ?? 0) - account.reserved - account.allowances));
  const grants = takeFromGrants(listRemainingGrants(account), untied);
  post(view, from, money(0 - sumOfGrants(grants)), { by, grants });
  post(view, into, sumOfGrants(grants), { by, grants });
}

interface Posting extends Pick<MoneyRow, "by" | "grants" | "vat" | "moreVat" | "vatOffset"> {
  readonly movement?: "grant" | "transfer";
}

/** Unlike `moveCredit`, this is never refused: the money was the person's before. */
function post(view: View, user: User, amount: Money, { movement = "transfer", ...fields }: Posting): void {
  const before = accountOf(view, user);
  if (!before || amount === 0) return;
  const { grants = [] } = fields;
  const after = amount > 0 ? addMoney(before, amount, grants) : takeMoney(before, money(-amount), grants);
  view.put(keys.account(after.id), after);
  if (amount > 0) clearLowCreditMessages(view, user.id);
  const { kind, means } = movements[movement];
  view.append(`${joiningActPrefix}${after.id}.${after.n}`, {
    kind,
    reason: "joined",
    legs: [customerLeg(after, amount), contraLeg(contraAccountOf({ movement }), amount)],
    ...toRowUserFields(user),
    ...defined({ means }),
    ...fields,
  });
}
