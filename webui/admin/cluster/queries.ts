// Queries about the cluster.
import { queryOptions } from "@tanstack/react-query";
import { callApi } from "../../shared/api.ts";

/** Polling interval for the boxes' replication progress, which has no live events. */
const clusterPollMs = 3_000;
/** Cached per language, because the box translates the status sentences. */
export const clusterQuery = (language: string) =>
  queryOptions({
    queryKey: ["cluster", language],
    queryFn: () => callApi("GET /api/v1/cluster"),
    refetchInterval: clusterPollMs,
  });

/** Polled too, because a box that comes back reports its payments a moment after it appears in the list. */
export const heldPaymentsQuery = queryOptions({
  queryKey: ["cluster", "payments"],
  queryFn: () => callApi("GET /api/v1/cluster/payments"),
  refetchInterval: clusterPollMs,
});
