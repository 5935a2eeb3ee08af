// Three quotas of simulated people: of one person, of their department, and of the activity that they all print for.
import type { UserId } from "../../daemon/domain/ids.ts";
import { money } from "../../daemon/domain/money.ts";
import { quotaAccount, type QuotaAccount, type QuotaOwner } from "../../daemon/domain/quota.ts";
import type { Command } from "../../daemon/state/commands.ts";
import { keys } from "../../daemon/state/keys.ts";
import type { DurableKeys } from "./store.ts";

const by = { kind: "operator", name: "sim" } as const;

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

/** Commands that give people their department and activity, and set the quotas. */
export const limiting = (users: readonly UserId[]): Command[] => [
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

/** Commands that take the quotas away. */
export const unlimiting = (): Command[] =>
  quotas.map(
    ({ owner }): Command => ({
      name: "set-quota",
      by,
      quota: { owner, limits: {}, span: "year", zone: "UTC" },
    }),
  );

/** Compares each quota with the sides that its people printed, as the auditor counted them. */
export function* uncounted(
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

/** Planted bug: the department's quota is freed, and not charged. */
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
