// Keeps a table's filter, sort order and hidden columns in the URL.

import { mayBeCardNumber } from "#words/card-like.ts";
import type { Language } from "#words/index.ts";
import { useAddressParams } from "../address.ts";

export interface Sort {
  readonly key: string;
  readonly down: boolean;
}

export interface TableView {
  readonly filter: string;
  readonly sort: Sort | undefined;
  /** Keys of the hidden columns, or undefined if the user has not chosen, so the defaults apply. */
  readonly hidden: readonly string[] | undefined;
  readonly setFilter: (filter: string) => void;
  readonly sortBy: (key: string) => void;
  readonly hide: (keys: readonly string[]) => void;
}

/** Cycles a column's sort: ascending, descending, then the order in which the box returned the rows. */
const nextSort = (current: Sort | undefined, key: string): Sort | undefined =>
  current?.key !== key ? { key, down: false } : current.down ? undefined : { key, down: true };

/** URL value that means "no column is hidden". */
const noneHidden = "-";

/** A filter that may be a card's number stays here. The URL, which the browser's history records, has its mark. */
let hiddenFilter = { serial: 0, text: "" };
const hiddenMark = "•";

function hideIfCard(text: string): string {
  if (!mayBeCardNumber(text)) return text;
  hiddenFilter = { serial: hiddenFilter.serial + 1, text };
  return `${hiddenMark}${hiddenFilter.serial}`;
}

function readFilter(param: string): string {
  if (param === `${hiddenMark}${hiddenFilter.serial}`) return hiddenFilter.text;
  return /^•\d+$/.test(param) ? "" : param;
}

/**
 * Reads a table's filter, sort order and hidden columns from the URL, and returns them with their setters.
 */
export function useTableView(): TableView {
  const { params: search, put } = useAddressParams();
  const hidden = search.get("hide");
  const sortParam = search.get("sort") ?? "";
  const sort =
    sortParam === "" ? undefined : { key: sortParam.replace(/^-/, ""), down: sortParam.startsWith("-") };
  return {
    filter: readFilter(search.get("q") ?? ""),
    sort,
    hidden: hidden === null ? undefined : hidden.split(","),
    setFilter: (filter) => put({ q: hideIfCard(filter) }),
    sortBy: (key) => {
      const newSort = nextSort(sort, key);
      put({ sort: newSort ? `${newSort.down ? "-" : ""}${newSort.key}` : "" });
    },
    hide: (keys) => put({ hide: keys.join(",") || noneHidden }),
  };
}

/** Cached collators, which sort "Salle 9" before "Salle 10" and é next to e. */
const collators = new Map<Language, Intl.Collator>();
/** Returns a language's collator, which sorts numbers by value and ignores case and accents. */
export function collatorOf(language: Language): Intl.Collator {
  const collator =
    collators.get(language) ?? new Intl.Collator(language, { numeric: true, sensitivity: "base" });
  collators.set(language, collator);
  return collator;
}
