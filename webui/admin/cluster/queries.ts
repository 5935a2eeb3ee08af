// Queries about the cluster.
import { queryOptions } from "@tanstack/react-query";
import { ask } from "../../shared/api.ts";

/** Refresh interval for the boxes' progress, which sends no news. */
const lagMs = 3_000;
/** Sentences come in the reader's language. */
export const clusterAsked = (language: string) =>
  queryOptions({
    queryKey: ["cluster", language],
    queryFn: () => ask("GET /api/v1/cluster"),
    refetchInterval: lagMs,
  });
