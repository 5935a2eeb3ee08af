// Offers the classes that came in as departments wherever a group is picked, and makes the group of one that is
// picked.
import { useQuery } from "@tanstack/react-query";
import { useApiAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { foldForSearch } from "#words/index.ts";
import { usePermissions } from "./permissions.tsx";
import { unitsQuery, unitTitle } from "./unit-kinds.ts";

/** Returns the group of a department's people, which the box adds if there is none. */
export const useDepartmentGroup = () =>
  useApiAction("POST /api/v1/departments/{name}/group", (name: string) => ({ params: { name } }));

/** `choices` are the labels of the departments that no group holds yet. */
export function useClassChoices(enabled: boolean) {
  const { say } = useWords();
  const mayAdd = usePermissions()("settings.change") && enabled;
  const { data: groups } = useQuery({ ...unitsQuery("group"), enabled: mayAdd });
  const { data: departments } = useQuery({ ...unitsQuery("department"), enabled: mayAdd });
  const { mutate, error } = useDepartmentGroup();
  const held = new Set(groups?.units.map(({ department = "" }) => foldForSearch(department)));
  const byLabel = new Map<string, string>();
  for (const unit of mayAdd && groups ? (departments?.units ?? []) : []) {
    if (unit.closed || held.has(foldForSearch(unit.name))) continue;
    const label = say("group.class", { name: unitTitle(unit) });
    byLabel.set(byLabel.has(label) ? say("group.class", { name: unit.name }) : label, unit.name);
  }
  return {
    choices: [...byLabel.keys()],
    error,
    departmentOf: (label: string): string | undefined => byLabel.get(label),
    /** Whether the label is a department's. If so, `use` is called with the name of its group once that exists. */
    pick: (label: string, use: (group: string) => void): boolean => {
      const department = byLabel.get(label);
      if (department !== undefined) mutate(department, { onSuccess: ({ name }) => use(name) });
      return department !== undefined;
    },
  };
}
