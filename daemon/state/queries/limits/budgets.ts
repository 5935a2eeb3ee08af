// Queries about budgets, and about who pays for whom.
import { dateAt } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { type BoxId, type UserId, userAccount } from "#domain/ids.ts";
import {
  type Budget,
  type BudgetStanding,
  type ConvertibleQuota,
  warningLevelOf,
} from "#domain/limits/budget.ts";
import {
  type BudgetOwner,
  isSameBudget,
  namesBudget,
  type OwnedPayerSetting,
  type Purse,
  type PurseStanding,
  payingAccount,
  toBudgetName,
} from "#domain/limits/purse.ts";
import { type LongWork, mapInSteps } from "#domain/long-work.ts";
import { type Account, spendableCredit } from "#domain/money/account.ts";
import { sumSlicesAgainst } from "#domain/money/copier-slice.ts";
import { money, zero } from "#domain/money/money.ts";
import { labelActivity } from "#domain/people/activity.ts";
import { hasActivityChoice } from "#domain/people/organisational-unit.ts";
import type { User } from "#domain/people/user.ts";
import type { Refusal } from "#domain/refusal.ts";
import { containsAllWords, foldForSearch, splitSearchWords } from "#domain/search-text.ts";
import { findConvertibleQuota } from "#state/limits/convertible-quota.ts";
import { describeShare, listShareAccounts, shareLimitOf } from "#state/limits/remaining-quota.ts";
import { listAccountsLabeled, readTypedAccount } from "#state/money/account-labels.ts";
import {
  budgetOf,
  budgetOfPurse,
  isPayerRemoved,
  titleOfBudget,
  unitOfBudget,
} from "#state/money/budgets.ts";
import { findPayerUnder } from "#state/money/moved-payer.ts";
import { activitiesOf, hasEveryActivity, waitsForActivity } from "#state/money/offered-activities.ts";
import { listOpenBudgets, type OpenBudgets } from "#state/money/open-budgets.ts";
import {
  activityOfChoice,
  chargesNothing,
  checkActivityChosen,
  findPresetPurse,
  isBudgetMember,
  listOwnPurses,
  type NamedAccount,
  type PurseChoice,
} from "#state/money/purse-choice.ts";
import {
  computeLeftFor,
  isRefilledOn,
  listRefillsDue,
  readBudget,
  readPurse,
} from "#state/money/purse-funds.ts";
import { describeUsable, toRecalledAccount } from "#state/money/usable-accounts.ts";
import { keys } from "#state/storage/keys.ts";
import { computeQuotaLeft, planRoomOf, spendableBy } from "#state/storage/plan-room.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { readTable } from "#state/storage/tables.ts";
import type { QueryOf, QueryTable } from "../query-table.ts";
import { emptyInScope, ifUserInScope } from "../scope-rules.ts";

export interface BudgetQueries {
  /** The departments and activities that have this name, code or title. */
  "accounts-labeled": { input: { label: string }; answer: readonly BudgetOwner[] };
  /** What a job stores for the account that its sender typed. */
  "typed-account": { input: { text: string }; answer: string };
  /** The activity that a job of this user counts for, before any rule. */
  "named-activity": { input: { user: UserId; named: NamedAccount }; answer: string | undefined };
  /** That activity as it is shown, and whether the user has another to choose. */
  "chosen-activity": {
    input: { user: UserId; named: NamedAccount };
    answer: {
      readonly chosen?: { readonly name: string; readonly label: string };
      readonly hasChoice: boolean;
    };
  };
  /** The question of which activity such a job is for, while the user has to be asked. */
  "activity-asked": {
    input: { user: UserId; named: NamedAccount };
    answer: { readonly question: Refusal; readonly isOptional: boolean } | undefined;
  };
  /** Who is listed for the budget of an activity without being among its members, as older boxes stored it. */
  "members-to-merge": { input: object; answer: readonly UserId[] };
  /** The terms of every budget. The query `budget` also returns a budget's balance. */
  budgets: { input: object; answer: readonly Budget[] };
  budget: { input: { owner: BudgetOwner }; answer: BudgetStanding | undefined };
  /** The members of a budget: those `among` these people, and those who were added or have it as their payer. */
  "budget-members": { input: { owner: BudgetOwner; among: readonly UserId[] }; answer: readonly User[] };
  /** The quota of money of a department or activity that has no budget. */
  "convertible-quota": { input: { owner: BudgetOwner }; answer: ConvertibleQuota | undefined };
  /** The budgets whose refill is due and not booked yet. */
  "due-refills": { input: { zone?: string }; answer: LongWork<readonly BudgetOwner[]> };
  /** The groups that live on their own credit and may also spend a department's budget. */
  "open-budgets": { input: object; answer: readonly OpenBudgets[] };
  /** Every payer that was set for a group or a person. */
  payers: { input: object; answer: readonly OwnedPayerSetting[] };
  /**
   * The purse that pays by default for a user's jobs of this activity, and the purses that the user may
   * choose. A user who may print for every activity gets only some of those budgets: `chosen`, and the first
   * that `search` finds.
   */
  purses: {
    input: { user: UserId; activity?: string; chosen?: Purse; search?: string };
    answer:
      | {
          readonly preset: PurseChoice;
          readonly choices: readonly PurseStanding[];
          readonly hasMore: boolean;
        }
      | undefined;
  };
  /** Who pays for a user's job that `purse` has paid, once it is moved to an activity. */
  "payer-under": { input: { user: UserId; purse: Purse; activity: string }; answer: Purse | undefined };
  /** What a purse can pay for a user's job. Without `purse`, that is the user's credit. */
  purse: { input: { user: UserId; purse?: Purse | undefined }; answer: PurseStanding | undefined };
}

export const budgetQueries: QueryTable<BudgetQueries> = {
  "accounts-labeled": {
    answer: (state, { label }) => listAccountsLabeled(state, label),
    scope: emptyInScope,
  },
  "typed-account": {
    answer: (state, { text }) => readTypedAccount(state, text),
    scope: { whole: "An activity belongs to no site or department." },
  },
  "named-activity": {
    answer: (state, { user: id, named }) => {
      const user = state.get(keys.user(id));
      return user && activityOfChoice(state, user, named);
    },
    scope: ifUserInScope(undefined),
  },
  "chosen-activity": {
    answer: (state, { user: id, named }) => {
      const user = state.get(keys.user(id));
      if (!user) return { hasChoice: false };
      const name = activityOfChoice(state, user, named);
      const hasChoice = hasActivityChoice(activitiesOf(state, user));
      if (name === undefined) return { hasChoice };
      return {
        chosen: { name, label: labelActivity(state.get(keys.unit("activity", name)) ?? { name }) },
        hasChoice,
      };
    },
    scope: ifUserInScope({ hasChoice: false }),
  },
  "activity-asked": {
    answer: (state, { user: id, named }) => {
      const user = state.get(keys.user(id));
      const question = user && checkActivityChosen(state, user, named);
      return user && question && { question, isOptional: !waitsForActivity(state, user) };
    },
    scope: ifUserInScope(undefined),
  },
  "members-to-merge": {
    answer: (state) =>
      [...state.scan("/q/budget-member/")].flatMap(({ user, joined }) =>
        joined.some(({ kind }) => kind === "activity") ? [user] : [],
      ),
    scope: emptyInScope,
  },
  budgets: {
    answer: (state) => [...state.scan("/q/budget/")],
    scope: { filter: (all, scope) => all.filter(({ owner }) => scope.own.hasBudget(owner)) },
  },
  budget: {
    answer: (state, { owner }) => {
      const budget = budgetOf(state, owner);
      return budget && describeBudget(state, budget);
    },
    scope: {
      filter: (found, scope) => (found && scope.own.hasBudget(found.budget.owner) ? found : undefined),
    },
  },
  "budget-members": {
    answer: listMembers,
    scope: { filter: (members, scope) => members.filter(({ id }) => scope.includesUser(id)) },
  },
  "convertible-quota": {
    answer: (state, { owner }) => findConvertibleQuota(state, owner, state.today),
    scope: { filter: (quota, scope, { owner }) => (scope.own.hasBudget(owner) ? quota : undefined) },
  },
  "due-refills": { answer: listDueRefills, scope: { filter: () => mapInSteps([], (owner) => owner) } },
  "open-budgets": { answer: listOpenBudgets, scope: emptyInScope },
  payers: {
    answer: (state) =>
      [...readTable(state, "group-payers").values(), ...state.scan("/q/payer/")].filter(
        (each) => !isPayerRemoved(state, each),
      ),
    scope: {
      filter: (all, scope) =>
        all.filter(({ owner }) => owner.kind === "group" || scope.includesUser(owner.name as UserId)),
    },
  },
  purses: { answer: listPurses, scope: ifUserInScope(undefined) },
  "payer-under": {
    answer: (state, { user: id, purse, activity }) => {
      const user = state.get(keys.user(state.get(keys.user(id))?.joinedTo ?? id));
      return user && findPayerUnder(state, user, purse, activity);
    },
    scope: ifUserInScope(undefined),
  },
  purse: {
    answer: (state, { user, purse = "credit" }) => describePurse(state, user, purse),
    scope: ifUserInScope(undefined),
  },
};

function listMembers(
  state: StateReader,
  { owner, among }: QueryOf<BudgetQueries, "budget-members">,
): readonly User[] {
  const added = [...state.scan("/q/budget-member/")].flatMap(({ user, joined }) =>
    joined.some((each) => isSameBudget(each, owner)) ? [user] : [],
  );
  const paidFor = [...state.scan("/q/payer/")].flatMap((setting) =>
    namesBudget(setting, owner) ? [setting.owner.name as UserId] : [],
  );
  return [...new Set([...among, ...added, ...paidFor])]
    .flatMap((id) => state.get(keys.user(id)) ?? [])
    .filter((user) => !user.closed && isBudgetMember(state, user, owner));
}

/** A refill waits until its day has begun in `zone` too, so that its row does not stand in the month before. */
function* listDueRefills(
  state: StateReader,
  { zone }: QueryOf<BudgetQueries, "due-refills">,
): LongWork<readonly BudgetOwner[]> {
  const isDue = (budget: Budget): boolean =>
    listRefillsDue(state, budget).some(({ day }) => !zone || day <= dateAt(state.today, zone));
  const budgets = [...state.scan("/q/budget/")];
  return (yield* mapInSteps(budgets, (budget) => (isDue(budget) ? [budget.owner] : []))).flat();
}

function listPurses(
  state: StateReader,
  { user: id, activity, chosen, search = "" }: QueryOf<BudgetQueries, "purses">,
): BudgetQueries["purses"]["answer"] {
  const user = state.get(keys.user(id));
  if (!user) return undefined;
  const preset = findPresetPurse(state, user, activityOfChoice(state, user, { activity }));
  const likely = [activity, user.lastActivity].map(
    (name) => name && budgetOf(state, { kind: "activity", name }),
  );
  const open =
    hasEveryActivity(state, user) && !chargesNothing(state)
      ? listActivityBudgets(
          state,
          user,
          [budgetOfPurse(state, chosen), ...likely].flatMap((each) => each || []),
          search,
        )
      : [];
  const purses = new Set([preset.purse, ...listOwnPurses(state, user), ...open.slice(0, maxOpenBudgets)]);
  return {
    preset,
    choices: [...purses]
      .map((purse) => describePurse(state, id, purse))
      .filter(({ purse, stopped }) => !stopped || purse === preset.purse || purse === chosen),
    hasMore: open.length > maxOpenBudgets,
  };
}

const maxOpenBudgets = 50;

/**
 * Lists the budgets of open activities, up to one more than the limit. A long list begins with the `likely`
 * ones.
 */
function listActivityBudgets(
  state: StateReader,
  user: User,
  likely: readonly Budget[],
  search: string,
): Purse[] {
  const words = splitSearchWords(search);
  const isFound = ({ owner }: Budget): boolean =>
    containsAllWords(foldForSearch(`${owner.name} ${titleOfBudget(state, owner)}`), words);
  const list = (budgets: readonly Budget[]): Purse[] =>
    budgets
      .values()
      .filter((budget) => isBudgetMember(state, user, budget.owner) && !readBudget(state, budget).stopped)
      .take(maxOpenBudgets + 1)
      .map(({ owner }) => toBudgetName(owner))
      .toArray();
  const found = list([...state.scan("/q/budget/")].filter(isFound));
  return found.length > maxOpenBudgets || words.length > 0
    ? [...new Set([...list(likely), ...found])]
    : found;
}

/**
 * Money that is set aside for other boxes counts, since it is recalled when it is needed. For a session at a
 * `copier`, what other sessions have reserved does not.
 */
export function describePurse(
  state: StateReader,
  user: UserId,
  purse: Purse,
  copier?: { readonly box: BoxId | undefined; readonly silentBoxes: readonly BoxId[] },
): PurseStanding {
  const budget = budgetOfPurse(state, purse);
  const funds = readPurse(state, user, purse);
  const isSilent = copier ? (box: BoxId) => copier.silentBoxes.includes(box) : state.isBoxSilent;
  const recall = (account: Account): Account => toRecalledAccount(state, account, isSilent);
  const sumCopying = (account: Account): number =>
    copier ? sumSlicesAgainst(account, state.at, defined({ user, box: copier.box })) : 0;
  const limits = funds?.payable.limited
    ? [spendableBy(state, user, funds, recall(funds.payable)) - sumCopying(funds.payable)]
    : [];
  const share = shareLimitOf(state, user, purse);
  const room = planRoomOf(state, user);
  // A cut-off box bounds what has no limit. A person's bound includes the plan already.
  const isBound = copier && state.isAlone && limits.length === 0 && !chargesNothing(state);
  const bound = isBound ? state.unlimitedLeft?.(payingAccount(user, purse) ?? userAccount(user)) : undefined;
  if (bound !== undefined) limits.push(bound + (budget && room ? room.left : 0));
  if (share && room) limits.push(computeQuotaLeft(state, share, room, room.left));
  else
    for (const account of listShareAccounts(state, user, purse))
      limits.push(spendableCredit(recall(account)) - sumCopying(account));
  const title = budget && titleOfBudget(state, budget.owner);
  if (limits.length === 0) return { purse, ...defined({ title }) };
  if (funds?.stopped) return { purse, spendable: zero, ...defined({ title }), stopped: funds.stopped };
  const spendable = money(Math.max(0, Math.min(...limits)));
  const standing = {
    purse,
    spendable,
    ...defined({ title, share: describeShare(state, state.today, user, purse) }),
  };
  if (copier) return standing;
  const credit = computeLeftFor(state, user, purse, funds) ?? spendable;
  const usable = describeUsable(state, credit, spendable);
  return usable ? { ...standing, credit, usable } : standing;
}

function describeBudget(state: StateReader, budget: Budget): BudgetStanding {
  const { current, payable, stopped } = readBudget(state, budget);
  const next = budget.refill && current.nextRefill;
  return {
    budget,
    title: titleOfBudget(state, budget.owner),
    account: current.id,
    balance: current.balance,
    reserved: current.reserved,
    lent: current.allowances,
    spendable: spendableCredit(payable),
    warnBelow: warningLevelOf(budget, current),
    ...defined({
      manager: unitOfBudget(state, budget.owner).manager,
      nextRefill: next && isRefilledOn(state, budget, next) ? next : undefined,
      stopped,
    }),
  };
}
