// All routes of payments.
import { contractRoutes } from "./routes/contracts.ts";
import { paymentFindingRoutes } from "./routes/payment-findings.ts";
import { paymentRoutes } from "./routes/payments.ts";

export const routes = { ...contractRoutes, ...paymentRoutes, ...paymentFindingRoutes };
