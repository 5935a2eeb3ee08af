// The status of the box, and its findings.
import type { boxRoutes } from "../routes/status.ts";
import { findings } from "../findings.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { SystemContext } from "../service.ts";
import { statusView } from "../status-view.ts";

export const boxHandlers: Handlers<typeof boxRoutes, SystemContext> = {
  "GET /api/v1/status": async (deps) => statusView(deps, await deps.status()),

  "GET /api/v1/findings": async (deps, { language }) => ({
    findings: await findings(deps, await deps.status(), language),
  }),
};
