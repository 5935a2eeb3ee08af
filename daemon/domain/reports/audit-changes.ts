// The values before and after a change, as an audit row holds them. The tables in `daemon/state/fields/` say
// which values these are.
import { defined } from "../defined.ts";

export type AuditValue = string | number | boolean | readonly string[];

/**
 * One changed field. A side is absent if the field was empty or switched off. Both are absent if the row says
 * only that the field changed.
 */
export interface AuditChange {
  readonly field: string;
  readonly before?: AuditValue;
  readonly after?: AuditValue;
}

const withoutEmpty = (value: AuditValue | undefined): AuditValue | undefined =>
  value === false || value === "" || (typeof value === "object" && value.length === 0) ? undefined : value;

/** The longest text that a row holds. Longer ones are certificates, which nobody reads. */
const maxTextLength = 1_000;
const isLong = (value: AuditValue | undefined): boolean =>
  typeof value === "string" && value.length > maxTextLength;

/** Returns what a row holds of two values, or undefined if they do not differ. */
export function compareValues(
  old: AuditValue | undefined,
  now: AuditValue | undefined,
  isHidden: boolean,
): Omit<AuditChange, "field"> | undefined {
  const before = withoutEmpty(old);
  const after = withoutEmpty(now);
  if (before === after || JSON.stringify(before) === JSON.stringify(after)) return undefined;
  if (isHidden || isLong(before) || isLong(after)) return {};
  return defined({ before: shorten(before, after), after: shorten(after, before) });
}

/** The longest list that a row holds. A person's 1,000 groups, before and after, would not fit into a record. */
const maxListed = 100;

/** Reduces a list to the entries that `other` lacks, if either list is too long to be kept whole. */
function shorten(value: AuditValue | undefined, other: AuditValue | undefined): AuditValue | undefined {
  const others = new Set(typeof other === "object" ? other : []);
  if (typeof value !== "object" || Math.max(value.length, others.size) <= maxListed) return value;
  const own = value.filter((name) => !others.has(name));
  return withoutEmpty(own.length > maxListed ? [...own.slice(0, maxListed), "…"] : own);
}

/** The `field` of a last entry whose `after` counts the changes that did not fit into the row. */
export const omittedChanges = "omitted";

/** A record holds 65,536 characters, and a row needs some for its subject and detail. */
const maxChangesLength = 40_000;

/** Keeps as many changes as fit into a row, and counts the others. One command can replace 2,000 rules. */
export function fitIntoRow(changes: readonly AuditChange[]): readonly AuditChange[] {
  let length = 0;
  for (const [count, change] of changes.entries()) {
    length += JSON.stringify(change).length + 1;
    if (length > maxChangesLength)
      return [...changes.slice(0, count), { field: omittedChanges, after: changes.length - count }];
  }
  return changes;
}
