// Handlers that discover printers near the box. Each printer is listed with a suggested name, or with its
// name if it is already set up.

import type { Handlers } from "../../../http/handler.ts";
import { probeAddress, searchPrinters, suggestNames } from "../discovery.ts";
import type { discoveryRoutes } from "../routes/discovery.ts";
import type { PrintersContext } from "../service.ts";

export const discoveryHandlers: Handlers<typeof discoveryRoutes, PrintersContext> = {
  "GET /api/v1/discovery/printers": async (context, { query }) => ({
    printers: suggestNames(context, await searchPrinters(context.discovery, query)),
  }),

  "POST /api/v1/discovery/printers": (context, { body, language }) =>
    probeAddress(context, body.address, language),
};
