// Protects the fields of a user that a directory or a list supplies.
import type { SourceName } from "../ids.ts";
import { type Refusal, refuse } from "../refusal.ts";
import type { User } from "./user.ts";

/** Refuses a change of a field that comes from a source, as long as that source exists. */
export function checkFieldsNotSynced(
  before: User,
  change: object,
  exists: (source: SourceName) => boolean,
): Refusal | undefined {
  for (const { name, fields } of before.sources ?? []) {
    const field = fields.find((each) => each in change && !isFieldUnchanged(before, change, each));
    if (field !== undefined && exists(name)) return refuse("field-synced", { field, name });
  }
  return undefined;
}

/**
 * Says whether a change leaves a field as it was. Needed because a form sends all of its fields, read-only
 * ones included.
 */
const isFieldUnchanged = (before: object, change: object, field: string): boolean => {
  const [old, requested] = [before, change].map((record) => (record as Record<string, unknown>)[field]);
  return (
    JSON.stringify(old ?? "") === JSON.stringify(requested) ||
    (old === undefined && Array.isArray(requested) && requested.length === 0)
  );
};
