// Computes a user's current credit, including regular grants that are due and excluding expired ones.

import { defined } from "#domain/defined.ts";
import { type UserId, userAccount } from "#domain/ids.ts";
import type { Account } from "#domain/money/account.ts";
import type { GrantPlan } from "#domain/money/grant-plan.ts";
import { type Entitlement, listDueGrantSteps, toShownAccount } from "#domain/money/regular-grant.ts";
import type { User } from "#domain/people/user.ts";
import { calendarOf, zoneOfSite } from "../place-time.ts";
import { keys } from "../storage/keys.ts";
import type { KeyReader } from "../storage/transaction-view.ts";
import { findPlanOfMember } from "./grant-plans.ts";

interface Credit {
  readonly account: Account;
  /** The plan by which the user receives free credit each period. */
  readonly plan?: GrantPlan;
  /** True if the stored account does not reflect the due changes yet. */
  readonly isDue: boolean;
}

/**
 * Finds the plan by which a user receives free credit each period. Only users with limited credit who are not
 * closed get one.
 */
export function entitlementOf(
  records: KeyReader,
  user: User | undefined,
  account: Account,
): Entitlement & Pick<Credit, "plan"> {
  // The free credit of a joined account is not taken back, since it passes on.
  if (user?.joinedTo) return { closed: false };
  if (user?.closed) return { closed: true };
  // A cut-off box gives every account a limit.
  const plan = account.limited && user?.limited ? findPlanOfMember(records, user) : undefined;
  if (!plan) return { closed: false };
  return {
    plan: { ...plan, zone: zoneOfSite(records, user?.site, plan.zone) },
    calendar: calendarOf(records),
    closed: false,
  };
}

export function computeCurrentCredit(
  records: KeyReader,
  id: UserId,
  today: number,
  user = records.get(keys.user(id)),
): Credit | undefined {
  const before = records.get(keys.account(userAccount(id)));
  if (!before) return undefined;
  const entitlement = entitlementOf(records, user, before);
  const booked = listDueGrantSteps(before, entitlement, today).at(-1)?.after ?? before;
  const account = toShownAccount(booked, entitlement, today);
  return { account, isDue: booked !== before, ...defined({ plan: entitlement.plan }) };
}
