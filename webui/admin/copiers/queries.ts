// Queries about copiers.
import { queryOptions } from "@tanstack/react-query";
import { callApi } from "../../shared/api.ts";
import { slowPollMs } from "../parts/queries.ts";

export const copiersQuery = queryOptions({
  queryKey: ["copiers"],
  queryFn: () => callApi("GET /api/v1/copiers"),
  refetchInterval: slowPollMs,
});
