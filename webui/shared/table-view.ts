// View of a list, kept in the address: filter, order, hidden columns.
import type { Language } from "../../daemon/words/index.ts";
import { useSearchParams } from "wouter";

export interface Sort {
  readonly key: string;
  readonly down: boolean;
}

export interface View {
  readonly filter: string;
  readonly sort: Sort | undefined;
  /** Keys of the hidden columns; undefined: the user has not chosen any. */
  readonly hidden: readonly string[] | undefined;
  readonly setFilter: (filter: string) => void;
  readonly sortBy: (key: string) => void;
  readonly hide: (keys: readonly string[]) => void;
}

/** Once down, once up, then as the box gave it. */
const next = (now: Sort | undefined, key: string): Sort | undefined =>
  now?.key !== key ? { key, down: false } : now.down ? undefined : { key, down: true };

/** Value in the address for "no column is hidden". */
const nothing = "-";

/** Reads a list's filter, order and hidden columns from the address, and returns them with their setters. */
export function useView(): View {
  const [search, setSearch] = useSearchParams();
  const set = (name: string, value: string): void =>
    setSearch(
      (before) => {
        const after = new URLSearchParams(before);
        if (value === "") after.delete(name);
        else after.set(name, value);
        return after;
      },
      { replace: true },
    );
  const hidden = search.get("hide");
  const sorted = search.get("sort") ?? "";
  const sort = sorted === "" ? undefined : { key: sorted.replace(/^-/, ""), down: sorted.startsWith("-") };
  return {
    filter: search.get("q") ?? "",
    sort,
    hidden: hidden === null ? undefined : hidden.split(","),
    setFilter: (filter) => set("q", filter),
    sortBy: (key) => {
      const wanted = next(sort, key);
      set("sort", wanted ? `${wanted.down ? "-" : ""}${wanted.key}` : "");
    },
    hide: (keys) => set("hide", keys.join(",") || nothing),
  };
}

/** "Salle 9" before "Salle 10", é beside e. */
const collators = new Map<Language, Intl.Collator>();
/** Returns the cached collator of a language: numbers sort by value, case and accents do not count. */
export function collatorOf(language: Language): Intl.Collator {
  const made = collators.get(language) ?? new Intl.Collator(language, { numeric: true, sensitivity: "base" });
  collators.set(language, made);
  return made;
}
