// Queries about the box's network and clock.
import { queryOptions } from "@tanstack/react-query";
import { callApi } from "../../shared/api.ts";

/** Refresh interval while a person compares two clocks. */
const clockPollMs = 4_000;
export const networkQuery = queryOptions({
  queryKey: ["network"],
  queryFn: () => callApi("GET /api/v1/network"),
  refetchInterval: clockPollMs,
});
