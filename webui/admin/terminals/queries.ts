// Queries about the devices of terminals.
import { apiQuery } from "#shared/queries.ts";
import { ofAllBoxes } from "../parts/queries.ts";

export const pluggedInDevicesQuery = apiQuery("GET /api/v1/discovery/devices", {
  ...ofAllBoxes,
  query: { allBoxes: true },
});
