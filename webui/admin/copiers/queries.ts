// Queries about copiers.
import { queryOptions } from "@tanstack/react-query";
import { ask } from "../../shared/api.ts";
import { slowlyMs } from "../parts/queries.ts";

export const copiersAsked = queryOptions({
  queryKey: ["copiers"],
  queryFn: () => ask("GET /api/v1/copiers"),
  refetchInterval: slowlyMs,
});
