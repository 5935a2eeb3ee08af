// The audit log: one row in the ledger for each change that an operator makes.
import { defined } from "../../domain/defined.ts";
import { keys } from "../keys.ts";
import type { View } from "../view.ts";
import type { CommandHeader } from "./command-table.ts";

/** One line of the log for what an operator did. The identity is the command's own, or the subject's revision counts the acts. */
export function audit(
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
