// Sets priced pages aside in their quotas and their purse. Prints, copies, scans, faxes and orders all pass here,
// and then through `charge.ts`.

import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import { userAccount } from "#domain/ids.ts";
import type { Hold, Reservation } from "#domain/jobs/charges/reservation.ts";
import { type PassedRefusals, type ReleaseRefusal, stopAt } from "#domain/jobs/release-refusals.ts";
import { sumOfferedSlices } from "#domain/limits/offered-pages.ts";
import {
  type BudgetOwner,
  budgetOwnerOf,
  type Purse,
  payingAccount,
  toBudgetName,
} from "#domain/limits/purse.ts";
import {
  type Account,
  checkSpendable,
  fundsOf,
  reserve,
  spendableCredit,
  toRefusedAccount,
  unreserve,
} from "#domain/money/account.ts";
import { sumSlicesAgainst } from "#domain/money/copier-slice.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { addFacts, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { listOfferCounters } from "#state/limits/offering-quotas.ts";
import { describeShare, listShareAccounts } from "#state/limits/remaining-quota.ts";
import { unitOfBudget } from "#state/money/budgets.ts";
import { computeCurrentCredit } from "#state/money/current-credit.ts";
import { findPresetPurse } from "#state/money/purse-choice.ts";
import { checkPages, readPurse } from "#state/money/purse-funds.ts";
import { withSpendableHere } from "#state/money/usable-accounts.ts";
import { findPresentHead } from "#state/people/unit-head.ts";
import type { PricedPages } from "#state/prices/pricing.ts";
import { keys } from "#state/storage/keys.ts";
import type { KeyReader, View } from "#state/storage/transaction-view.ts";
import { drawOnPlan } from "../boxes/plan-draws.ts";
import { bookDueRefill } from "../limits/budget-booking.ts";
import { type AfterRecall, confirmOffer, listLentOffers } from "../limits/offered-pages.ts";
import { buildAttribution } from "../limits/quota-counts.ts";
import { holdQuotas } from "../limits/quotas.ts";
import { bookDueGrants } from "./grant-booking.ts";

export interface HoldRequest extends AfterRecall {
  /** The price that the person was shown. */
  readonly shown?: Money;
  /** Who asks. By default the person themselves. */
  readonly by?: Actor;
}

export interface HeldPages<P extends PricedPages> {
  readonly priced: P;
  readonly held: Pick<Reservation, "holds" | "quotas" | "drawn" | "attribution" | "user">;
}

/** Makes the offered pages certain, has the caller check the final price, and sets everything aside. */
export function holdPages<P extends PricedPages>(
  view: View,
  quoted: P,
  request: HoldRequest,
  checkFinalPrice?: (priced: P) => ReleaseRefusal | undefined,
  passed?: PassedRefusals,
): HeldPages<P> | ReleaseRefusal {
  const confirmed =
    quoted.shortfall === "owe"
      ? (checkAtHand(view, quoted, request) ?? quoted)
      : confirmOffer(view, request, quoted);
  const priced = isRefusal(confirmed) ? (stopAt(passed, confirmed) ?? quoted) : confirmed;
  if (isRefusal(priced)) return priced;
  const {
    payer,
    activity,
    quote: { purse },
  } = priced;
  const refused = checkFinalPrice?.(priced) ?? stopAt(passed, checkOfferNotAtCopier(view, priced));
  if (refused || !payer) return refused ?? { priced, held: { holds: [] } };
  const drawn = drawOnPlan(view, payer, priced);
  const holds = holdInPurse(view, payer, priced, request, passed);
  // A tracked queue records a job that its budget cannot pay, and charges nobody.
  const charged = purse === "establishment" || (!isRefusal(holds) && holds.length > 0) ? purse : undefined;
  const quotas = holdQuotas(view, payer, priced, charged, passed);
  if (isRefusal(quotas)) return quotas;
  if (isRefusal(holds)) return drawn === undefined ? holds : withSpendableHere(holds, priced);
  const attribution = buildAttribution(view, payer, activity, quotas, charged);
  const held = { holds, ...(quotas.length > 0 ? { quotas } : {}), ...defined({ drawn }), attribution };
  return {
    priced,
    held: charged ? { ...held, attribution: { ...attribution, purse: charged }, user: payer.id } : held,
  };
}

/** Refuses to take the offered pages on which a person's running copies count, since those would become a debt. */
function checkOfferNotAtCopier(
  view: View,
  { payer, planned, quote, shortfall }: PricedPages,
): ReleaseRefusal | undefined {
  const use = quote.offered?.use;
  if (!payer || !use || shortfall !== "refuse") return undefined;
  const copying = sumOfferedSlices(view.get(keys.account(userAccount(payer.id))), view.at);
  const isTaken = planned?.counters.some(
    ({ measure, unused }) =>
      Math.min(use[measure], copying[measure]) > 0 && use[measure] + copying[measure] > unused,
  );
  return isTaken ? refuse("credit-at-copier") : undefined;
}

/** Frees what was set aside for pages that will not be made. */
export function freeHolds(view: View, { holds, quotas = [] }: Pick<Reservation, "holds" | "quotas">): void {
  for (const hold of [...holds, ...quotas]) {
    const account = view.get(keys.account(hold.account));
    if (account && hold.allowance === undefined)
      view.put(keys.account(account.id), unreserve(account, hold.amount));
  }
}

/**
 * Returns the account that pays for a user's job, after booking the grants or refills that are due. Undefined
 * for the establishment, and for an account that is gone. It is the record to change: `readPurse` says what it can pay.
 */
export function openPurse(view: View, user: User, purse: Purse | undefined): Account | undefined {
  const id = payingAccount(user.id, purse);
  if (id === undefined) return undefined;
  if (budgetOwnerOf(purse)) return bookDueRefill(view, id);
  const account = view.get(keys.account(id));
  // A cut-off box books no grant, but must not spend one that has ended.
  if (account?.lent) return computeCurrentCredit(view, user.id, view.today, user)?.account;
  return account && bookDueGrants(view, user, account);
}

/** Sets a price aside in its purse. Nothing is set aside where the establishment pays. */
function holdInPurse(
  view: View,
  user: User,
  priced: PricedPages,
  { by, recalled }: HoldRequest,
  passed: PassedRefusals | undefined,
): readonly Hold[] | ReleaseRefusal {
  const { quote, shortfall, isUncharged } = priced;
  const { purse, total: amount } = quote;
  if (purse === "establishment" || isUncharged) return [];
  const account = openPurse(view, user, purse);
  const funds = readPurse(view, user.id, purse);
  if (!account || !funds) return refuse("account-closed");
  const stopped = shortfall === "owe" ? undefined : checkPages(view, purse, quote);
  const refusal =
    stopAt(
      shortfall === "refuse" ? passed : undefined,
      stopped && addFacts(stopped, mentionCredit(view, user)),
    ) ?? (shortfall === "owe" ? undefined : checkFunds(view, user, funds.payable, priced, recalled));
  if (refusal) return shortfall === "record" && !refusal.with?.recall ? [] : refusal;
  for (const each of [funds.payable, ...listShareAccounts(view, user.id, purse)]) {
    const copying = sumSlicesAgainst(each, view.at, !by || by.kind === "user" ? { user: user.id } : {});
    if (shortfall === "refuse" && amount > 0 && copying > 0 && fundsOf(each) - amount < copying)
      return refuse("credit-at-copier", { total: copying });
  }
  view.put(keys.account(account.id), reserve(account, amount));
  return [{ account: account.id, amount }];
}

/** Refuses a price that a purse cannot pay. One check a line, in the order in which a person is told. */
function checkFunds(
  view: View,
  user: User,
  account: Account,
  priced: PricedPages,
  recalled: true | undefined,
): ReleaseRefusal | undefined {
  const { purse, total: amount } = priced.quote;
  const owner = budgetOwnerOf(purse);
  const short = checkSpendable(account, amount);
  if (!owner) return short;
  return (
    checkShare(view, user, { owner, account, amount }, recalled) ??
    (short &&
      mentionOffer(
        view,
        user,
        priced,
        refuse("budget-reached", describeShortage(view, user, { owner, account, amount })),
      ))
  );
}

/**
 * For pages that are made already: has the box recall the offered pages and the money that they need from other
 * boxes (`daemon/outages/lent-credit.ts`). The command then comes once more, marked as `recalled`.
 */
function checkAtHand(
  view: View,
  { payer, quote, planned }: PricedPages,
  { recalled }: AfterRecall,
): ReleaseRefusal | undefined {
  if (!payer || recalled || view.isAlone) return undefined;
  const lent = planned ? listLentOffers(planned) : [];
  const account = readPurse(view, payer.id, quote.purse)?.payable;
  if (account && account.allowances > 0 && checkSpendable(account, quote.total))
    return refuse(quote.purse ? "budget-reached" : "account-limit-reached", {
      recall: [...lent, account.id].join(" "),
    });
  return lent.length > 0 ? refuse("quota-reached", { recall: lent.join(" ") }) : undefined;
}

interface Shortfall {
  readonly owner: BudgetOwner;
  readonly account: Account;
  readonly amount: Money;
}

/** Refuses what goes beyond a member's share, unless the budget itself has even less left. */
export function checkShare(
  view: View,
  user: User,
  wanted: Shortfall,
  recalled?: true,
): Refusal<"budget-reached"> | undefined {
  const { owner, account: budget, amount } = wanted;
  const [account] = listShareAccounts(view, user.id, toBudgetName(owner));
  if (!account || amount <= spendableCredit(account)) return undefined;
  if (budget.limited && !budget.lent && fundsOf(budget) < spendableCredit(account)) return undefined;
  // Without `account`, a box neither recalls in vain nor blames a cut.
  const { account: _id, ...facts } = describeShortage(view, user, { ...wanted, account });
  const share = describeShare(view, view.today, user.id, toBudgetName(owner));
  if (share && amount > share.left) {
    const { span, left, next: renews } = share;
    return refuse("budget-reached", {
      ...facts,
      share: share.amount,
      span,
      left,
      missing: money(amount - left),
      renews,
    });
  }
  if (view.isAlone) return refuse("budget-reached", { ...facts, here: spendableCredit(account) });
  return refuse("budget-reached", { ...facts, ...(!recalled && { recall: account.id }) });
}

/** Gives the facts of a budget that cannot pay. Names the budget and its head, and says if the user may pay instead. */
function describeShortage(view: View, user: User, { owner, account: stored, amount }: Shortfall) {
  const account = toRefusedAccount(stored, amount);
  const unit = unitOfBudget(view, owner);
  const head = findPresentHead(view, unit);
  const left = spendableCredit(account);
  const missing = money(amount - left + (account.lent ? 0 : (account.owed ?? 0)));
  return {
    name: unit.title ?? owner.name,
    account: account.id,
    left,
    missing,
    ...defined({
      manager: head?.id === user.id ? undefined : head?.name,
      ...mentionCredit(view, user),
      lent: !account.lent && account.allowances >= missing ? account.allowances : undefined,
    }),
  };
}

const mentionCredit = (view: KeyReader, user: User): { readonly allowsCredit?: 1 } =>
  findPresetPurse(view, user, undefined).allowsCredit ? { allowsCredit: 1 } : {};

/** Adds to a budget's refusal that the user could take offered pages instead. */
function mentionOffer(
  view: View,
  user: User,
  { activity, choice, quote }: PricedPages,
  refusal: Refusal<"budget-reached">,
): ReleaseRefusal {
  const counters = choice?.allowsCredit ? listOfferCounters(view, user, activity) : [];
  const counting = counters.filter(({ measure }) => measure !== "color" || quote.impressionsColor > 0);
  const hasOffered =
    quote.impressions > 0 &&
    counting.length > 0 &&
    counting.every(({ unused, atHand }) => (view.isAlone ? atHand : unused) > 0);
  return hasOffered ? addFacts(refusal, { hasOffered: 1 }) : refusal;
}
