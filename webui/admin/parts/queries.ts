// Queries shared by several console pages. Each has one cache key, so a list that two pages use is fetched
// once.
import { queryOptions } from "@tanstack/react-query";
import { callApi } from "../../shared/api.ts";
import { sortByName } from "../../shared/names.ts";

/**
 * Polling interval for values such as memory and disk use, which change without an event. Everything else is
 * updated through the live socket.
 */
export const slowPollMs = 30_000;

export const printersQuery = queryOptions({
  queryKey: ["printers"],
  queryFn: () => callApi("GET /api/v1/printers"),
  select: ({ printers }) => sortByName(printers),
});
export const terminalsQuery = queryOptions({
  queryKey: ["terminals"],
  queryFn: () => callApi("GET /api/v1/terminals"),
  refetchInterval: slowPollMs,
  select: ({ terminals }) => terminals,
});
export const statusQuery = queryOptions({
  queryKey: ["status"],
  queryFn: () => callApi("GET /api/v1/status"),
  refetchInterval: slowPollMs,
});
/** Cached per language, because the box translates the labels and section titles. */
export const settingsQuery = (language: string) =>
  queryOptions({ queryKey: ["settings", language], queryFn: () => callApi("GET /api/v1/settings") });
