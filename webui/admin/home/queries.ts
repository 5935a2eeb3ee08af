// Queries about the day's figures and the box's findings.
import { queryOptions } from "@tanstack/react-query";
import { ask } from "../../shared/api.ts";
import { slowlyMs } from "../parts/queries.ts";

export const overviewAsked = queryOptions({
  queryKey: ["overview"],
  queryFn: () => ask("GET /api/v1/overview"),
  refetchInterval: slowlyMs,
});
export const findingsAsked = queryOptions({
  queryKey: ["findings"],
  queryFn: () => ask("GET /api/v1/findings"),
  refetchInterval: slowlyMs,
  select: ({ findings }) => findings,
});
