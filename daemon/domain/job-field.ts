// Extra fields on jobs, such as an order number: administrators define them, and people fill them in.
import { type Refusal, refuse } from "./refusal.ts";

export interface JobField {
  /** Key in exports and the API. It never changes. */
  readonly name: string;
  readonly title: string;
  /** Jobs print only with a value. */
  readonly required?: boolean;
  /** Only these values. Absent: any text. */
  readonly choices?: readonly string[];
}

/** Values by the names of their fields. */
export type JobFieldValues = Readonly<Record<string, string>>;

export const mostJobFields = 5;
export const mostChoices = 50;
export const longestFieldValue = 100;

/** Required field without a value. */
export const lacking = (fields: readonly JobField[], values: JobFieldValues = {}): JobField | undefined =>
  fields.find(({ name, required }) => required && (values[name] ?? "") === "");

/** Reason why these values cannot be taken. */
export function refusesValues(fields: readonly JobField[], change: JobFieldValues): Refusal | undefined {
  for (const [name, value] of Object.entries(change)) {
    const field = fields.find((each) => each.name === name);
    if (!field) return refuse("no-such-thing", { kind: "job-field", name });
    const fits =
      value === "" || (field.choices ? field.choices.includes(value) : value.length <= longestFieldValue);
    if (!fits) return refuse("bad-input", { field: field.title, detail: "choice" });
  }
  return undefined;
}

/** Values after a change: an empty text takes one away. */
export const withValues = (before: JobFieldValues = {}, change: JobFieldValues): JobFieldValues =>
  Object.fromEntries(Object.entries({ ...before, ...change }).filter(([, value]) => value !== ""));
