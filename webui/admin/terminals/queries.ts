// Queries about the devices of terminals.
import { apiQuery } from "../../shared/queries.ts";

/** Refresh interval while a person plugs a reader in. */
const readerPollMs = 5_000;
export const pluggedInDevicesQuery = apiQuery("GET /api/v1/discovery/devices", {
  refetchInterval: readerPollMs,
});
export const readerProfilesQuery = apiQuery("GET /api/v1/reader-profiles", {
  select: ({ profiles }) => profiles,
});
