// Queries about the devices of terminals.
import { queryOptions } from "@tanstack/react-query";
import type { Language } from "../../../daemon/words/index.ts";
import { ask } from "../../shared/api.ts";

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
