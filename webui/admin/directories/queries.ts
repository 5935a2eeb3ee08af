// Queries about user sources: the directories and list files from which users are synced.
import { queryOptions } from "@tanstack/react-query";
import { apiQuery } from "#shared/queries.ts";

const runningMs = 1_000;
const idlePollMs = 30_000;
const sourcesBaseQuery = apiQuery("GET /api/v1/sources");
/** Polls every second while a sync is running, and otherwise slowly, in case another box starts one. */
export const sourcesQuery = queryOptions({
  ...sourcesBaseQuery,
  refetchInterval: ({ state }) =>
    state.data?.sources.some(({ run }) => run !== undefined && run.endedAt === undefined)
      ? runningMs
      : idlePollMs,
  select: ({ sources }) => sources,
});
export const presetsQuery = queryOptions({ ...sourcesBaseQuery, select: ({ presets }) => presets });
export const cloudPresetsQuery = queryOptions({
  ...sourcesBaseQuery,
  select: ({ cloudPresets }) => cloudPresets,
});
