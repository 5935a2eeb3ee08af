// Gives the sentences of rules the names of the people whom they mention.
import { useApi } from "../../shared/queries.ts";
import { useWords } from "../../shared/words.tsx";
import { usePermissions } from "../parts/permissions.tsx";

export function useRuleWords() {
  const { data } = useApi("GET /api/v1/rules", { enabled: usePermissions()("local.change") });
  return { ...useWords(), people: new Map(data?.people.map(({ login, name }) => [login, name])) };
}
