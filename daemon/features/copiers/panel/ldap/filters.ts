// Finds the one login or card that a search filter names, and tests an entry against the filter. Pure.
import type { Entry, Filter } from "./messages.ts";
import { loginAttributes } from "./names.ts";

/** `pager` is where many sites keep card numbers in Active Directory, so copiers may be set to it already. */
const cardAttributes: readonly string[] = ["cardnumber", "cardid", "card", "pager"];

export interface SearchKey {
  readonly kind: "login" | "card";
  readonly value: string;
}

function keyOf(filter: Filter): SearchKey | undefined {
  if (filter.kind !== "equal") return undefined;
  if (cardAttributes.includes(filter.attribute)) return { kind: "card", value: filter.value };
  return loginAttributes.includes(filter.attribute) ? { kind: "login", value: filter.value } : undefined;
}

const listTerms = (filter: Filter): readonly Filter[] =>
  "parts" in filter ? filter.parts.flatMap(listTerms) : [filter];
const isSameText = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

/** Says whether nothing can match the filter without having this value. */
function demands(filter: Filter, value: string): boolean {
  if (filter.kind === "equal") return isSameText(filter.value, value);
  if (filter.kind === "and") return filter.parts.some((part) => demands(part, value));
  return (
    filter.kind === "or" && filter.parts.length > 0 && filter.parts.every((part) => demands(part, value))
  );
}

/**
 * Returns undefined for a filter that could list people or try several cards at once. A filter that takes one text
 * as a login or as a card has no key either: anybody could type a card's number at the panel.
 */
export function findSearchKey(filter: Filter): SearchKey | undefined {
  const terms = listTerms(filter);
  const [key, ...others] = terms.flatMap((term) => keyOf(term) ?? []);
  if (!key || terms.some(({ kind }) => kind === "unsupported")) return undefined;
  const isOnly = others.every(({ kind, value }) => kind === key.kind && isSameText(value, key.value));
  return isOnly && demands(filter, key.value) ? key : undefined;
}

function valuesOf({ attributes }: Entry, attribute: string): readonly string[] {
  const name = attribute === "objectcategory" ? "objectclass" : attribute;
  return Object.entries(attributes).find(([type]) => type.toLowerCase() === name)?.[1] ?? [];
}

/** `foundBy` is the filter's key, if the entry was found by it: the entry does not repeat it as it was typed. */
export function matchesFilter(filter: Filter, entry: Entry, foundBy?: SearchKey): boolean {
  const matches = (part: Filter): boolean => matchesFilter(part, entry, foundBy);
  switch (filter.kind) {
    case "and":
      return filter.parts.every(matches);
    case "or":
      return filter.parts.some(matches);
    case "not":
      return !filter.parts.some(matches);
    case "present":
      return valuesOf(entry, filter.attribute).length > 0;
    case "equal":
      return (
        (foundBy !== undefined && keyOf(filter) !== undefined) ||
        valuesOf(entry, filter.attribute).some((value) => isSameText(value, filter.value))
      );
    default:
      return false;
  }
}
