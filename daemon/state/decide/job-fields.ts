// Extra fields on jobs.
import { mostJobFields } from "../../domain/job-field.ts";
import type { JobField } from "../../domain/job-field.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { Command } from "../commands.ts";
import { keys } from "../keys.ts";
import type { View } from "../view.ts";
import { audit } from "./users.ts";

export function setJobFields(
  command: Command<"set-job-fields">,
  view: View,
): { fields: readonly JobField[] } | Refusal {
  const { fields } = command;
  if (fields.length > mostJobFields)
    return refuse("bad-input", { field: "fields", detail: "too-many", n: mostJobFields });
  if (new Set(fields.map(({ name }) => name)).size < fields.length)
    return refuse("bad-input", { field: "fields", detail: "repeated" });
  const before = view.get(keys.jobFields) ?? [];
  const known = fields.map((field) => ({ ...before.find(({ name }) => name === field.name), ...field }));
  view.put(keys.jobFields, known);
  audit(view, command, "job fields set", fields.map(({ name }) => name).join(", "));
  return { fields: known };
}
