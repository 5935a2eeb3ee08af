// Queries about budgets, and about who pays for whom.
import type { Budget, BudgetStanding, ConvertibleQuota } from "../../domain/budget.ts";
import type { UserId } from "../../domain/ids.ts";
import { everyActivity } from "../../domain/organisational-unit.ts";
import {
  type BudgetOwner,
  budgetAccount,
  isSameBudget,
  namesBudget,
  type OwnedPayerSetting,
  type Purse,
  type PurseStanding,
  toBudgetName,
} from "../../domain/purse.ts";
import { spendableCredit } from "../../domain/account.ts";
import type { User } from "../../domain/user.ts";
import {
  budgetOf,
  budgetOfPurse,
  currentBudgetAccount,
  describeBudget,
  isPayerRemoved,
  storedBudgetAccount,
} from "../budgets.ts";
import { findConvertibleQuota } from "../convertible-quota.ts";
import { computeCurrentCredit } from "../current-credit.ts";
import { keys } from "../keys.ts";
import {
  activityOfChoice,
  findPresetPurse,
  isBudgetMember,
  listOwnPurses,
  type PurseChoice,
} from "../purse-choice.ts";
import type { StateReader } from "../reader.ts";
import { readTable } from "../tables.ts";
import type { OperatorScope, QueryOf, QueryTable } from "./query-table.ts";
import { ifUserInScope } from "./scope-rules.ts";

export interface BudgetQueries {
  budgets: { input: object; answer: readonly BudgetStanding[] };
  budget: { input: { owner: BudgetOwner }; answer: BudgetStanding | undefined };
  /** The members of a budget: those `among` these people, and those who were added or have it as their payer. */
  "budget-members": { input: { owner: BudgetOwner; among: readonly UserId[] }; answer: readonly User[] };
  /** The quotas of money of departments and activities that have no budget. */
  "convertible-quotas": { input: object; answer: readonly ConvertibleQuota[] };
  /** The budgets whose refill is due and not booked yet. */
  "due-refills": { input: object; answer: readonly BudgetOwner[] };
  /** Every payer that was set for a group or a person. */
  payers: { input: object; answer: readonly OwnedPayerSetting[] };
  /** The purse that pays for a user's jobs of this activity unless they choose, and all that they may choose. */
  purses: {
    input: { user: UserId; activity?: string };
    answer: { readonly preset: PurseChoice; readonly choices: readonly PurseStanding[] } | undefined;
  };
  /** What a purse can pay for a user's job. Without `purse`, that is the user's credit. */
  purse: { input: { user: UserId; purse?: Purse | undefined }; answer: PurseStanding | undefined };
}

export const budgetQueries: QueryTable<BudgetQueries> = {
  budgets: {
    answer: (state) => [...state.scan("/q/budget/")].map((budget) => describeBudget(state, budget, state.at)),
    scope: { filter: (all, scope) => all.filter(({ budget }) => isBudgetInScope(budget.owner, scope)) },
  },
  budget: {
    answer: (state, { owner }) => {
      const budget = budgetOf(state, owner);
      return budget && describeBudget(state, budget, state.at);
    },
    scope: {
      filter: (found, scope) => (found && isBudgetInScope(found.budget.owner, scope) ? found : undefined),
    },
  },
  "budget-members": {
    answer: listMembers,
    scope: { filter: (members, scope) => members.filter(({ id }) => scope.includesUser(id)) },
  },
  "convertible-quotas": {
    answer: (state) =>
      [...state.scan("/q/quota/")].flatMap(({ owner: { kind, name } }) =>
        kind === "department" || kind === "activity"
          ? (findConvertibleQuota(state, { kind, name }, state.at) ?? [])
          : [],
      ),
    scope: { filter: () => [] },
  },
  "due-refills": { answer: listDueRefills, scope: { filter: () => [] } },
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
  purse: {
    answer: (state, { user, purse = "credit" }) => describePurse(state, user, purse),
    scope: ifUserInScope(undefined),
  },
};

export const isBudgetInScope = (owner: BudgetOwner, { reach }: OperatorScope): boolean =>
  owner.kind === "department" && reach.departments.includes(owner.name);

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

function listDueRefills(state: StateReader): readonly BudgetOwner[] {
  const isDue = (budget: Budget): boolean =>
    currentBudgetAccount(state, budget, state.at).nextRefill !==
    storedBudgetAccount(state, budgetAccount(budget.owner)).nextRefill;
  return [...state.scan("/q/budget/")].filter(isDue).map(({ owner }) => owner);
}

function listPurses(
  state: StateReader,
  { user: id, activity }: QueryOf<BudgetQueries, "purses">,
): BudgetQueries["purses"]["answer"] {
  const user = state.get(keys.user(id));
  if (!user) return undefined;
  const preset = findPresetPurse(state, user, activityOfChoice(state, user, { activity }));
  const purses = new Set([preset.purse, ...listOwnPurses(state, user), ...listOpenBudgets(state, user)]);
  return { preset, choices: [...purses].map((purse) => describePurse(state, id, purse)) };
}

/** Lists the budgets of all open activities, for a user who may print for every activity. */
const listOpenBudgets = (state: StateReader, user: User): readonly Purse[] =>
  user.activities?.includes(everyActivity)
    ? [...state.scan("/q/budget/")].flatMap(({ owner }) =>
        isBudgetMember(state, user, owner) ? [toBudgetName(owner)] : [],
      )
    : [];

export function describePurse(state: StateReader, user: UserId, purse: Purse): PurseStanding {
  const budget = budgetOfPurse(state, purse);
  if (budget) {
    const { title, spendable } = describeBudget(state, budget, state.at);
    return { purse, title, ...(budget.unlimited ? {} : { spendable }) };
  }
  const account = purse === "credit" ? computeCurrentCredit(state, user, state.at)?.account : undefined;
  return { purse, ...(account?.limited ? { spendable: spendableCredit(account) } : {}) };
}
