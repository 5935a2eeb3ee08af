// Converts quotas, access rights and print rules to the form that the API returns.

import type { Core } from "#core.ts";
import { signerOf } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import {
  type GroupRights,
  listTicks,
  type PrinterFunction,
  printerFunctions,
  type Ticks,
} from "#domain/limits/access-right.ts";
import { approverOf, listConditionPeople, mapPeople, withoutId } from "#domain/limits/people-in-rules.ts";
import type { RuleBook } from "#domain/limits/print-rule.ts";
import { type Quota, type QuotaLine, type QuotaOwner, quotaUnits, spanAt } from "#domain/limits/quota.ts";
import { completeView } from "#http/complete-view.ts";
import { byNameOf, findAuthor, findNameByLogin, userNameOf } from "#http/person-names.ts";
import { mapInTurns } from "#runtime/event-loop.ts";
import { todayOf } from "#upkeep/clock-check.ts";
import type { Language } from "#words/index.ts";
import type { QuotaLineView, QuotaView } from "./routes/quotas.ts";
import type { RightsRow } from "./routes/rights.ts";
import type { RulesView } from "./routes/rules.ts";
import type { LimitsContext } from "./service.ts";

const toDisplayOwner = ({ accounting }: Core, { kind, name }: QuotaOwner): QuotaOwner => ({
  kind,
  name: kind === "user" ? (accounting.query({ name: "user", id: name as UserId })?.login ?? name) : name,
});

export const toQuotaView = (
  core: Core,
  { owner, limits, sheets, offered, version = 1, ...quota }: Quota,
): QuotaView =>
  completeView({
    ...quota,
    ...toDisplayOwner(core, owner),
    ...limits,
    sheets: sheets ?? false,
    ...(offered ? { offered: true, ...offered } : {}),
    version,
  });

/** Adds to a quota that was just saved the day from which it applies to everybody, unless that is today. */
export function toSavedQuotaView(core: Core, quota: Quota): QuotaView & { laterFrom?: string } {
  const isLater = quotaUnits.some((unit) => (quota.immediate ?? quota).limits[unit] !== quota.limits[unit]);
  const { next } = spanAt({ ...quota, calendar: core.accounting.query({ name: "calendar" }) }, todayOf(core));
  return { ...toQuotaView(core, quota), ...(isLater ? { laterFrom: next } : {}) };
}

/** Lists an owner's quota balances. Unless an activity is `chosen`, a person has those of their next page. */
export function listQuotaLineViews(core: Core, of: QuotaOwner, chosen?: string): QuotaLineView[] {
  const isUsual = of.kind === "user" && chosen === undefined;
  const next = isUsual ? core.accounting.query({ name: "next-pages", user: of.name as UserId }) : undefined;
  const isIdle = next && next.purse !== "credit" && next.color?.pays !== "offered";
  const lines = core.accounting.query({
    name: "quota-lines",
    owner: of,
    ...defined({ activity: chosen ?? next?.activity }),
  });
  return toQuotaLineViews(core, lines).map((line) => (line.beyond && isIdle ? { ...line, isIdle } : line));
}

/** Converts quota balances for the API, replacing the ids of owners and boxes with names. */
export function toQuotaLineViews(core: Core, lines: readonly QuotaLine[]): QuotaLineView[] {
  return lines.map(({ owner, aside, ...line }) => ({
    ...toDisplayOwner(core, owner),
    ...line,
    ...(line.beyond ? { offered: true as const } : {}),
    aside: aside.map(({ box, amount }) => ({
      box: core.accounting.query({ name: "boxes" }).find(({ id }) => id === box)?.name ?? box,
      amount,
    })),
  }));
}

/**
 * Marks the parts of a quota that are set aside for boxes that are now unreachable. Those boxes might already
 * have used these parts.
 */
export async function flagCutOffBoxes(
  { cluster }: LimitsContext,
  lines: readonly QuotaLineView[],
  language: Language,
): Promise<QuotaLineView[]> {
  const silent = new Set(
    (await cluster.view(language)).boxes.flatMap(({ name, state }) => (state === "silent" ? [name] : [])),
  );
  return lines.map((line) => ({
    ...line,
    aside: line.aside.map((part) => (silent.has(part.box) ? { ...part, cutOff: true as const } : part)),
  }));
}

const mapValues = <T, U>(record: Readonly<Record<string, T>>, map: (value: T) => U): Record<string, U> =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value)]));

const toBooleans = (ticks: Ticks): RightsRow["all"] => mapValues(ticks, (tick) => tick === true);
const listNever = (ticks: Ticks): PrinterFunction[] =>
  printerFunctions.filter((name) => ticks[name] === "never");

export function toRightsRow(group: string, row: GroupRights): RightsRow {
  const { all, printers = {}, printerGroups } = row;
  const never = {
    all: listNever(all),
    printerGroups: mapValues(printerGroups ?? {}, listNever),
    printers: mapValues(printers, listNever),
  };
  return completeView({
    group,
    all: toBooleans(all),
    printers: mapValues(printers, toBooleans),
    printerGroups: printerGroups && mapValues(printerGroups, toBooleans),
    ...(listTicks(row).includes("never") ? { never } : {}),
  });
}

export const toRulesView = (
  core: Pick<Core, "accounting">,
  { rules, version = 1, at, ...signed }: RuleBook = { rules: [], zone: "", version: 0 },
): RulesView =>
  completeView({
    rules: rules.map((rule) => mapPeople(rule, withoutId)) as unknown as RulesView["rules"],
    version,
    at,
    by: signed.by,
    ineffective: undefined,
    ...byNameOf(core, signerOf({ by: "", ...signed }), at ?? 0),
  });

/** The administrator of a site or department gets only their own rules, and no author from outside. */
export function toOwnRulesView(core: Core, book: RuleBook | undefined): RulesView {
  const { scope } = core;
  if (!scope || !book) return toRulesView(core, book);
  const { by = "", ...unsigned } = book;
  const isAuthorKnown = findAuthor(core, signerOf({ ...book, by }), book.at ?? 0) !== undefined;
  const rules = book.rules.filter((rule) => scope.own.hasRule(rule));
  return toRulesView(core, { ...(isAuthorKnown ? book : unsigned), rules });
}

export const listLoginsInRule = ({ when, action }: RulesView["rules"][number]): string[] => [
  ...(when.logins ?? []),
  ...(action.do === "approve" && action.approver.kind === "person" ? [action.approver.name] : []),
];

/** Names the people whom rules apply to, or ask for an approval. */
export function namePeopleInRules(
  core: Core,
  { rules }: RulesView,
): Promise<{ login: string; name: string }[]> {
  const stored = core.accounting.query({ name: "rules" })?.rules ?? [];
  const named = stored.flatMap((rule) => listConditionPeople(rule).concat(approverOf(rule) ?? []));
  const ids = new Map(named.map(({ login, user }) => [login, user]));
  return mapInTurns([...new Set(rules.flatMap(listLoginsInRule))], (login) => {
    const user = ids.get(login);
    const name = user
      ? userNameOf(core, { user, login }).userName
      : findNameByLogin(core, login, core.clock.now());
    return { login, name: name ?? login };
  });
}
