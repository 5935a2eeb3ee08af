// Converts between the names and the titles of sites, groups, departments or activities. A person's record
// stores the names, which may be codes from a directory.
import { useDebouncedValue } from "@mantine/hooks";
import { useQueries } from "@tanstack/react-query";
import { useMemo, useRef, useState } from "react";
import type { UnitView } from "#features/people/routes/units.ts";
import { toSearch } from "#shared/limits.ts";
import { apiQuery, useApi } from "#shared/queries.ts";
import { foldForSearch } from "#words/index.ts";
import { usePermissions } from "./permissions.tsx";
import { type UnitKind, unitLabel, unitsRoute } from "./unit-kinds.ts";

/**
 * The page loads this many units of a kind at first. It fetches others by name, or by what the user types.
 */
const firstPageSize = 100;
const namesPerRequest = 40;

/**
 * Returns the units that the page knows, and a function that asks the box for one more. It knows none if the
 * user may not see people.
 */
function useKnownUnits(kind: UnitKind, typed: string) {
  const may = usePermissions();
  const first = useApi(unitsRoute(kind), {
    query: { limit: firstPageSize },
    enabled: may("people.see"),
  }).data;
  const hasMore = first?.next !== undefined;
  const [search] = useDebouncedValue(toSearch(typed), 150);
  const found = useApi(unitsRoute(kind), {
    query: { search, limit: 50 },
    enabled: hasMore && search !== "",
    keepsPrevious: true,
  }).data;
  const [batches, setBatches] = useState<readonly (readonly string[])[]>([]);
  const named = useQueries({
    queries: batches.map((names) =>
      apiQuery(unitsRoute(kind), { query: { names: names.join("\n") }, meta: { isCostly: () => true } }),
    ),
    combine: (results) =>
      results.flatMap(({ data }, n) => (data ? [{ ...data, names: batches[n] ?? [] }] : [])),
  });
  const asked = useRef({ all: new Set<string>(), unsent: [] as string[] }).current;
  return useMemo(() => {
    const sendNames = (): void => {
      const added: string[][] = [];
      while (asked.unsent.length > 0) added.push(asked.unsent.splice(0, namesPerRequest));
      setBatches((before) => [...before, ...added]);
    };
    const units = [found, first, ...named].flatMap((page) => page?.units ?? []);
    const toKey = (name: string): string => (kind === "group" ? foldForSearch(name) : name);
    const byName = new Map(units.map((unit) => [toKey(unit.name), unit]));
    const answered = new Set(named.flatMap(({ names }) => names));
    return {
      byName,
      /** Returns the unit, null if there is none of that name, or undefined until the box has answered. */
      find: (name: string): UnitView | null | undefined => {
        const unit = byName.get(toKey(name));
        if (unit || !first) return unit;
        if (!hasMore || name === "" || answered.has(name)) return null;
        // Collect the unknown names during rendering, and request them together afterwards.
        if (!asked.all.has(name) && asked.unsent.push(name) === 1) queueMicrotask(sendNames);
        asked.all.add(name);
        return undefined;
      },
    };
  }, [kind, first, hasMore, found, named, asked]);
}

/** `typed` is the text of a field that suggests units. */
export function useUnitNames(kind: UnitKind, typed = "") {
  const known = useKnownUnits(kind, typed);
  return useMemo(() => nameUnits(known), [known]);
}

function nameUnits({ byName, find }: ReturnType<typeof useKnownUnits>) {
  const titleCounts = new Map<string, number>();
  for (const title of [...byName.values()].map(unitLabel))
    titleCounts.set(title, (titleCounts.get(title) ?? 0) + 1);
  const titleOf = (name: string): string => unitLabel(find(name) ?? { name });
  /** Returns a unit's label: its title, or its unique name if another one has the same title. */
  const shownOf = (name: string): string =>
    (titleCounts.get(titleOf(name)) ?? 0) > 1 ? name : titleOf(name);
  const units = [...byName.values()];
  const namesByLabel = new Map(units.toReversed().map(({ name }) => [shownOf(name), name]));
  const namesByCode = new Map(units.map(({ code, name }) => [code, name]));
  return {
    titleOf,
    shownOf,
    /** Converts a picked or typed label, or an activity's code, back to the unit's name. */
    wordOf: (label: string): string => namesByLabel.get(label) ?? namesByCode.get(label) ?? label,
    isNew: (name: string): boolean => name.trim() !== "" && find(name.trim()) === null,
    choices: [...new Set(units.filter(({ closed }) => !closed).map(({ name }) => shownOf(name)))],
  };
}
