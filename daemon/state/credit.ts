// Credit of a person as it is now: with regular grants that are due, and without those that have ended.
import type { Account } from "../domain/account.ts";
import { defined } from "../domain/defined.ts";
import { type GrantPlan, planFor } from "../domain/grant-plan.ts";
import { userAccount, type UserId } from "../domain/ids.ts";
import { dueGrants, type Entitlement } from "../domain/regular-grant.ts";
import type { User } from "../domain/user.ts";
import { keys } from "./keys.ts";
import { grantRecordsFrom, levelOf } from "./levels.ts";
import type { View } from "./view.ts";

type Records = Pick<View, "get">;

interface Credit {
  readonly account: Account;
  /** Regular grant of the person. */
  readonly plan?: GrantPlan;
  /** The stored account lags behind it. */
  readonly isDue: boolean;
}

/** Finds the regular grant of a person: only limited users who have not left get one. */
export function entitlementOf(
  records: Records,
  user: User | undefined,
  account: Account,
): Entitlement & Pick<Credit, "plan"> {
  const plan =
    !user || user.closed || !account.limited ? undefined : planFor(records.get(keys.grantPlans), user.groups);
  const keepsRecord = plan !== undefined && levelOf(records.get(keys.meta)) >= grantRecordsFrom;
  return { ...defined({ plan }), closed: user?.closed ?? false, keepsRecord };
}

export function creditNow(records: Records, id: UserId, today: number): Credit | undefined {
  const before = records.get(keys.account(userAccount(id)));
  if (!before) return undefined;
  const entitlement = entitlementOf(records, records.get(keys.user(id)), before);
  const account = dueGrants(before, entitlement, today).at(-1)?.after ?? before;
  return { account, isDue: account !== before, ...defined({ plan: entitlement.plan }) };
}
