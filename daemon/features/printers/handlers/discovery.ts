// Printers around the box that are not set up yet, each with a suggested name, or the one it has.
import type { discoveryRoutes } from "../routes/discovery.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { PrintersContext } from "../service.ts";
import { found, probeAddress, searched } from "../discovery.ts";

export const discoveryHandlers: Handlers<typeof discoveryRoutes, PrintersContext> = {
  "GET /api/v1/discovery/printers": async (deps, { query }) => ({
    printers: found(deps, await searched(deps.discovery, query)),
  }),

  "POST /api/v1/discovery/printers": (deps, { body, language }) => probeAddress(deps, body.address, language),
};
