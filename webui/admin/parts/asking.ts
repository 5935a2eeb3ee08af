// Queries that several pages of the console share, each under one name: a list that is read twice is fetched once.
import { queryOptions } from "@tanstack/react-query";
import type { Language } from "../../../daemon/words/index.ts";
import { ask } from "../../shared/api.ts";
import { inOrder } from "../../shared/names.ts";

/** Memory, disks and the like move without anybody being told; everything else comes by the live socket. */
const slowlyMs = 30_000;
/** Refresh interval while a person compares two clocks. */
const clockMs = 4_000;

export const printersAsked = queryOptions({
  queryKey: ["printers"],
  queryFn: () => ask("GET /api/v1/printers"),
  select: ({ printers }) => inOrder(printers),
});
export const queuesAsked = queryOptions({
  queryKey: ["queues"],
  queryFn: () => ask("GET /api/v1/queues"),
  select: ({ queues }) => queues,
});
export const terminalsAsked = queryOptions({
  queryKey: ["terminals"],
  queryFn: () => ask("GET /api/v1/terminals"),
  refetchInterval: slowlyMs,
  select: ({ terminals }) => terminals,
});
export const copiersAsked = queryOptions({
  queryKey: ["copiers"],
  queryFn: () => ask("GET /api/v1/copiers"),
  refetchInterval: slowlyMs,
});
/** Refresh interval while a person plugs a reader in. */
const pluggingMs = 5_000;
export const pluggedInAsked = queryOptions({
  queryKey: ["terminals", "plugged-in"],
  queryFn: () => ask("GET /api/v1/discovery/devices"),
  refetchInterval: pluggingMs,
  select: ({ devices }) => devices,
});
/** Query of the readers' profiles, cached for each language. */
export const readerProfilesAsked = (language: Language) =>
  queryOptions({
    queryKey: ["terminals", "reader-profiles", language],
    queryFn: () => ask("GET /api/v1/reader-profiles"),
    select: ({ profiles }) => profiles,
  });
export const pricesAsked = queryOptions({
  queryKey: ["prices"],
  queryFn: () => ask("GET /api/v1/prices"),
  select: ({ prices }) => prices,
});
export const statusAsked = queryOptions({
  queryKey: ["status"],
  queryFn: () => ask("GET /api/v1/status"),
  refetchInterval: slowlyMs,
});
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
export const firstRunAsked = queryOptions({
  queryKey: ["first-run"],
  queryFn: () => ask("GET /api/v1/first-run"),
  refetchInterval: slowlyMs,
});
/** Labels and sections come in the reader's language. */
export const settingsAsked = (language: string) =>
  queryOptions({ queryKey: ["settings", language], queryFn: () => ask("GET /api/v1/settings") });
export const placeAsked = queryOptions({ queryKey: ["place"], queryFn: () => ask("GET /api/v1/place") });
export const networkAsked = queryOptions({
  queryKey: ["network"],
  queryFn: () => ask("GET /api/v1/network"),
  refetchInterval: clockMs,
});
export const aboutAsked = queryOptions({
  queryKey: ["about"],
  queryFn: () => ask("GET /api/v1/about"),
  refetchInterval: slowlyMs,
});

/** Refresh interval for the boxes' progress, which sends no news. */
const lagMs = 3_000;
/** Sentences come in the reader's language. */
export const clusterAsked = (language: string) =>
  queryOptions({
    queryKey: ["cluster", language],
    queryFn: () => ask("GET /api/v1/cluster"),
    refetchInterval: lagMs,
  });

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
