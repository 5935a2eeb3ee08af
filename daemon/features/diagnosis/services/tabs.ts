// Works out which tabs of the console a place shows: those of its kind, those switched on, and those in use.

import { type OptionalTab, optionalTabs, placePresets } from "#domain/boxes/place-kind.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { languages, sayAt } from "#words/index.ts";
import type { DiagnosisContext, TabUses } from "../service.ts";
import { printRoom } from "./document-services.ts";
import { directory, payment, vouchers } from "./people-services.ts";

/** The first run makes a group for the staff and says who pays for it. That alone shows no tab. */
const isStaffGroup = ({ name }: { readonly name: string }): boolean =>
  languages.some(
    (language) => foldForSearch(sayAt("library", language, "first-run.group.staff")) === foldForSearch(name),
  );

const coreTabs: TabUses<DiagnosisContext> = {
  "print-room": printRoom.isOn,
  queues: ({ accounting }) => accounting.query({ name: "queues" }).length !== 1,
  groups: ({ accounting }) =>
    (["group", "department"] as const).some((kind) =>
      accounting.query({ name: "units", kind }).some(({ unit }) => !isStaffGroup(unit)),
    ),
  activities: ({ accounting }) =>
    (accounting.query({ name: "establishment" })?.activityGroups?.length ?? 0) > 0 ||
    accounting.query({ name: "units", kind: "activity" }).length > 0,
  directories: directory.isOn,
  visitors: ({ config }) => config.visits.open,
  "who-may-what": ({ accounting }) =>
    accounting.query({ name: "quotas" }).length > 0 ||
    accounting.query({ name: "payers" }).some(({ owner }) => !isStaffGroup(owner)) ||
    Object.keys(accounting.query({ name: "rights" })).length > 0,
  rules: ({ accounting }) =>
    (accounting.query({ name: "rules" })?.rules.length ?? 0) > 0 ||
    accounting.query({ name: "job-fields" }).length > 0,
  "cash-desk": ({ accounting }) => accounting.query({ name: "tills" }).length > 0,
  budgets: ({ accounting }) => accounting.query({ name: "budgets" }).length > 0,
  payments: (context) =>
    payment.isOn(context) || context.accounting.query({ name: "refund-requests" }).length > 0,
  vouchers: vouchers.isOn,
};

/** A place that has never chosen a kind is a school. */
export function listHiddenTabs(context: DiagnosisContext): OptionalTab[] {
  const { kind = "school", tabs = [] } = context.accounting.query({ name: "establishment" }) ?? {};
  const shown = new Set([...placePresets[kind].tabs, ...tabs]);
  const isInUse = { ...coreTabs, ...context.extraTabs };
  return optionalTabs.filter((topic) => !shown.has(topic) && !isInUse[topic]?.(context));
}
