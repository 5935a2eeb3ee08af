// Tells the console which services are on, so that it leaves out the tabs and buttons of the others.
import { useQuery } from "@tanstack/react-query";
import type { ServiceName } from "../../../daemon/features/diagnosis/routes/services.ts";
import { callApi } from "../../shared/api.ts";

/** Returns a function that says whether a service is on. It says no until the box has answered. */
export function useIsServiceOn(): (service: ServiceName) => boolean {
  const { data: unused } = useQuery({
    queryKey: ["unused-services"],
    queryFn: () => callApi("GET /api/v1/unused-services"),
  });
  return (service) => unused?.names.includes(service) === false;
}
