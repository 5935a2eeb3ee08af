// Says what a purse can pay now. Prints, copies, scans, orders, moved charges, refills, allowances, screens and the
// console's samples all ask here, so a rule about paying is one line of this file.
import { dateAt } from "#domain/calendar.ts";
import { type AccountId, ownerOf, type UserId } from "#domain/ids.ts";
import type { Quote } from "#domain/jobs/charges/price.ts";
import { type Budget, type BudgetAccount, listRefillSteps, type RefillStep } from "#domain/limits/budget.ts";
import { budgetAccount, isBudgetAccount, type Purse } from "#domain/limits/purse.ts";
import { type Account, creditOf, openAccount } from "#domain/money/account.ts";
import type { GrantPlan } from "#domain/money/grant-plan.ts";
import { type Money, money } from "#domain/money/money.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { RefusalFacts } from "#domain/refusal-facts.ts";
import type { BudgetBound } from "../fields/limits.ts";
import { describeShare } from "../limits/remaining-quota.ts";
import { calendarOf, inPlaceTime } from "../place-time.ts";
import { keys } from "../storage/keys.ts";
import type { DatedReader } from "../storage/transaction-view.ts";
import { budgetOfPurse, storedBudgetAccount, titleOfBudget, unitOfBudget } from "./budgets.ts";
import { computeCurrentCredit } from "./current-credit.ts";

export interface PurseFunds<Kept extends Account = Account> {
  /** The purse's account, with the grants or refills that are due. Balances are shown from this. */
  readonly current: Kept;
  /**
   * That account as far as it may be spent. Every figure of what the purse can pay is taken from this. It is never
   * stored, so a rule that keeps money back only has to lower its `balance`.
   */
  readonly payable: Account;
  /** Whether the purse goes on paying when it is empty. A cut-off box gives its account a limit all the same. */
  readonly isUnlimited: boolean;
  /** Set if a budget pays for nothing now, whatever it holds. Its `payable` is then empty. */
  readonly stopped?: Refusal<"budget-stopped">;
  /** The plan by which a person receives free credit each period. */
  readonly plan?: GrantPlan | undefined;
}

/**
 * Returns undefined for the establishment, which has no account, and for a purse that is gone. `isMade` says that
 * the pages to be paid are out already.
 */
export function readPurse(
  view: DatedReader,
  user: UserId,
  purse: Purse = "credit",
  isMade = false,
): PurseFunds | undefined {
  if (purse === "credit") return readCredit(view, user);
  const budget = budgetOfPurse(view, purse);
  return budget && readBudget(view, budget, isMade);
}

/** Like `readPurse`, for the account of a person or a budget. */
export function readPurseOfAccount(view: DatedReader, id: AccountId): PurseFunds | undefined {
  if (!isBudgetAccount(id)) return readCredit(view, ownerOf(id));
  const budget = view.get(keys.budget(id));
  return budget && readBudget(view, budget);
}

export function readCredit(
  view: DatedReader,
  id: UserId,
  user = view.get(keys.user(id)),
): PurseFunds | undefined {
  const { account: current, plan } = computeCurrentCredit(view, id, view.today, user) ?? {};
  return current && { current, payable: current, isUnlimited: !user?.limited, plan };
}

export function readBudget(view: DatedReader, budget: Budget, isMade = false): PurseFunds<BudgetAccount> {
  const current =
    listRefillsDue(view, budget, isMade).at(-1)?.after ??
    storedBudgetAccount(view, budgetAccount(budget.owner));
  const stopped = checkBudget(view, budget);
  if (stopped) return { current, payable: openAccount(current.id, true), isUnlimited: false, stopped };
  return { current, payable: current, isUnlimited: budget.unlimited === true };
}

/** A print, an order, a run of copies, a scan, a fax or a charge that is moved. Scans and faxes have no sides. */
export type PagesToPay = Pick<Quote, "total" | "impressions" | "impressionsColor">;

/** Says why a purse does not pay for these pages, whatever it holds. What costs nothing is never declined. */
export function checkPages(
  view: DatedReader,
  purse: Purse | undefined,
  pages: PagesToPay,
): PurseFunds["stopped"] {
  const budget = budgetOfPurse(view, purse);
  if (!budget || pages.total === 0) return undefined;
  return checkBudget(view, budget);
}

/** Says why a budget pays for nothing on a day. One check a line, those that end it first. */
function checkBudget(view: DatedReader, budget: Budget, day?: string): PurseFunds["stopped"] {
  const { lastDay } = budget;
  const dayOf = (): string => day ?? dateAt(view.today, calendarOf(view).zone ?? "UTC");
  if (lastDay !== undefined && dayOf() > lastDay) return decline(view, budget, "lastDay", { on: lastDay });
  return undefined;
}

/** The sentence is the text `budget.declines.TERM`, which can show `{name}` and the value. */
const decline = (
  view: DatedReader,
  { owner }: Budget,
  term: BudgetBound,
  value?: Pick<RefusalFacts["budget-stopped"], "on" | "most" | "n">,
): PurseFunds["stopped"] => refuse("budget-stopped", { name: titleOfBudget(view, owner), term, ...value });

/**
 * Lists the refills that are due to a budget. A box that is cut off adds none, because every such box would add
 * its own, except to judge pages that are made already.
 */
export function listRefillsDue(view: DatedReader, budget: Budget, isMade = false): readonly RefillStep[] {
  const account = storedBudgetAccount(view, budgetAccount(budget.owner));
  if (!budget.refill || (account.lent && !isMade)) return [];
  const refill = inPlaceTime(view, budget.refill);
  return listRefillSteps(account, refill, dateAt(view.today, refill.zone), (day) =>
    isRefilledOn(view, budget, day),
  );
}

/** Whether a term ends a budget, which then gets no refills. One that only pauses it must not cost it a month's money. */
const endsBudget: Record<BudgetBound, boolean> = { lastDay: true };

/** A closed department or activity gets no refill, nor does a budget that has ended. */
export function isRefilledOn(view: DatedReader, budget: Budget, day: string): boolean {
  const term = checkBudget(view, budget, day)?.with?.term as BudgetBound | undefined;
  return !unitOfBudget(view, budget.owner).closed && !(term && endsBudget[term]);
}

/** Returns what a person reads as left in a purse, within their share. Undefined if neither has a limit. */
export function computeLeftFor(
  view: DatedReader,
  user: UserId,
  purse: Purse | undefined,
  funds = readPurse(view, user, purse),
): Money | undefined {
  const share = describeShare(view, view.today, user, purse)?.left;
  return !funds || funds.isUnlimited ? share : money(Math.min(creditOf(funds.payable), share ?? Infinity));
}
