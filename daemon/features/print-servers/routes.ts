// All routes of print servers.
import { printOfferRoutes } from "./routes/print-offers.ts";
import { printServerRoutes } from "./routes/print-servers.ts";

export const routes = {
  ...printOfferRoutes,
  ...printServerRoutes,
};
