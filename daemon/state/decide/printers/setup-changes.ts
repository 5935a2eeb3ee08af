// Helpers for changes to printers, queues, prices and terminals. Each such change increments the store key
// /q/config. Every decision that computes a price reads that key, and so detects a concurrent change.

import { type Refusal, refuse } from "#domain/refusal.ts";
import type { AuditAct } from "#domain/reports/audit-acts.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandHeader, type Done, done } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";

/** Refuses a stale version. Version 0 means that the caller tried to create something whose name is taken. */
export const versionConflict = (
  command: { readonly version?: number },
  kind: string,
  name: string,
): Refusal => refuse(command.version === 0 ? "already-exists" : "changed-meanwhile", { kind, name });

export function auditChange(
  view: View,
  command: CommandHeader,
  act: AuditAct,
  subject: string,
  detail?: string,
): Done {
  view.addToCount(keys.config, 1);
  appendAuditRow(view, command, act, subject, detail);
  return done;
}
