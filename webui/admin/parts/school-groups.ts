// Tells pages which groups hold a school's pupils and staff, and so which departments are classes.
import { useQuery } from "@tanstack/react-query";
import { callApi } from "../../shared/api.ts";

/** Both groups are absent at a site that was not set up as a school. Undefined until the box has answered. */
export const useSchoolGroups = () =>
  useQuery({
    queryKey: ["school"],
    queryFn: () => callApi("GET /api/v1/school"),
    meta: { isCostly: () => true },
  }).data;
