// Queries about the sources of users.
import { queryOptions } from "@tanstack/react-query";
import { ask } from "../../shared/api.ts";

const runningMs = 1_000;
const restingMs = 30_000;
const sourcesKnown = { queryKey: ["sources"], queryFn: () => ask("GET /api/v1/sources") };
/** A run is followed by the second; otherwise another box may have begun one. */
export const sourcesAsked = queryOptions({
  ...sourcesKnown,
  refetchInterval: ({ state }) =>
    state.data?.sources.some(({ run }) => run !== undefined && run.endedAt === undefined)
      ? runningMs
      : restingMs,
  select: ({ sources }) => sources,
});
export const presetsAsked = queryOptions({ ...sourcesKnown, select: ({ presets }) => presets });
