// Queries shared by several console pages. Each has one cache key, so a list that two pages use is fetched
// once.

import { useQuery } from "@tanstack/react-query";
import { sortByName } from "#shared/names.ts";
import { apiQuery } from "#shared/queries.ts";

/**
 * Polling interval for values such as memory and disk use, which change without an event. Everything else is
 * updated through the live socket.
 */
export const slowPollMs = 30_000;

/** For what is too costly to read again after every print. */
export const rarely = { meta: { isCostly: () => true }, refetchInterval: slowPollMs };

/** A query that asks every box is polled and does not follow each change of the state. */
export const ofAllBoxes = { refetchInterval: 5_000, meta: { isCostly: () => true } };

export const placesQuery = apiQuery("GET /api/v1/devices", { ...ofAllBoxes, select: ({ places }) => places });
export const printersQuery = apiQuery("GET /api/v1/printers", {
  select: ({ printers }) => sortByName(printers),
});
export const terminalsQuery = apiQuery("GET /api/v1/terminals", {
  refetchInterval: slowPollMs,
  select: ({ terminals }) => terminals,
});
export const statusQuery = apiQuery("GET /api/v1/status", { refetchInterval: slowPollMs });
export const settingsQuery = apiQuery("GET /api/v1/settings");
export const usePrinters = () => useQuery(printersQuery).data ?? [];
