// The audit log: one row in the ledger for each change that an operator makes.
import { defined } from "../../domain/defined.ts";
import { keys } from "../keys.ts";
import type { View } from "../transaction-view.ts";
import type { CommandHeader } from "./command-table.ts";

/** Appends an audit row for an operator's action. A cluster-wide counter gives the row its id. */
export function appendAuditRow(
  view: View,
  command: CommandHeader,
  act: string,
  subject: string,
  detail?: string,
  reason?: string,
): void {
  const serial = (view.get(keys.auditCount) ?? 0) + 1;
  view.put(keys.auditCount, serial);
  view.append(`audit.${serial}`, {
    kind: "audit",
    act,
    subject,
    by: command.by,
    ...defined({ detail, reason }),
  });
}
