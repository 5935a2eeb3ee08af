// Tells the console which services are on, so that it leaves out the tabs and buttons of the others.
import type { ServiceName } from "#features/diagnosis/routes/services.ts";
import { useApi } from "#shared/queries.ts";

/** Returns a function that says whether a service is on. It says no until the box has answered. */
export function useIsServiceOn(): (service: ServiceName) => boolean {
  const { data: unused } = useApi("GET /api/v1/unused-services");
  return (service) => unused?.names.includes(service) === false;
}
