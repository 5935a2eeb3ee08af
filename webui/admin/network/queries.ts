// Queries about the box's network and clock.
import { queryOptions } from "@tanstack/react-query";
import { callApi } from "../../shared/api.ts";

/** Refresh interval for the box's time, for use while a person compares it with another clock. */
const clockPollMs = 4_000;
export const networkQuery = queryOptions({
  queryKey: ["network"],
  queryFn: () => callApi("GET /api/v1/network"),
  refetchInterval: clockPollMs,
});
