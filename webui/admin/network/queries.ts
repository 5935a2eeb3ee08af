// Queries about the box's network and clock.
import { queryOptions } from "@tanstack/react-query";
import { ask } from "../../shared/api.ts";

/** Refresh interval while a person compares two clocks. */
const clockMs = 4_000;
export const networkAsked = queryOptions({
  queryKey: ["network"],
  queryFn: () => ask("GET /api/v1/network"),
  refetchInterval: clockMs,
});
