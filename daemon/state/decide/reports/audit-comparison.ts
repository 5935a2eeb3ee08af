// Finds the values before and after an audited act, by comparing the record that the command has written with
// the one that it replaces.

import { describeNetworks } from "#domain/access/place-networks.ts";
import { budgetOwnerOf, type PayerSetting } from "#domain/limits/purse.ts";
import type { Quota } from "#domain/limits/quota.ts";
import { showMoney } from "#domain/money/money.ts";
import { vatRuleSet } from "#domain/money/vat.ts";
import type { AuditAct } from "#domain/reports/audit-acts.ts";
import { type AuditChange, type AuditValues, listChanges } from "#domain/reports/audit-changes.ts";
import { foldForSearch } from "#domain/search-text.ts";
import type { Key, Records } from "#state/storage/keys.ts";
import type { TableName, Tables } from "#state/storage/table-records.ts";
import { readTable } from "#state/storage/tables.ts";
import type { View } from "#state/storage/transaction-view.ts";

/** `subject` is that of the audit row. It picks the record, where a key or a command holds several. */
type Comparison = (view: View, subject: string) => AuditChange[];

/** Compares the records under `prefix` that the command has written. `pick` gives the compared values. */
const compare =
  <P extends keyof Records>(
    prefix: P,
    pick: (record: Records[P], subject: string) => AuditValues | undefined,
  ): Comparison =>
  (view, subject) => {
    const valuesOf = (record: unknown): AuditValues =>
      (record === undefined ? undefined : pick(record as Records[P], subject)) ?? {};
    return [...view.writes]
      .filter(([key]) => key.startsWith(prefix))
      .flatMap(([key, record]) => listChanges(valuesOf(view.getStored(key as Key)), valuesOf(record)));
  };

/** Compares the table's entry for the group that the audit row is about. */
const compareGroup =
  <N extends TableName>(
    table: N,
    pick: (entry: Tables[N] | undefined) => AuditValues | undefined,
  ): Comparison =>
  (view, group) =>
    listChanges(
      pick(readTable(view.earlier, table).get(foldForSearch(group))) ?? {},
      pick(readTable(view, table).get(foldForSearch(group))) ?? {},
    );

const user = compare("/q/user/", (record, login) => {
  const { roles, scope, groups, department, site, activities, limited, overdraft, endsAt } = record;
  if (record.login !== login) return undefined;
  return {
    roles,
    scopeSites: scope?.sites,
    scopeDepartments: scope?.departments,
    groups,
    department,
    site,
    activities,
    limited,
    overdraft: overdraft || undefined,
    endsAt: endsAt || undefined,
  };
});

const unlessNeutral = (permille: number | undefined) => (permille === 1_000 ? undefined : permille);

/** Default values count as absent, so that a form which sends them (a sheet at 0.00) shows no change. */
const price = compare(
  "/q/price/",
  ({ mono, color, sheet, finishing, duplex, sizes, tariff = {}, largeFormat, vat, next }) => ({
    mono,
    color,
    sheet: sheet || undefined,
    finishing: finishing || undefined,
    duplex: unlessNeutral(duplex),
    a3: unlessNeutral(sizes?.a3),
    a5: unlessNeutral(sizes?.a5),
    sizeFactors: Object.entries(sizes ?? {})
      .filter(([size]) => size !== "a3" && size !== "a5")
      .map(([size, permille]) => `${size.toUpperCase()} × ${permille / 1000}`),
    tariff: Object.entries(tariff).map(([key, price]) => `${key} ${showMoney(price)}`),
    ...(largeFormat && {
      [`${largeFormat.by}Mono`]: largeFormat.mono,
      [`${largeFormat.by}Color`]: largeFormat.color,
    }),
    vat: vat || undefined,
    nextFrom: next?.from,
    nextMono: next?.mono,
    nextColor: next?.color,
  }),
);

const pickQuota = (quota: Quota | undefined): AuditValues | undefined =>
  quota && {
    pages: quota.limits.pages,
    colorPages: quota.limits.color,
    amount: quota.limits.amount,
    span: quota.span,
    offered: quota.offered !== undefined,
    paysBeyond: quota.offered?.beyond === "credit",
  };
const ownQuota = compare("/q/quota/", pickQuota);
const groupQuota = compareGroup("group-quotas", pickQuota);
const quota: Comparison = (view, subject) => [...ownQuota(view, subject), ...groupQuota(view, subject)];

const grant = compareGroup("grant-plans", (plan) => ({ amount: plan?.amount, span: plan?.span }));

const budget = compare("/q/budget/", ({ pays, groups, code, unlimited, refill, share, warnBelow }) => ({
  pays,
  groups,
  accountingCode: code,
  unlimited,
  [refill?.way === "fill-up" ? "refillTo" : "amount"]: refill?.amount,
  ceiling: refill?.ceiling,
  span: refill?.span,
  memberShare: share?.amount,
  shareSpan: share?.span,
  warnBelow,
}));

function pickPayer(setting: PayerSetting | undefined): AuditValues | undefined {
  const named = budgetOwnerOf(setting?.pays)?.name;
  return (
    setting && { payer: named ? "budget" : setting.pays, budget: named, forbidsCredit: setting.forbidsCredit }
  );
}
const ownPayer = compare("/q/payer/", pickPayer);
const groupPayer = compareGroup("group-payers", pickPayer);
const payer: Comparison = (view, subject) => [...ownPayer(view, subject), ...groupPayer(view, subject)];

const till = compare("/q/till/", ({ mostHeld, mostADay, paysOut }) => ({ mostHeld, mostADay, paysOut }));

const establishment = compare("/q/establishment", ({ name, subtitle, logo, ...place }) => ({
  establishment: name,
  publicAddress: place.publicAddress || undefined,
  streetAddress: place.streetAddress || undefined,
  networks: place.networks && describeNetworks(place.networks),
  placeKind: place.kind,
  vocabulary: place.vocabulary,
  tabs: place.tabs,
  languages: place.languages,
  region: place.region,
  usualPaper: place.paper,
  chargesNothing: place.chargesNothing,
  subtitle,
  logo: logo && `${logo.width} × ${logo.height} (${logo.hash.slice(0, 6)})`,
}));

const calendar = compare("/q/calendar", ({ yearStarts, terms, closures, holidays, hours, whenClosed }) => ({
  yearStarts,
  terms,
  holidays,
  closures: closures?.map(({ from, to }) => `${from}..${to}`),
  hours: hours?.map(({ days = [], from, to, site = "" }) => `${days.join("+")} ${from}-${to} ${site}`.trim()),
  whenClosed: whenClosed === "everybody" ? undefined : whenClosed?.join(", ").padEnd(1, "–"),
}));

const comparisons: { readonly [Act in AuditAct]?: Comparison } = {
  // A new user has no credit limit to compare with.
  "user added": (view, login) => user(view, login).filter(({ field }) => field !== "limited"),
  "user changed": user,
  "group changed": compare("/q/unit/", ({ parents, department }) => ({ parents, department })),
  "price set": price,
  "quota set": quota,
  "quota removed": quota,
  "budget set": budget,
  "budget removed": budget,
  "payer set": payer,
  "payer removed": payer,
  "regular grant set": grant,
  "regular grant removed": grant,
  "till added": till,
  "till changed": till,
  "queue set": compare("/q/queue/", ({ mode, leastStrength, printers, closed, confidential }) => ({
    mode,
    leastStrength,
    printers,
    closed,
    confidential,
  })),
  "printer set": compare("/q/printer/", ({ price, site, groups, cleared, pinNeeded, outOfService }) => ({
    price,
    site,
    groups,
    cleared,
    pinNeeded,
    outOfService,
  })),
  "approval rule set": compare("/q/approval-rule", ({ amount, people }) => ({ amount, people })),
  [vatRuleSet]: compare("/q/vat", ({ permille, due }) => ({ vat: permille, vatDue: due })),
  "cut plan set": compare("/q/cut-plan", ({ each }) => ({ cutPlan: each })),
  "establishment set": (view, subject) => [...establishment(view, subject), ...calendar(view, subject)],
  "scans set": compare("/q/scanning", ({ to, searchable, cloudServers, recipients }) => ({
    scansTo: to,
    scansSearchable: searchable,
    scanServers: cloudServers,
    scanRecipients: recipients,
  })),
  "retention changed": compare("/q/retention", ({ titles, history, log, money, backups }) => ({
    keepTitles: titles,
    keepHistory: history,
    keepLog: log,
    keepMoney: money,
    keepBackups: backups,
  })),
};

/** Lists what the act changed. Call it after the command has written its records. */
export const findAuditChanges = (view: View, act: AuditAct, subject: string): AuditChange[] =>
  comparisons[act]?.(view, subject) ?? [];
