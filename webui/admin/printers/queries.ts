// Queries about queues and prices.
import { queryOptions } from "@tanstack/react-query";
import { callApi } from "../../shared/api.ts";

export const queuesQuery = queryOptions({
  queryKey: ["queues"],
  queryFn: () => callApi("GET /api/v1/queues"),
  select: ({ queues }) => queues,
});
export const pricesQuery = queryOptions({
  queryKey: ["prices"],
  queryFn: () => callApi("GET /api/v1/prices"),
  select: ({ prices }) => prices,
});
