// Says whether a resource matches a filter, and which values a match must have. Pure.
import { parseTimestamp } from "#runtime/clock.ts";
import type { Comparison, Filter, Path } from "./scim-filter.ts";
import type { Attribute } from "./scim-schemas.ts";
import { isObject, readField } from "./scim-values.ts";

export function matches(resource: unknown, filter: Filter): boolean {
  if ("join" in filter) {
    const isMet = (part: Filter): boolean => matches(resource, part);
    if (filter.join === "and") return filter.parts.every(isMet);
    return filter.parts.some(isMet) === (filter.join === "or");
  }
  const { operator, path, value } = filter;
  const found = listValuesAt(resource, path);
  if (operator === "pr") return found.some((each) => each !== "");
  if (operator === "ne") return !matches(resource, { ...filter, operator: "eq" });
  if (value === null) return operator === "eq" && found.length === 0;
  const { attribute } = path.at(-1) ?? {};
  const wanted = toComparable(value, attribute);
  return found.some((each) => {
    const own = isObject(each) ? readField(each, "value") : each;
    if (own === undefined) return false;
    return compare(operator, toComparable(own, attribute), typeof own === "number" ? Number(value) : wanted);
  });
}

export const listValuesAt = (resource: unknown, path: Path): unknown[] =>
  path.reduce<unknown[]>(
    (values, { name, filter }) =>
      values
        .flatMap((each) => (isObject(each) ? (readField(each, name) ?? []) : []))
        .filter((each) => !filter || matches(each, filter)),
    [resource],
  );

export const foldCase = (text: string): string => text.normalize("NFC").toLowerCase();

function toComparable(value: unknown, attribute: Attribute | undefined): string | number {
  if (typeof value === "number") return value;
  if (attribute?.type === "dateTime") return parseTimestamp(String(value));
  return attribute?.caseExact ? String(value) : foldCase(String(value));
}

function compare(
  operator: Exclude<Comparison["operator"], "pr" | "ne">,
  own: string | number,
  wanted: string | number,
): boolean {
  switch (operator) {
    case "eq":
      return own === wanted;
    case "co":
      return String(own).includes(String(wanted));
    case "sw":
      return String(own).startsWith(String(wanted));
    case "ew":
      return String(own).endsWith(String(wanted));
    case "gt":
      return own > wanted;
    case "ge":
      return own >= wanted;
    case "lt":
      return own < wanted;
    case "le":
      return own <= wanted;
  }
}

export interface NamedValue {
  /** The attribute's path, without a final `.value`. */
  readonly name: string;
  readonly value: string;
}

/**
 * Lists values of the named attributes, of which every match has at least one. Returns undefined if a resource
 * can match without any.
 */
export function findRequiredValues(
  filter: Filter,
  names: readonly string[],
  outer: Path = [],
): readonly NamedValue[] | undefined {
  if ("join" in filter) {
    if (filter.join === "not") return undefined;
    const parts = filter.parts.map((part) => findRequiredValues(part, names, outer));
    if (filter.join === "and") return parts.find((part) => part !== undefined);
    return parts.includes(undefined) ? undefined : parts.flatMap((part) => part ?? []);
  }
  const path = [...outer, ...filter.path];
  const inner = path.at(-1)?.filter;
  if (inner) return findRequiredValues(inner, names, path);
  const name = path
    .map((step) => step.name)
    .join(".")
    .replace(/\.value$/, "");
  const { operator, value } = filter;
  return operator === "eq" && typeof value === "string" && names.includes(name)
    ? [{ name, value }]
    : undefined;
}

export const listComparisons = (filter: Filter): readonly Comparison[] =>
  "join" in filter ? filter.parts.flatMap(listComparisons) : [filter];
