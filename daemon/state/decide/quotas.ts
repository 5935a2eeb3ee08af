// Quotas: set by administrators, set aside with each release, and begun anew with each day, month or year.
import { left, reserve } from "../../domain/account.ts";
import type { AccountId, UserId } from "../../domain/ids.ts";
import { money } from "../../domain/money.ts";
import { limitsIn, type PrintUse, type Quota, type QuotaOwner, usedOf } from "../../domain/quota.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { plain } from "../../domain/plain.ts";
import type { QuotaHold } from "../../domain/reservation.ts";
import type { User } from "../../domain/user.ts";
import type { Command } from "../commands.ts";
import { keys } from "../keys.ts";
import { type CountedLimit, lentAccountOf, limitsFor, ownLimits, quotaAccountOf, quotaOf } from "../quotas.ts";
import type { View } from "../view.ts";
import { audit } from "./users.ts";
import { isStale, nextVersion } from "./versions.ts";

/** Sets the quota of an owner; one without limits is removed. */
export function setQuota(command: Command<"set-quota">, view: View): Quota | Refusal {
  const { owner, limits, ...rest } = command.quota;
  const before = quotaOf(view, owner);
  if (isStale(command, before)) return refuse("changed-meanwhile", { kind: "quota", name: owner.name });
  if (owner.kind === "user" && !view.get(keys.user(owner.name as UserId)))
    return refuse("no-such-thing", { kind: "user", name: owner.name });
  if (Object.values(limits).some((limit) => !Number.isSafeInteger(limit) || limit < 0))
    return refuse("bad-input", { field: "limit", detail: "too-small", n: 0 });
  const { sheets: _sheets, now: _now, ...lasting } = before ?? {};
  const quota: Quota = { ...lasting, owner, limits, ...rest, version: nextVersion(before) };
  const isNone = Object.keys(limits).length === 0;
  if (owner.kind === "group") {
    const { [plain(owner.name)]: _before, ...others } = view.get(keys.groupQuotas) ?? {};
    view.put(keys.groupQuotas, isNone ? others : { ...others, [plain(owner.name)]: quota });
  } else if (!isNone) view.put(keys.quota(owner.kind, owner.name), quota);
  else if (before) view.delete(keys.quota(owner.kind, owner.name));
  audit(view, command, isNone ? "quota removed" : "quota set", nameOf(view, owner), shown(limits));
  return quota;
}

const shown = (limits: Quota["limits"]): string =>
  Object.entries(limits)
    .map(([unit, limit]) => `${unit} ${limit}`)
    .join(", ");

const nameOf = (view: Pick<View, "get">, { kind, name }: QuotaOwner): string =>
  kind === "user" ? (view.get(keys.user(name as UserId))?.login ?? name) : name;

/** Counts from 0 again, whatever was used in this span. What is set aside for prints and boxes stays so. */
export function resetQuota(command: Command<"reset-quota">, view: View): { done: true } | Refusal {
  const { owner } = command;
  const user = owner.kind === "user" ? view.get(keys.user(owner.name as UserId)) : undefined;
  const limits = user ? ownLimits(view, user) : limitsIn(quotaOf(view, owner) ?? { owner, limits: {}, span: "month", zone: "UTC" });
  if (owner.kind === "group" || limits.length === 0) return refuse("no-such-thing", { kind: "quota", name: nameOf(view, owner) });
  for (const limit of limits) {
    const account = quotaAccountOf(view, view.today, owner, limit);
    view.put(keys.account(account.id), { ...account, balance: money(account.limit) });
  }
  audit(view, command, "quota reset", nameOf(view, owner));
  return { done: true };
}

/** Sets a print aside in each quota, or refuses for the first that lacks something. `lenient`: one that lacks something is left out. */
export function holdQuotas(
  view: View,
  {
    payer,
    activity,
    use,
    lenient,
  }: { readonly payer: User; readonly activity: string | undefined; readonly use: PrintUse; readonly lenient: boolean },
): readonly QuotaHold[] | Refusal {
  const holds: QuotaHold[] = [];
  for (const each of limitsFor(view, payer, activity)) {
    const counts = each.unit === "pages" && each.quota.sheets ? "sheets" : each.unit;
    const amount = usedOf(counts, use);
    if (amount === 0) continue;
    const before = view.isAlone ? lentAccountOf(view, view.today, each.owner, each) : quotaAccountOf(view, view.today, each.owner, each);
    // A job that is only recorded counts all the same: the quota goes below 0.
    const after = lenient ? { ...before, reserved: money(before.reserved + amount) } : reserve(before, amount);
    if (isRefusal(after)) {
      return refuseQuota(view, each, {
        account: before.id,
        missing: Number(after.with?.["missing"]) || 0,
        left: Math.max(0, left(before)),
      });
    }
    view.put(keys.account(before.id), after);
    holds.push({ account: before.id, amount, counts });
  }
  return holds;
}

function refuseQuota(
  view: Pick<View, "get">,
  { owner, unit, quota }: CountedLimit,
  lack: { readonly account: AccountId; readonly missing: number; readonly left: number },
): Refusal {
  const unitRecord = owner.kind === "user" ? undefined : view.get(keys.unit(owner.kind, owner.name));
  const manager = unitRecord?.manager && view.get(keys.user(unitRecord.manager))?.name;
  const { left: rest, ...facts } = lack;
  return refuse("quota-reached", {
    ...{ owner: owner.kind, unit, span: quota.span, ...facts, [unit === "amount" ? "left" : unit]: rest },
    ...(owner.kind === "user" ? {} : { name: unitRecord?.title ?? owner.name }),
    ...(manager ? { manager } : {}),
  });
}
