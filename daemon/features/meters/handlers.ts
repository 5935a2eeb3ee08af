// The handler for toner forecasts.
import type { Handlers } from "#http/handler.ts";
import type { routes } from "./routes.ts";
import { listToner } from "./toner.ts";

export const handlers: Handlers<typeof routes> = {
  "GET /api/v1/toner": (core, { query }) => listToner(core, query.printer),
};
