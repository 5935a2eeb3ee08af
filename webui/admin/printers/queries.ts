// Queries about queues and prices.
import { queryOptions } from "@tanstack/react-query";
import { ask } from "../../shared/api.ts";

export const queuesAsked = queryOptions({
  queryKey: ["queues"],
  queryFn: () => ask("GET /api/v1/queues"),
  select: ({ queues }) => queues,
});
export const pricesAsked = queryOptions({
  queryKey: ["prices"],
  queryFn: () => ask("GET /api/v1/prices"),
  select: ({ prices }) => prices,
});
