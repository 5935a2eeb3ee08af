// Queries about quotas, rights and print rules.

import type { Reach } from "#domain/access/role-permissions.ts";
import { outstandingAllowance } from "#domain/boxes/offline-allowance.ts";
import type { AccountId, UserId } from "#domain/ids.ts";
import type { GroupedPrinter, Rights } from "#domain/limits/access-right.ts";
import { buildGroupOverview, type GroupOverview } from "#domain/limits/group-overview.ts";
import type { RuleBook } from "#domain/limits/print-rule.ts";
import { type Quota, type QuotaLine, type QuotaOwner, spanAt } from "#domain/limits/quota.ts";
import { measureOf } from "#domain/limits/quota-usage.ts";
import type { LongWork } from "#domain/long-work.ts";
import { availableCredit, creditOf } from "#domain/money/account.ts";
import {
  type IneffectiveRule,
  listIneffectiveRules,
  type RulesToCheck,
} from "#state/limits/ineffective-rules.ts";
import { type LimitExceptions, listLimitExceptions } from "#state/limits/limit-exceptions.ts";
import { limitsOfOwner, quotaAccountOf, quotaLimitsFor } from "#state/limits/remaining-quota.ts";
import { readAllRights, readRightsOf } from "#state/limits/rights.ts";
import { joinRuleParts, readRuleBook } from "#state/limits/rule-books.ts";
import { type BlockedPeople, countBlockedPeople } from "#state/people/blocked-people.ts";
import { readGroupFacts } from "#state/people/group-facts.ts";
import {
  type AudienceGroups,
  countByDepartment,
  listReadiness,
  type Readiness,
} from "#state/people/headcount.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { readTable } from "#state/storage/tables.ts";
import type { OperatorScope, QueryOf, QueryTable } from "../query-table.ts";
import { withinReach } from "../scope-rules.ts";

export interface LimitQueries {
  /** Every quota that was set. */
  quotas: { input: object; answer: readonly Quota[] };
  /**
   * What is left of the quotas of a user, department or activity now. For a user, this includes the quotas of
   * their department and of `activity`. Empty for a group.
   */
  "quota-lines": { input: { owner: QuotaOwner; activity?: string }; answer: readonly QuotaLine[] };
  /** What is set for each group, and what that comes to for its people. */
  "group-overview": { input: { within?: Reach }; answer: LongWork<GroupOverview> };
  /** The people who cannot print until an administrator acts, by cause. */
  "blocked-people": { input: { within?: Reach }; answer: LongWork<readonly BlockedPeople[]> };
  /** Who can print and who cannot. */
  readiness: { input: { groups: AudienceGroups; within?: Reach }; answer: LongWork<readonly Readiness[]> };
  /** The members of some groups, or everybody, by department. */
  headcount: {
    input: { groups: readonly string[] | undefined; within?: Reach };
    answer: LongWork<ReadonlyMap<string, number>>;
  };
  /** The people who have a quota or a payer of their own. */
  "limit-exceptions": { input: { search: string; limit: number; within?: Reach }; answer: LimitExceptions };
  /** All rights, or only those that can apply to the members of `groups`, or at `printer`. */
  rights: { input: { groups?: readonly string[]; printer?: GroupedPrinter | undefined }; answer: Rights };
  rules: { input: object; answer: RuleBook | undefined };
  /** Earlier versions of the rules, newest first. */
  "former-rules": { input: object; answer: readonly RuleBook[] };
  /** The rules that cannot have an effect, each with its reason. */
  "ineffective-rules": { input: RulesToCheck; answer: LongWork<readonly IneffectiveRule[]> };
}

const wholeRules = {
  whole: "Rules act on each other. Their views show an operator only their own, without ids.",
};

export const limitQueries: QueryTable<LimitQueries> = {
  quotas: {
    answer: (state) => [...state.scan("/q/quota/"), ...readTable(state, "group-quotas").values()],
    scope: { filter: (all, scope) => all.filter(({ owner }) => isOwnerInScope(owner, scope)) },
  },
  "quota-lines": {
    answer: listQuotaLines,
    scope: { filter: (lines, scope, { owner }) => (isOwnerInScope(owner, scope) ? lines : []) },
  },
  "group-overview": {
    *answer(state, { within = "everywhere" }) {
      return yield* buildGroupOverview(yield* readGroupFacts(state, within));
    },
    scope: withinReach,
  },
  "blocked-people": {
    answer: (state, { within = "everywhere" }) => countBlockedPeople(state, within),
    scope: withinReach,
  },
  readiness: {
    answer: (state, { groups, within = "everywhere" }) => listReadiness(state, groups, within),
    scope: withinReach,
  },
  headcount: {
    answer: (state, { groups, within = "everywhere" }) => countByDepartment(state, groups, within),
    scope: withinReach,
  },
  "limit-exceptions": {
    answer: listLimitExceptions,
    scope: withinReach,
  },
  rights: {
    answer: (state, { groups, printer }) =>
      groups ? readRightsOf(state, groups, printer ?? "every") : readAllRights(state, printer),
    scope: "unscoped",
  },
  rules: { answer: (state) => readRuleBook(state), scope: wholeRules },
  "former-rules": {
    answer: (state) =>
      [...state.scan("/q/rules-before/")]
        .map((book) => joinRuleParts(state, book))
        .sort((a, b) => (b.version ?? 0) - (a.version ?? 0)),
    scope: wholeRules,
  },
  "ineffective-rules": { answer: listIneffectiveRules, scope: wholeRules },
};

function isOwnerInScope({ kind, name }: QuotaOwner, { reach, includesUser, own }: OperatorScope): boolean {
  if (kind === "user") return includesUser(name as UserId);
  return kind === "department" ? reach.departments.includes(name) : own.has({ kind, name });
}

function listQuotaLines(
  state: StateReader,
  { owner, activity }: QueryOf<LimitQueries, "quota-lines">,
): QuotaLine[] {
  const user = owner.kind === "user" ? state.get(keys.user(owner.name as UserId)) : undefined;
  const limits = user ? quotaLimitsFor(state, user, activity) : limitsOfOwner(state, owner);
  return limits.map((each) => {
    const account = quotaAccountOf(state, state.today, each.owner, each);
    return {
      owner: each.owner,
      unit: measureOf(each.unit, account),
      limit: account.limit,
      ...(each.limit === account.limit ? {} : { nextLimit: each.limit }),
      used: account.limit - account.balance,
      left: Math.max(0, availableCredit(account)),
      rest: creditOf(account),
      ...each.quota.offered,
      span: each.quota.span,
      next: spanAt(each.quota, state.today).next,
      aside: account.allowances > 0 ? listAllowances(state, account.id) : [],
    };
  });
}

function listAllowances(state: StateReader, account: AccountId): QuotaLine["aside"] {
  return [...state.scan("/q/box/")].flatMap(({ id }) => {
    const record = state.get(keys.allowance(id, account));
    const amount = record ? outstandingAllowance(record) : 0;
    return amount > 0 ? [{ box: id, amount }] : [];
  });
}
