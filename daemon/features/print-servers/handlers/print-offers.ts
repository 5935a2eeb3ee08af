// Handlers with which a print server creates, polls and withdraws an offer to print at a cheaper printer.
import { refuse } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import {
  isOrdinaryJob,
  offerCheaperPrinter,
  offerStateOf,
  withdrawOffer,
} from "../cheaper-printer-offers.ts";
import type { printOfferRoutes } from "../routes/print-offers.ts";
import type { PrintServersContext } from "../service.ts";

export const printOfferHandlers: Handlers<typeof printOfferRoutes, PrintServersContext> = {
  "POST /api/v1/print-offers": (context, request) => offerCheaperPrinter(context, request),

  "GET /api/v1/print-offers/{job}": (context, { params }) =>
    isOrdinaryJob(context, params.job)
      ? refuse("job-not-found")
      : { state: offerStateOf(context, params.job) },

  "DELETE /api/v1/print-offers/{job}": async (context, { params }) => {
    if (isOrdinaryJob(context, params.job)) return refuse("job-not-found");
    await withdrawOffer(context, params.job);
    return { state: offerStateOf(context, params.job) };
  },
};
