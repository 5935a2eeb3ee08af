// Tells pages which groups hold a school's pupils and staff, and so which departments are classes.
import { useApi } from "../../shared/queries.ts";

/** Both groups are absent at a site that was not set up as a school. Undefined until the box has answered. */
export const useSchoolGroups = () => useApi("GET /api/v1/school", { meta: { isCostly: () => true } }).data;
