// API handlers for the box's status and the list of its problems.

import type { Handlers } from "../../../http/handler.ts";
import { listFindings } from "../findings.ts";
import type { boxRoutes } from "../routes/status.ts";
import type { DiagnosisContext } from "../service.ts";
import { buildStatusView } from "../status-view.ts";

export const boxHandlers: Handlers<typeof boxRoutes, DiagnosisContext> = {
  "GET /api/v1/status": async (context) => buildStatusView(context, await context.status()),

  "GET /api/v1/findings": async (context, { language }) => ({
    findings: await listFindings(context, await context.status(), language),
  }),
};
