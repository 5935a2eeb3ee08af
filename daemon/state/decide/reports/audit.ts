// The audit log: one row in the ledger for each change that an operator makes.

import { defined } from "#domain/defined.ts";
import type { AuditRow } from "#domain/money/ledger.ts";
import { badInput, type Refusal } from "#domain/refusal.ts";
import type { AuditAct } from "#domain/reports/audit-acts.ts";
import { findAuditChanges } from "#state/fields/audited-records.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import {
  type CommandHeader,
  type CommandOf,
  type CommandTable,
  type Done,
  done,
  usualRules,
} from "../command-table.ts";

/** An act that changes nothing in the replicated state, such as a new setting of one box or an export. */
export interface OutsideAct {
  readonly act: AuditAct;
  readonly subject: string;
  readonly detail?: string;
}

export interface AuditCommands {
  /** Writes an audit row for each act. The route at which they were done has checked the permission. */
  "record-acts": { input: { acts: readonly OutsideAct[] }; answer: Done };
}

export const auditCommands: CommandTable<AuditCommands> = {
  "record-acts": { decide: recordActs, ...usualRules.operator("none") },
};

/** More than there are settings, which one request can change together. */
const maxActsAtOnce = 200;

function recordActs(command: CommandOf<AuditCommands>, view: View): Done | Refusal {
  if (command.acts.length > maxActsAtOnce) return badInput("acts", "too-many", { n: maxActsAtOnce });
  for (const { act, subject, detail } of command.acts) appendAuditRow(view, command, act, subject, detail);
  return done;
}

/**
 * Appends an audit row for an operator's action, with the values before and after it. Call it after the
 * command has written its records. A cluster-wide counter gives the row its id.
 */
export function appendAuditRow(
  view: View,
  command: Pick<CommandHeader, "by">,
  act: AuditAct,
  subject: string,
  detail?: string,
  reason?: string,
): void {
  appendRow(view, command, { act, subject, ...defined({ detail, reason }) });
}

/** Records that an act was undone. The row keeps the act's name, and its values go the other way. */
export const appendUndoneRow = (view: View, command: Pick<CommandHeader, "by">, row: OutsideAct): void =>
  appendRow(view, command, { ...row, undone: true });

function appendRow(
  view: View,
  { by }: Pick<CommandHeader, "by">,
  row: OutsideAct & Pick<AuditRow, "reason" | "undone">,
): void {
  const serial = (view.get(keys.auditCount) ?? 0) + 1;
  view.put(keys.auditCount, serial);
  const changes = findAuditChanges(view, row.act, row.subject);
  view.append(`audit.${serial}`, { kind: "audit", ...row, by, ...(changes.length > 0 && { changes }) });
}
