// Receipts, and their VAT.
import { findReceipt } from "../receipts.ts";
import { sumVatByMonth } from "../vat-months.ts";
import type { receiptRoutes } from "../routes/receipts.ts";
import type { Handlers } from "../../../http/handler.ts";

export const receiptHandlers: Handlers<typeof receiptRoutes> = {
  "GET /api/v1/me/receipt": (deps, { me, query }) => findReceipt(deps, me, query.of),

  "GET /api/v1/ledger/vat": async (deps, { query, signal }) => ({
    months: await sumVatByMonth(deps, query.year, signal),
  }),
};
