// Queries about the day's figures and about the problems that the box reports.
import { queryOptions } from "@tanstack/react-query";
import { callApi } from "../../shared/api.ts";
import { slowPollMs } from "../parts/queries.ts";

export const overviewQuery = queryOptions({
  queryKey: ["overview"],
  queryFn: () => callApi("GET /api/v1/overview"),
  refetchInterval: slowPollMs,
});
export const findingsQuery = queryOptions({
  queryKey: ["findings"],
  queryFn: () => callApi("GET /api/v1/findings"),
  refetchInterval: slowPollMs,
  select: ({ findings }) => findings,
});
