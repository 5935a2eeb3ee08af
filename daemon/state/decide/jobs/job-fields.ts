// Decides the command that defines the custom fields of jobs.
import { type JobField, maxJobFields } from "#domain/jobs/job-field.ts";
import { badInput, type Refusal } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";

export interface JobFieldCommands {
  /** Replaces the whole ordered list of custom job fields. */
  "set-job-fields": { input: { fields: readonly JobField[] }; answer: { fields: readonly JobField[] } };
}

export const jobFieldCommands: CommandTable<JobFieldCommands> = {
  "set-job-fields": { decide: setJobFields, ...usualRules.operator("administrator") },
};

function setJobFields(
  command: CommandOf<JobFieldCommands, "set-job-fields">,
  view: View,
): { fields: readonly JobField[] } | Refusal {
  const { fields } = command;
  if (fields.length > maxJobFields) return badInput("fields", "too-many", { n: maxJobFields });
  if (new Set(fields.map(({ name }) => name)).size < fields.length) return badInput("fields", "repeated");
  const before = view.get(keys.jobFields) ?? [];
  const merged = fields.map((field) => ({ ...before.find(({ name }) => name === field.name), ...field }));
  view.put(keys.jobFields, merged);
  appendAuditRow(view, command, "job fields set", fields.map(({ name }) => name).join(", "));
  return { fields: merged };
}
