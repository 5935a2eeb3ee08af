// Reads the usage record of a quota's owner. An owner without one gets it from the accounts that an earlier version kept.
import { dateAt, dayAfter, firstDay, type Span, spans } from "../domain/calendar.ts";
import type { AccountId } from "../domain/ids.ts";
import {
  type QuotaAccount,
  quotaAccount,
  type QuotaOwner,
  type QuotaUnit,
  quotaUnits,
} from "../domain/quota.ts";
import type { PeriodUse, QuotaUsage } from "../domain/quota-usage.ts";
import { keys } from "./keys.ts";
import { levelOf, quotaUsageFrom } from "./levels.ts";
import type { View } from "./view.ts";

type Records = Pick<View, "get">;

export const keepsQuotaUsage = (view: Records): boolean => levelOf(view.get(keys.meta)) >= quotaUsageFrom;

export const storedQuotaAccount = (view: Records, id: AccountId | undefined): QuotaAccount | undefined =>
  id === undefined ? undefined : (view.get(keys.account(id)) as QuotaAccount | undefined);

/** undefined: some box is of a version that would not keep the record up to date. */
export function usageOf(
  view: Records,
  today: number,
  owner: QuotaOwner,
  zone: string,
): QuotaUsage | undefined {
  if (!keepsQuotaUsage(view)) return undefined;
  return view.get(keys.quotaUsage(owner)) ?? carryUsageOver(view, today, owner, dateAt(today, zone));
}

/** An old account knows no days: its use counts in every period under way that has no account of its own. */
function carryUsageOver(view: Records, today: number, owner: QuotaOwner, day: string): QuotaUsage {
  const firsts = [...new Set(spans.map((span) => firstDay(span, day)))];
  const running = (unit: QuotaUnit): readonly QuotaAccount[] =>
    firsts
      .flatMap((first) => storedQuotaAccount(view, quotaAccount(owner, unit, first)) ?? [])
      .filter(({ next }) => next > day);
  const found = { pages: running("pages"), color: running("color"), amount: running("amount") };
  if (quotaUnits.every((unit) => found[unit].length === 0)) return { periods: {}, accounts: {} };
  const periodOf = (span: Span): PeriodUse => {
    const first = firstDay(span, day);
    const used = (unit: QuotaUnit): number => {
      const own = found[unit].filter(
        ({ id, next }) => id === quotaAccount(owner, unit, first) && next === dayAfter(span, first),
      );
      return Math.max(
        0,
        ...(own.length > 0 ? own : found[unit]).map(({ limit, balance }) => limit - balance),
      );
    };
    return {
      first,
      pages: used("pages"),
      sheets: used("pages"),
      color: used("color"),
      amount: used("amount"),
    };
  };
  const accounts = quotaUnits.flatMap((unit) =>
    found[unit].length === 1 ? found[unit].map(({ id }) => [unit, id]) : [],
  );
  return {
    periods: Object.fromEntries(spans.map((span) => [span, periodOf(span)])),
    accounts: Object.fromEntries(accounts),
    carriedAt: today,
  };
}
