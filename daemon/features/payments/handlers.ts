// All handlers of payments.
import { paymentHandlers } from "./handlers/payments.ts";
import type { routes } from "./routes.ts";
import type { Handlers } from "../../http/handler.ts";
import type { PaymentsContext } from "./service.ts";

export const handlers: Handlers<typeof routes, PaymentsContext> = {
  ...paymentHandlers,
};
