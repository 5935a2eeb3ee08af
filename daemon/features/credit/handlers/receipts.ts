// Handlers for a user's receipts and the monthly VAT totals.

import type { Handlers } from "../../../http/handler.ts";
import { findReceipt } from "../receipt-view.ts";
import type { receiptRoutes } from "../routes/receipts.ts";
import { sumVatByMonth } from "../vat-months.ts";

export const receiptHandlers: Handlers<typeof receiptRoutes> = {
  "GET /api/v1/me/receipt": (core, { me, query }) => findReceipt(core, me, query.of),

  "GET /api/v1/ledger/vat": async (core, { query, signal }) => ({
    months: await sumVatByMonth(core, query.year, signal),
  }),
};
