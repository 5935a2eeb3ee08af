// Handlers for meter readings and toner.
import type { Handlers } from "#http/handler.ts";
import { listReadings, listToner } from "./readings.ts";
import type { routes } from "./routes.ts";

export const handlers: Handlers<typeof routes> = {
  "GET /api/v1/meter-readings": (core, { query }) => listReadings(core, query),
  "GET /api/v1/toner": (core, { query }) => listToner(core, query.printer),
};
