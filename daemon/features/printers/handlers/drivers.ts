// Makers' drivers: inspects trial pages, and lists and clears overruns.
import type { JobId } from "../../../domain/ids.ts";
import type { driverRoutes } from "../routes/drivers.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { PrintersContext } from "../service.ts";
import { listOverruns } from "../overruns.ts";
import { inspectTrialPage } from "../driver-trial.ts";

export const driverHandlers: Handlers<typeof driverRoutes, PrintersContext> = {
  "POST /api/v1/print-servers/driver-trials": ({ inspect }, { document }) =>
    inspectTrialPage(inspect, document),

  "GET /api/v1/overruns": (deps) => ({ overruns: listOverruns(deps) }),

  "DELETE /api/v1/overruns/{job}": ({ accounting }, { params, by }) =>
    accounting.execute({ name: "clear-overrun", job: params.job as JobId, by }),
};
