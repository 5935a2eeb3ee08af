// The simulation's three quotas: one for a single user, one for the users' department, and one for the
// activity that all users print for.
import type { UserId } from "#domain/ids.ts";
import { type QuotaAccount, type QuotaOwner, quotaAccount } from "#domain/limits/quota.ts";
import { money } from "#domain/money/money.ts";
import type { Command } from "#state/commands.ts";
import { keys } from "#state/storage/keys.ts";
import type { DurableKeys } from "./store.ts";

const by = { kind: "operator", name: "cli" } as const;

export interface SimQuota {
  readonly owner: QuotaOwner;
  readonly pages: number;
}

export const limitedUser = "u-ann" as UserId;
export const quotas: readonly SimQuota[] = [
  { owner: { kind: "user", name: limitedUser }, pages: 12 },
  { owner: { kind: "department", name: "physics" }, pages: 22 },
  { owner: { kind: "activity", name: "P-1" }, pages: 18 },
];

/** Returns the commands that assign the users' department and activity, and set the quotas. */
export const setQuotaCommands = (users: readonly UserId[]): Command[] => [
  ...users.map(
    (user): Command => ({
      name: "change-user",
      by,
      user,
      change: { department: "physics", activities: ["P-1"] },
    }),
  ),
  ...quotas.map(
    ({ owner, pages }): Command => ({
      name: "set-quota",
      by,
      quota: { owner, limits: { pages }, span: "year", zone: "UTC" },
    }),
  ),
];

/** Returns the commands that remove the quotas. */
export const removeQuotaCommands = (): Command[] =>
  quotas.map(
    ({ owner }): Command => ({
      name: "set-quota",
      by,
      quota: { owner, limits: {}, span: "year", zone: "UTC" },
    }),
  );

/** Compares each quota's usage with the sides that the auditor counted for its users. */
export function* findQuotaMismatches(
  { keys: records }: DurableKeys,
  printedOf: (owner: QuotaOwner) => number,
): Generator<string> {
  for (const { owner, pages } of quotas) {
    const prefix = keys.account(quotaAccount(owner, "pages", ""));
    const [found] = [...records].filter(([key]) => key.startsWith(prefix));
    const account = found && (JSON.parse(found[1].value) as QuotaAccount);
    const counted = pages - (account?.balance ?? pages);
    const printed = printedOf(owner);
    if (counted !== printed) yield `the quota of ${owner.name} counted ${counted} sides of ${printed}`;
  }
}

type Writes = ReadonlyMap<string, string | undefined>;

/**
 * Planted bug: the pages reserved from the department's quota are given back instead of being counted as
 * used.
 */
export function withoutDepartment(
  read: (key: string) => { readonly value: string } | undefined,
  writes: Writes,
): Writes {
  return new Map(
    [...writes].map(([key, value]) => {
      const before = read(key)?.value;
      if (value === undefined || before === undefined || !key.startsWith("/q/account/quota.department"))
        return [key, value];
      const { balance } = JSON.parse(before) as QuotaAccount;
      return [key, JSON.stringify({ ...(JSON.parse(value) as QuotaAccount), balance: money(balance) })];
    }),
  );
}
