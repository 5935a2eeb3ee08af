// Decides quotas: administrators set them, each release reserves from them, and they reset every period.

import type { AccountId, UserId } from "#domain/ids.ts";
import type { QuotaHold } from "#domain/jobs/charges/reservation.ts";
import { type PassedRefusals, type ReleaseRefusal, stopAt } from "#domain/jobs/release-refusals.ts";
import { listPriceOf } from "#domain/limits/offered-pages.ts";
import type { Purse } from "#domain/limits/purse.ts";
import {
  immediateTerms,
  type Quota,
  type QuotaOwner,
  quotaDayAt,
  quotaUnits,
  usedOf,
} from "#domain/limits/quota.ts";
import { forgetUse, measureOf, noUse } from "#domain/limits/quota-usage.ts";
import { availableCredit, fundsOf, reserve } from "#domain/money/account.ts";
import { sumSlicesAgainst } from "#domain/money/copier-slice.ts";
import { money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { badInput, notFound, oneFact, type Refusal, refuse } from "#domain/refusal.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { withoutEdited } from "#state/fields/field-facts.ts";
import { quotaFields } from "#state/fields/limits.ts";
import { quotaUsageOf } from "#state/limits/quota-usage.ts";
import {
  type CountedLimit,
  countingAccountOf,
  limitsOfOwner,
  quotaAccountOf,
  quotaLimitsFor,
  quotaOf,
  unspentOf,
} from "#state/limits/remaining-quota.ts";
import { findPresentHead } from "#state/people/unit-head.ts";
import { calendarOf } from "#state/place-time.ts";
import type { PricedPages } from "#state/prices/pricing.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import { setTableEntry } from "#state/storage/tables.ts";
import type { KeyReader, TimedReader, View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { saveQuotaAccount } from "./quota-counts.ts";

export interface QuotaCommands {
  /**
   * Sets the quota of a user, a department or an activity, or of each person in a group. A quota that has no
   * limits is removed.
   */
  "set-quota": { input: { quota: Omit<Quota, "version"> } & SeenVersion; answer: Quota };
  "reset-quota": { input: { owner: QuotaOwner }; answer: Done };
}

export const quotaCommands: CommandTable<QuotaCommands> = {
  "set-quota": { decide: setQuota, ...usualRules.operator("local.change") },
  "reset-quota": { decide: resetQuota, ...usualRules.operator("local.change") },
};

type Command<N extends keyof QuotaCommands> = CommandOf<QuotaCommands, N>;

export function setQuota(command: Command<"set-quota">, view: View): Quota | Refusal {
  const { owner, limits, ...rest } = command.quota;
  const before = quotaOf(view, owner);
  if (isStale(command, before)) return refuse("changed-meanwhile", { kind: "quota", name: owner.name });
  if (owner.kind === "user" && !view.get(keys.user(owner.name as UserId)))
    return notFound("user", owner.name);
  if (Object.values(limits).some((limit) => !Number.isSafeInteger(limit) || limit < 0))
    return badInput("limit", "too-small", { n: 0 });
  const changed: Quota = {
    ...withoutEdited(before, quotaFields),
    owner,
    limits,
    ...rest,
    version: nextVersion(before),
  };
  const quota = { ...changed, immediate: immediateTerms(before, changed, view.at) };
  const isNone = Object.keys(limits).length === 0;
  if (owner.kind === "group")
    setTableEntry(view, "group-quotas", foldForSearch(owner.name), isNone ? undefined : quota);
  else if (!isNone) view.put(keys.quota(owner.kind, owner.name), quota);
  else if (before) view.delete(keys.quota(owner.kind, owner.name));
  appendAuditRow(
    view,
    command,
    isNone ? "quota removed" : "quota set",
    nameOf(view, owner),
    formatLimits(limits),
  );
  return quota;
}

const formatLimits = (limits: Quota["limits"]): string =>
  Object.entries(limits)
    .map(([unit, limit]) => `${unit} ${limit}`)
    .join(", ");

const nameOf = (view: KeyReader, { kind, name }: QuotaOwner): string =>
  kind === "user" ? (view.get(keys.user(name as UserId))?.login ?? name) : name;

/** Resets the usage of the current period. Reservations and allowances stay. */
function resetQuota(command: Command<"reset-quota">, view: View): Done | Refusal {
  const { owner } = command;
  const limits = limitsOfOwner(view, owner);
  const main = limits[0]?.quota;
  if (!main) return notFound("quota", nameOf(view, owner));
  for (const limit of limits) {
    const account = quotaAccountOf(view, view.today, owner, limit);
    saveQuotaAccount(view, { ...account, balance: money(account.limit) });
  }
  for (const unit of quotaUnits) {
    const { span } = limits.find((each) => each.unit === unit)?.quota ?? main;
    const usage = quotaUsageOf(view, view.today, owner, main.zone);
    view.put(
      keys.quotaUsage(owner),
      forgetUse(usage, unit, span, quotaDayAt(main, view.today), calendarOf(view)),
    );
  }
  appendAuditRow(view, command, "quota reset", nameOf(view, owner));
  return done;
}

/**
 * Reserves pages in every quota that applies. A quota that caps counts them at their list price, and one that
 * offers counts only the offered ones.
 */
export function holdQuotas(
  view: View,
  payer: User,
  { activity, quote, shortfall }: PricedPages,
  charged: Purse | undefined,
  passed?: PassedRefusals,
): readonly QuotaHold[] | ReleaseRefusal {
  const use = { ...quote, total: listPriceOf(quote) };
  const offered = quote.offered?.use ?? noUse;
  const holds: QuotaHold[] = [];
  for (const each of quotaLimitsFor(view, payer, activity, charged)) {
    const before = countingAccountOf(view, each, shortfall === "owe" ? use : undefined);
    const counts = measureOf(each.unit, before);
    const amount = each.quota.offered ? money(offered[counts]) : usedOf(counts, use);
    if (amount === 0) continue;
    // Pages that cannot be refused still count, and the quota goes negative.
    if (amount > availableCredit(before) && shortfall === "refuse") {
      // A job that is too long even with what is lent to boxes is told all that is left.
      const left = Math.max(
        0,
        !view.isAlone && amount > fundsOf(before) ? fundsOf(before) : availableCredit(before),
      );
      const isWithheld =
        view.isAlone && left < unspentOf(view, payer.id, quotaAccountOf(view, view.today, each.owner, each));
      const refusal = refuseQuota(
        view,
        each,
        {
          account: before.id,
          renews: before.next,
          missing: amount - availableCredit(before),
          left,
        },
        isWithheld,
      );
      if (stopAt(passed, refusal)) return refusal;
      continue;
    }
    const copying = shortfall === "refuse" && !each.owner.member ? sumSlicesAgainst(before, view.at, {}) : 0;
    const atCopier =
      copying > 0 && fundsOf(before) - amount < copying && stopAt(passed, refuse("credit-at-copier"));
    if (atCopier) return atCopier;
    saveQuotaAccount(view, reserve(before, amount));
    holds.push({ account: before.id, amount, counts, ...(each.quota.offered ? { offers: true } : {}) });
  }
  return holds;
}

/** Refuses a job by naming the quota that has too little left, and the day on which it renews if that helps. */
export function refuseQuota(
  view: TimedReader,
  { owner, unit, quota, limit }: CountedLimit,
  shortfall: {
    readonly account?: AccountId;
    readonly missing: number;
    readonly left: number;
    readonly renews: string;
  },
  isCutOff = false,
): ReleaseRefusal {
  const unitRecord = owner.kind === "user" ? undefined : view.get(keys.unit(owner.kind, owner.name));
  const manager = findPresentHead(view, unitRecord)?.name;
  const { left: rest, renews, ...facts } = shortfall;
  return refuse("quota-reached", {
    owner: owner.kind,
    unit,
    span: quota.span,
    ...facts,
    ...(unit === "amount" ? { left: money(rest) } : oneFact(unit, rest)),
    ...(owner.kind === "user" ? {} : { name: unitRecord?.title ?? owner.name }),
    ...(manager ? { manager } : {}),
    ...(isCutOff ? { cutOff: 1 } : {}),
    ...(limit > 0 && !isCutOff ? { renews } : {}),
  });
}
