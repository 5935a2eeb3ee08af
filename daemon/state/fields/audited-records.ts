// Lists, for each audited act, the records that it changes and their tables of fields. An audit row's values are
// found by comparing what the command has written with what that replaces.

import { vatRuleSet } from "#domain/money/vat.ts";
import { unitKinds } from "#domain/people/organisational-unit.ts";
import type { AuditAct } from "#domain/reports/audit-acts.ts";
import { type AuditChange, fitIntoRow } from "#domain/reports/audit-changes.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { listChanges } from "../decide/changed-records.ts";
import { listGroupsWithOtherRights, readRightsRow } from "../limits/rights.ts";
import { readRuleBook } from "../limits/rule-books.ts";
import type { Prefix, Records } from "../storage/keys.ts";
import { extraRecords } from "../storage/record-list.ts";
import type { RecordChange } from "../storage/record-table.ts";
import type { TableName, Tables } from "../storage/table-records.ts";
import { readTable } from "../storage/tables.ts";
import type { KeyReader, View } from "../storage/transaction-view.ts";
import { type AuditedField, type Comparison, createComparison } from "./comparison.ts";
import * as establishment from "./establishment.ts";
import type { FieldTable, LabelOf } from "./field-table.ts";
import * as limits from "./limits.ts";
import * as money from "./money.ts";
import * as people from "./people.ts";
import * as printers from "./printers.ts";

/**
 * Finds the records that a command has changed: those of an audit row's `subject`, or all. `name` is set for one that
 * does not hold its own.
 */
type Finder<R> = (view: View, subject?: string) => readonly (RecordChange<R> & { readonly name?: string })[];

/** The written records under a prefix. `nameOf` picks the row's own, where one command writes several. */
const under =
  <P extends Prefix>(prefix: P, nameOf?: (record: Records[P]) => string): Finder<Records[P]> =>
  (view, subject) =>
    listChanges(view, prefix).filter(
      ({ before, after = before }) =>
        !nameOf || subject === undefined || (after && nameOf(after) === subject),
    );

const byName = ({ name }: { readonly name: string }): string => name;

/** The entries of a record that is a map. */
const entriesOf =
  <R>(find: Finder<Readonly<Record<string, R>>>): Finder<R> =>
  (view, subject) =>
    find(view, subject).flatMap(({ before = {}, after = {} }) =>
      Object.keys({ ...before, ...after }).map((id) => ({ name: id, before: before[id], after: after[id] })),
    );

const readBy =
  <R>(
    read: (view: KeyReader, subject: string) => R | undefined,
    listSubjects: (before: KeyReader, after: KeyReader) => readonly string[] = () => [""],
  ): Finder<R> =>
  (view, subject) => {
    const names = subject === undefined ? listSubjects(view.earlier, view) : [subject];
    return Array.from(new Set(names), (name) => ({
      name,
      before: read(view.earlier, name),
      after: read(view, name),
    }));
  };

const ofGroup = <N extends TableName>(table: N): Finder<Tables[N]> =>
  readBy(
    (view, group) => readTable(view, table).get(foldForSearch(group)),
    (...views) => views.flatMap((view) => readTable(view, table).entries()).map(([group]) => group),
  );

/** Makes a stored value that has no fields the only field of a record. */
const asField =
  <Name extends string, Value>(name: Name, find: Finder<Value>): Finder<Record<Name, Value>> =>
  (view, subject) => {
    const wrap = (value: Value | undefined) => ({ [name]: value }) as Record<Name, Value>;
    return find(view, subject).map(({ before, after }) => ({ before: wrap(before), after: wrap(after) }));
  };

interface AuditedRecord<Label> extends Omit<Comparison, "fields"> {
  readonly acts: readonly AuditAct[];
  readonly find: Finder<unknown>;
  readonly table: object;
  readonly fields: readonly AuditedField<Label>[];
}

const audit = <R, const Table extends { readonly [Field in keyof FieldTable<R>]?: unknown }>(
  acts: readonly AuditAct[],
  find: Finder<R>,
  table: Table,
) =>
  ({ acts, find, table: table as object, ...createComparison(table) }) as AuditedRecord<
    LabelOf<Table[keyof Table]>
  >;

const user = under("/q/user/", ({ login }) => login);
const quotaActs = ["quota set", "quota removed"] as const;
const payerActs = ["payer set", "payer removed"] as const;
const contractActs = [
  "payment contract added",
  "payment contract changed",
  "payment contract removed",
] as const;

export const auditedRecords = [
  audit(["printer set", "printer removed"], under("/q/printer/", byName), printers.printerFields),
  audit(["queue set", "queue removed"], under("/q/queue/", byName), printers.queueFields),
  audit(["queue set", "queue removed"], asField("default", under("/q/default/queue")), {
    default: { audit: "name", label: "admin.queue.default.make" },
  }),
  audit(
    ["copier set", "copier removed", "copier panel set", "copier panel removed"],
    under("/q/copier/", byName),
    printers.copierFields,
  ),
  audit(["terminal set", "terminal removed"], under("/q/terminal/", byName), printers.terminalFields),
  audit(
    ["reader profile set", "reader profile removed"],
    entriesOf(under("/q/reader-profiles")),
    printers.readerProfileFields,
  ),

  audit(["price set", "price removed"], under("/q/price/", byName), money.priceProfileFields),
  audit(["regular grant set", "regular grant removed"], ofGroup("grant-plans"), money.grantPlanFields),
  audit(["till added", "till changed", "till removed"], under("/q/till/", byName), money.tillFields),
  audit(contractActs, under("/q/contract/"), money.contractFields),
  audit(["payment contract changed"], asField("secrets", under("/k/contract/")), {
    secrets: { each: { audit: "hidden", label: "field.secret" } },
  }),
  audit([vatRuleSet], under("/q/vat"), money.vatFields),
  audit(["bookkeeping set"], under("/q/bookkeeping"), money.bookkeepingFields),

  audit(quotaActs, under("/q/quota/"), limits.quotaFields),
  audit(quotaActs, ofGroup("group-quotas"), limits.quotaFields),
  audit(
    ["budget set", "budget removed"],
    under("/q/budget/", ({ owner }) => owner.name),
    limits.budgetFields,
  ),
  audit(payerActs, under("/q/payer/"), limits.payerFields),
  audit(payerActs, ofGroup("group-payers"), limits.payerFields),
  audit(["right set"], readBy(readRightsRow, listGroupsWithOtherRights), limits.rightsFields),
  audit(["rules changed"], readBy(readRuleBook), limits.ruleBookFields),

  // A new user has no credit limit to compare with.
  audit(["user added"], user, { ...people.userFields, limited: [] }),
  audit(["user changed"], user, people.userFields),
  audit(
    unitKinds.flatMap((kind) => [`${kind} changed`, `${kind} removed`] as const),
    under("/q/unit/", byName),
    people.unitFields,
  ),
  audit(["source added", "source changed", "source removed"], under("/q/source/"), people.sourceFields),
  audit(
    ["sign-in service added", "sign-in service changed", "sign-in service removed"],
    under("/q/provider/"),
    people.providerFields,
  ),

  audit(["establishment set"], under("/q/establishment"), establishment.establishmentFields),
  audit(["establishment set"], under("/q/calendar"), establishment.calendarFields),
  audit(["approval rule set"], under("/q/approval-rule"), establishment.approvalRuleFields),
  audit(["cut plan set"], under("/q/cut-plan"), establishment.cutPlanFields),
  audit(["retention changed"], under("/q/retention"), establishment.retentionFields),
  audit(["job fields set"], asField("asked", under("/q/job-fields")), {
    asked: {
      identify: ({ name }: { readonly name: string }) => [name, name],
      each: { fields: establishment.jobFieldFields },
    },
  }),
  audit(["print room set"], under("/q/print-room"), establishment.printRoomFields),
  audit(["scans set"], under("/q/scanning"), establishment.scanningFields),
  audit(
    ["nightly backup set", "nightly backup removed"],
    under("/q/nightly-backup"),
    establishment.nightlyBackupFields,
  ),
  audit(["nightly backup set"], under("/k/nightly-backup"), establishment.backupSecretFields),
  audit(
    ["report mail set", "report mail removed"],
    entriesOf(under("/q/report-mails")),
    establishment.reportMailFields,
  ),
  audit(["webhook set", "webhook removed"], entriesOf(under("/q/webhooks")), establishment.webhookFields),

  // The compiler cannot see the labels of the extras here. The test that changes every field reads them.
  ...extraRecords.flatMap(([prefix, { audit: own }]) =>
    own ? [audit(own.acts, under(prefix), own.fields)] : [],
  ),
];

type KnownRecord = (typeof auditedRecords)[number];
type KnownField = KnownRecord["fields"][number];

const recordsByAct = new Map<string, KnownRecord[]>();
for (const record of auditedRecords)
  for (const act of record.acts) recordsByAct.set(act, [...(recordsByAct.get(act) ?? []), record]);

/** Finds a stored change's field. Returns undefined for one that a later version wrote. */
export const findAuditedField = (act: string, { field }: AuditChange): KnownField | undefined =>
  recordsByAct
    .get(act)
    ?.flatMap(({ fields }): readonly KnownField[] => fields)
    .find(({ name }) => name === field);

/** Lists what the act changed. Call it after the command has written its records. */
export function findAuditChanges(view: View, act: AuditAct, subject: string): readonly AuditChange[] {
  const changes = (recordsByAct.get(act) ?? []).flatMap(({ find, compare }) =>
    find(view, subject).flatMap(({ before, after }) => {
      const found = compare({ value: before }, { value: after }, []);
      // That a new user has a name, or that a removed record had a password, is no news.
      const showsHidden = after !== undefined && act !== "user added";
      return showsHidden
        ? found
        : found.filter((change) => findAuditedField(act, change)?.audit !== "hidden");
    }),
  );
  return fitIntoRow(changes);
}
