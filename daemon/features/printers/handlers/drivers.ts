// Handlers for printer manufacturers' drivers. They inspect a test document that a driver produced, and list
// and clear overruns (jobs that printed more than was reserved for them).
import type { JobId } from "../../../domain/ids.ts";
import type { Handlers } from "../../../http/handler.ts";
import { inspectTrialPage } from "../driver-trial.ts";
import { listOverruns } from "../overruns.ts";
import type { driverRoutes } from "../routes/drivers.ts";
import type { PrintersContext } from "../service.ts";

export const driverHandlers: Handlers<typeof driverRoutes, PrintersContext> = {
  "POST /api/v1/print-servers/driver-trials": ({ inspect }, { document }) =>
    inspectTrialPage(inspect, document),

  "GET /api/v1/overruns": (context) => ({ overruns: listOverruns(context) }),

  "DELETE /api/v1/overruns/{job}": ({ accounting }, { params, by }) =>
    accounting.execute({ name: "clear-overrun", job: params.job as JobId, by }),
};
