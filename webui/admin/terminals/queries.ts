// Queries about the devices of terminals.
import { queryOptions } from "@tanstack/react-query";
import type { Language } from "../../../daemon/words/index.ts";
import { callApi } from "../../shared/api.ts";

/** Refresh interval while a person plugs a reader in. */
const readerPollMs = 5_000;
export const pluggedInDevicesQuery = queryOptions({
  queryKey: ["terminals", "plugged-in"],
  queryFn: () => callApi("GET /api/v1/discovery/devices"),
  refetchInterval: readerPollMs,
  select: ({ devices }) => devices,
});
/** Query for the card reader profiles, cached per language. */
export const readerProfilesQuery = (language: Language) =>
  queryOptions({
    queryKey: ["terminals", "reader-profiles", language],
    queryFn: () => callApi("GET /api/v1/reader-profiles"),
    select: ({ profiles }) => profiles,
  });
