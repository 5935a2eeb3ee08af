// Chooses the prices, the payer and the offered pages of a print, a copy, a scan, a fax or an order. It writes
// nothing, so the price that is shown and the price that is charged both come from here.

import { defined } from "#domain/defined.ts";
import { type PriceName, type QueueName, uuidTimeOf } from "#domain/ids.ts";
import {
  applyFactor,
  noPrices,
  pricesFor,
  type Quote,
  type UserPrices,
  waivePrices,
} from "#domain/jobs/charges/price.ts";
import { type PassedRefusals, type ReleaseRefusal, stopAt } from "#domain/jobs/release-refusals.ts";
import type { GroupedPrinter } from "#domain/limits/access-right.ts";
import type { SideSequence } from "#domain/limits/offered-pages.ts";
import type { RuleOutcome } from "#domain/limits/print-rule.ts";
import { budgetOwnerOf, toPurseField } from "#domain/limits/purse.ts";
import { smallestCoin } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal } from "#domain/refusal.ts";
import {
  applyOffer,
  extendOffer,
  listOfferCounters,
  type PlannedSides,
  planOffer,
} from "../limits/offering-quotas.ts";
import { judgeStoredRight } from "../limits/rights.ts";
import { waitsForActivity } from "../money/offered-activities.ts";
import {
  activityOfChoice,
  checkActivityChosen,
  choosePurse,
  choosePurseLeniently,
  findNamedAccount,
  type NamedAccount,
  type PurseChoice,
} from "../money/purse-choice.ts";
import { groupsOf } from "../people/groups.ts";
import { keys } from "../storage/keys.ts";
import { planRoomOf } from "../storage/plan-room.ts";
import type { TimedReader } from "../storage/transaction-view.ts";

/**
 * What happens to pages for which a purse or a quota has no room.
 * - `refuse`: they are not made.
 * - `record`: they are made and counted, but not charged, as on a tracked queue.
 * - `owe`: they are made already, so they are counted and charged all the same.
 */
export type ShortfallRule = "refuse" | "record" | "owe";

export interface PagesToPrice {
  /** Whose pages they are. Absent if they are only recorded. */
  readonly payer: User | undefined;
  /** The activity and the purse that the person named. */
  readonly named: NamedAccount;
  /** Who pays whatever is preset, as for copies that a budget has no money for. */
  readonly paidBy?: "credit" | "establishment" | undefined;
  /** The activity that a print rule charges instead. */
  readonly ruledActivity?: string | undefined;
  /** Their price before anything is offered. */
  readonly listed: Quote;
  /** Lists the sides that quotas may offer. */
  readonly listSides: () => SideSequence | undefined;
  readonly shortfall: ShortfallRule;
  /** With it, a payer that is refused is replaced by the preset one. */
  readonly passed?: PassedRefusals | undefined;
}

export interface PricedPages {
  readonly quote: Quote;
  readonly shortfall: ShortfallRule;
  /** The user whose pages are charged, to their credit or to another purse. */
  readonly payer?: User;
  readonly activity?: string;
  /** Set while a payer who is asked has not said which activity the pages are for. */
  readonly question?: ReleaseRefusal;
  /** Which purse pays, and why. Present if `payer` is. */
  readonly choice?: PurseChoice;
  /** Present if a quota offers the payer pages. */
  readonly planned?: PlannedSides & { readonly listed: Quote };
  /** Set if the pages count in the payer's quotas, but are recorded without a charge. */
  readonly isUncharged?: true;
}

/** Chooses the activity and the purse, and takes off what is offered to people who pay for themselves. */
export function pricePages(
  view: TimedReader,
  pages: PagesToPrice & { readonly shortfall: "owe" },
): PricedPages;
export function pricePages(view: TimedReader, pages: PagesToPrice): PricedPages | ReleaseRefusal;
export function pricePages(view: TimedReader, pages: PagesToPrice): PricedPages | ReleaseRefusal {
  const { payer, named, ruledActivity, listed, shortfall, paidBy, passed } = pages;
  if (!payer) return { quote: listed, shortfall, ...defined({ activity: ruledActivity }) };
  const asked = ruledActivity ?? activityOfChoice(view, payer, named);
  const question = ruledActivity === undefined ? checkActivityChosen(view, payer, named) : undefined;
  const account = findNamedAccount(view, payer, named);
  // Somebody who must choose an activity anyway gets that question, whose answer replaces the typed account.
  const doubt = account.refusal && !(question && waitsForActivity(view, payer)) ? account.refusal : undefined;
  const request = { chosen: account.purse, activity: asked };
  const chosen: PurseChoice | ReleaseRefusal = paidBy
    ? { purse: paidBy, because: "default", allowsCredit: true }
    : choosePurse(view, payer, request);
  const refused = shortfall === "refuse" && stopAt(passed, doubt ?? (isRefusal(chosen) ? chosen : undefined));
  if (refused) return refused;
  const choice = isRefusal(chosen) ? choosePurseLeniently(view, payer, request) : chosen;
  // Whatever the budget of an activity pays bears its code.
  const owner = budgetOwnerOf(choice.purse);
  const activity = owner?.kind === "activity" ? owner.name : asked;
  const terms = { payer, choice, shortfall, ...defined({ activity, question }) };
  const isMade = shortfall === "owe";
  const counters =
    choice.purse === "credit" ? listOfferCounters(view, payer, activity, isMade ? listed : undefined) : [];
  const sequence = counters.length > 0 && pages.listSides();
  if (!sequence) return { ...terms, quote: { ...listed, ...toPurseField(choice.purse) } };
  const plan = planOffer(counters, sequence, view.isAlone === true && !isMade);
  const planned = extendOffer(
    view,
    { counters, sequence, plan },
    isMade ? undefined : planRoomOf(view, payer.id),
  );
  return { ...terms, quote: applyOffer(listed, planned.plan), planned: { listed, ...planned } };
}

/** A printer or a copier, as far as rights and prices depend on it. */
export type PricedMachine = GroupedPrinter & { readonly price: PriceName };

/** Returns a person's prices at a machine, with their VAT rate. The right "free" makes them zero. */
export function pricesAtMachine(
  view: TimedReader,
  payer: User | undefined,
  machine: PricedMachine,
): UserPrices {
  const name = machine.price;
  const groups = groupsOf(view, payer);
  const profile = view.get(keys.price(name)) ?? noPrices(name);
  const prices = { ...pricesFor(profile, view.at, groups), ...coinOfVisitor(view, payer) };
  const isFree = payer && judgeStoredRight(view, groups, "free", machine).allowed;
  return isFree ? waivePrices(prices) : prices;
}

/** A visitor's prices are whole coins. A visit that began before older data was raised keeps those it was shown. */
function coinOfVisitor(view: TimedReader, payer: User | undefined): Pick<UserPrices, "coin"> {
  const meta = payer?.visit === undefined ? undefined : view.get(keys.meta);
  if (!payer || !meta) return {};
  const begunAt = uuidTimeOf(payer.id);
  return begunAt > 0 && begunAt < (meta.lastingCodesSince ?? 0) ? {} : { coin: smallestCoin(meta.currency) };
}

/** Applies the rules' price factor by combining it with the group factor. */
export function applyRulePriceFactor(
  prices: UserPrices,
  { permille, applied }: Pick<RuleOutcome, "permille" | "applied">,
): UserPrices {
  if (permille === undefined) return prices;
  const rule = applied.findLast(({ action }) => action.do === "price");
  return applyFactor(prices, rule?.title ?? rule?.id ?? "", permille);
}

/** Returns `user`'s prices at a queue's first printer, or its list prices if no user is given. */
export function findPricesOfQueue(view: TimedReader, queue: QueueName, user?: User): UserPrices | undefined {
  const name = view.get(keys.queue(queue))?.printers[0];
  const printer = name && view.get(keys.printer(name));
  return printer && pricesAtMachine(view, user, printer);
}
