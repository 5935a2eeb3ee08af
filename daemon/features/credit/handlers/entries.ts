// Searches movements of money: by kind, day, amount, user or reason.

import type { Handlers } from "../../../http/handler.ts";
import { searchEntries } from "../entry-search.ts";
import type { entryRoutes } from "../routes/entries.ts";

export const entryHandlers: Handlers<typeof entryRoutes> = {
  "GET /api/v1/ledger/entries": searchEntries,
};
