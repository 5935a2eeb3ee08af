// Offers of a cheaper printer, as a print server makes, watches and withdraws them.
import { refuse } from "../../../domain/refusal.ts";
import type { printOfferRoutes } from "../routes/print-offers.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { PrintServersContext } from "../service.ts";
import { isOther, offerCheaperPrinter, stateOf, withdraw } from "../print-offers.ts";

export const printOfferHandlers: Handlers<typeof printOfferRoutes, PrintServersContext> = {
  "POST /api/v1/print-offers": (deps, request) => offerCheaperPrinter(deps, request),

  "GET /api/v1/print-offers/{job}": (deps, { params }) =>
    isOther(deps, params.job) ? refuse("job-not-found") : { state: stateOf(deps, params.job) },

  "DELETE /api/v1/print-offers/{job}": async (deps, { params }) => {
    if (isOther(deps, params.job)) return refuse("job-not-found");
    await withdraw(deps, params.job);
    return { state: stateOf(deps, params.job) };
  },
};
