// Says what an undo does with each kind of record. A kind that is not named here, such as a job, a payment or a
// session, is never restored: an act that writes one offers no undo.
import type { Account } from "#domain/money/account.ts";
import type { KeptRecord } from "#domain/undo.ts";
import { holders } from "#state/references/naming-records.ts";
import { keys, type Prefix } from "#state/storage/keys.ts";
import { extraRecords } from "#state/storage/record-list.ts";
import type { TableName } from "#state/storage/table-records.ts";

const restoredTables: readonly TableName[] = [
  "group-quotas",
  "group-payers",
  "grant-plans",
  "group-parents",
  "department-groups",
  "rights",
];

/** Removing one of these has conditions that the table of references does not know, so adding one is not undone. */
const addedForGood: readonly Prefix[] = [
  "/q/user/",
  "/q/budget/",
  "/q/till/",
  "/q/provider/",
  "/q/contract/",
];

const equipment: readonly Prefix[] = ["/q/printer/", "/q/queue/", "/q/price/", "/q/terminal/", "/q/copier/"];

/** Whoever holds one of these prints in somebody's name. */
const credentials: readonly Prefix[] = ["/q/card/", "/q/code/", "/q/token/", "/q/screen/"];

const ofPeople: readonly Prefix[] = [
  "/q/unit/",
  "/q/login/",
  "/q/namesake/",
  "/q/linked/",
  "/q/delegation/",
  "/q/factor/",
  "/q/cloud/",
  "/q/taught-names/",
  "/q/scan-preferences/",
  "/q/message/",
  "/q/push/",
  "/q/account/",
  "/q/quota/",
  "/q/payer/",
  "/q/budget-member/",
];

const ofSite: readonly Prefix[] = [
  "/q/establishment",
  "/q/calendar",
  "/q/logo",
  "/q/declined-steps",
  "/q/default/queue",
  "/q/alert/",
  "/q/reader-profiles",
  "/q/plain-devices",
  "/q/run/",
  "/q/remembered-lists",
  "/q/source/",
  "/q/rights",
  "/q/page/right-cells/",
  "/q/quotas/group",
  "/q/grant-plans",
  "/q/rules",
  "/q/rules-before/",
  "/q/rule-part/",
  "/q/job-fields",
  "/q/print-room",
  "/q/scanning",
  "/q/notices",
  "/q/report-mails",
  "/q/webhooks",
  "/k/secret/",
  "/k/contract/",
];

const restored: readonly string[] = [
  ...addedForGood,
  ...equipment,
  ...credentials,
  ...ofPeople,
  ...ofSite,
  ...restoredTables.flatMap((table) => [keys.table(table), `/q/page/${table}/`]),
  ...extraRecords.flatMap(([prefix, { audit }]) => (audit ? [prefix] : [])),
  // What goes with a removed thing comes back with it.
  ...holders.flatMap(({ place, keyedBy }) => (keyedBy ? [place] : [])),
];

/** These say that something happened, which stays true after its undo. */
const traces: readonly Prefix[] = [
  "/q/config",
  "/q/count/audit",
  "/q/administrator-removals",
  "/q/mail-order/mail/",
  "/q/mail-order/push/",
  "/k/row/",
];

/** A change of these fields does more than its record shows: it signs browsers out, redirects money, or changes settings. */
const fieldsWithOutsideEffects: Readonly<Partial<Record<Prefix, readonly string[]>>> = {
  "/q/user/": ["returns", "joinedTo"],
  "/q/establishment": ["kind", "languages"],
};

/** These fields say what has happened to a person. They do not hinder an undo, and it leaves them as they are. */
const historyFields: Readonly<Partial<Record<Prefix, readonly string[]>>> = {
  "/q/user/": ["former", "pastLogins", "loginSince", "returnedAt", "setBy", "resetLink"],
};

/** A box asks a device for these after each change, and again after its undo. So they do not hinder it either. */
const reportedFields: Readonly<Partial<Record<Prefix, readonly string[]>>> = {
  "/q/printer/": ["capabilities", "identity"],
  "/q/copier/": ["found"],
};

const isUnder = (key: string, prefixes: readonly string[]): boolean =>
  prefixes.some((prefix) => (prefix.endsWith("/") ? key.startsWith(prefix) : key === prefix));

const fieldsOf = (table: typeof historyFields, key: string): readonly string[] =>
  Object.entries(table).find(([prefix]) => isUnder(key, [prefix]))?.[1] ?? [];

export const isTrace = (key: string): boolean => isUnder(key, traces);
export const isCredential = (key: string): boolean => isUnder(key, credentials);
/** Other acts change a count too, so an undo takes away only what its act added. */
export const isCount = (key: string): boolean =>
  isUnder(key, [keys.userCount, keys.tillCount, keys.activityBudgetCount]);
export const listHistoryFields = (key: string): readonly string[] => fieldsOf(historyFields, key);
export const listUncomparedFields = (key: string): readonly string[] => [
  ...fieldsOf(historyFields, key),
  ...fieldsOf(reportedFields, key),
];

export function isRestorable({ key, before, after }: KeptRecord): boolean {
  if (isCount(key)) return true;
  if (!isUnder(key, restored) || (before === undefined && isUnder(key, addedForGood))) return false;
  if (key.startsWith("/q/account/")) return describeMoney(before) === describeMoney(after);
  const read = (record: unknown, field: string): string =>
    JSON.stringify((record as Record<string, unknown> | undefined)?.[field]);
  return fieldsOf(fieldsWithOutsideEffects, key).every((field) => read(before, field) === read(after, field));
}

/** An account also holds terms, such as its overdraft. Only those are restored. */
function describeMoney(account: unknown): string {
  const { balance = 0, reserved = 0, allowances = 0, n = 0 } = (account ?? {}) as Partial<Account>;
  return [balance, reserved, allowances, n].join();
}
