// Gives the sentences of rules the names of the people, groups, departments and printers that they mention.

import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";
import type { ConditionName } from "#words/printing/rule-conditions.ts";
import { usePermissions } from "../parts/permissions.tsx";
import { useUnitNames } from "../parts/unit-names.ts";

export function useRuleWords() {
  const words = useWords();
  const { data } = useApi("GET /api/v1/rules", { enabled: usePermissions()("local.change") });
  const titles: Partial<Record<ConditionName, (name: string) => string | undefined>> = {
    groups: useUnitNames("group").titleOf,
    departments: useUnitNames("department").titleOf,
    logins: (name) => data?.people.find(({ login }) => login === name)?.name,
    printers: words.printerName,
  };
  const labelActivity = useUnitNames("activity").titleOf;
  return {
    ...words,
    labelActivity,
    titleOf: (list: ConditionName, name: string) => titles[list]?.(name) ?? name,
  };
}
