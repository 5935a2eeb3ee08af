// Queries about the devices of terminals.
import { apiQuery } from "#shared/queries.ts";

/** These queries ask every box, so they are polled and do not follow each change of the state. */
const ofAllBoxes = { refetchInterval: 5_000, meta: { isCostly: () => true } };

export const placesQuery = apiQuery("GET /api/v1/devices", { ...ofAllBoxes, select: ({ places }) => places });
export const pluggedInDevicesQuery = apiQuery("GET /api/v1/discovery/devices", {
  ...ofAllBoxes,
  query: { allBoxes: true },
});
export const readerProfilesQuery = apiQuery("GET /api/v1/reader-profiles", {
  select: ({ profiles }) => profiles,
});
