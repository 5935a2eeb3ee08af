// Extra fields on jobs, such as an order number: administrators define them, and people fill them in.
import { badInput, notFound, type Refusal } from "../refusal.ts";

export interface JobField {
  /** Key in exports and the API. It never changes. */
  readonly name: string;
  readonly title: string;
  /** If true, a job cannot print until this field has a value. */
  readonly required?: boolean;
  /** The allowed values. Any text is allowed if absent. */
  readonly choices?: readonly string[];
}

/** Values by the names of their fields. */
export type JobFieldValues = Readonly<Record<string, string>>;

export const maxJobFields = 5;
export const maxJobFieldChoices = 50;
export const maxFieldValueLength = 100;

/** Finds the first required field that has no value. */
export const findMissingJobField = (
  fields: readonly JobField[],
  values: JobFieldValues = {},
): JobField | undefined => fields.find(({ name, required }) => required && (values[name] ?? "") === "");

/**
 * Refuses values for unknown fields, values that are not among a field's choices, and values that are too
 * long.
 */
export function checkJobFieldValues(
  fields: readonly JobField[],
  change: JobFieldValues,
): Refusal | undefined {
  for (const [name, value] of Object.entries(change)) {
    const field = fields.find((each) => each.name === name);
    if (!field) return notFound("job-field", name);
    const fits =
      value === "" || (field.choices ? field.choices.includes(value) : value.length <= maxFieldValueLength);
    if (!fits) return badInput(field.title, "choice");
  }
  return undefined;
}

/** Applies a change to a job's field values. An empty string removes a value. */
export const withJobFieldValues = (before: JobFieldValues = {}, change: JobFieldValues): JobFieldValues =>
  Object.fromEntries(Object.entries({ ...before, ...change }).filter(([, value]) => value !== ""));
