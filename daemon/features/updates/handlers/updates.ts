// Handlers that show an appliance's update status and install an update from an uploaded file.
import { defined } from "../../../domain/defined.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { updateRoutes } from "../routes/updates.ts";
import type { UpdatesContext } from "../service.ts";
import { toReleaseView, toUpdateStateView } from "../views.ts";

export const updateHandlers: Handlers<typeof updateRoutes, UpdatesContext> = {
  "GET /api/v1/update": async ({ updates }, { language }) => {
    const [running, last] = await Promise.all([updates.running(), updates.state()]);
    return defined({
      running: running && toReleaseView(running),
      last: last && toUpdateStateView(last, language),
    });
  },

  "POST /api/v1/update": async ({ updates, log }, { document, by }) => {
    const outcome = await updates.take(document);
    if (isRefusal(outcome))
      log.warn("an update was refused", { by: by.name, why: outcome.with?.["detail"] ?? outcome.refused });
    else log.info("an update is installed", { by: by.name, version: outcome.version });
    return isRefusal(outcome) ? outcome : toReleaseView(outcome);
  },
};
