// Tells pages which groups hold a school's pupils and staff.
import { createContext, useContext } from "react";
import type { Answer } from "#shared/api.ts";
import { useApi } from "#shared/queries.ts";

/** Lets the setup wizard offer groups that do not exist yet. */
export const SchoolGroupsContext = createContext<Answer<"GET /api/v1/school"> | undefined>(undefined);

/** Both groups are absent at a site that was not set up as a school. Undefined until the box has answered. */
export function useSchoolGroups() {
  const { data } = useApi("GET /api/v1/school", { meta: { isCostly: () => true } });
  return useContext(SchoolGroupsContext) ?? data;
}
