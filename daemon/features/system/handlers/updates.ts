// Updates of an appliance: shown, and taken from a file.
import { defined } from "../../../domain/defined.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { updateRoutes } from "../routes/updates.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { SystemContext } from "../service.ts";
import { releaseView, stateView } from "../updates/views.ts";

export const updateHandlers: Handlers<typeof updateRoutes, SystemContext> = {
  "GET /api/v1/update": async ({ updates }, { language }) => {
    const [running, last] = await Promise.all([updates.running(), updates.state()]);
    return defined({ running: running && releaseView(running), last: last && stateView(last, language) });
  },

  "POST /api/v1/update": async ({ updates, log }, { document, by }) => {
    const taken = await updates.take(document);
    if (isRefusal(taken))
      log.warn("an update was refused", { by: by.name, why: taken.with?.["detail"] ?? taken.refused });
    else log.info("an update is installed", { by: by.name, version: taken.version });
    return isRefusal(taken) ? taken : releaseView(taken);
  },
};
