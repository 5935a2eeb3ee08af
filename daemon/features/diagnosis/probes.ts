// Provides the readiness check and metrics for monitoring, and the fallback home page of a box whose web
// pages are not built.

import type { Probes } from "../../http/web-app.ts";
import { renderPlainHome } from "./fallback-home-page.ts";
import { renderMetrics } from "./metrics.ts";
import type { DiagnosisContext } from "./service.ts";
import { buildStatusView } from "./status-view.ts";

export const createProbes = (context: DiagnosisContext): Probes => ({
  isReady: async () => (await context.status()).ready,
  metrics: async () =>
    renderMetrics(buildStatusView(context, await context.status()), await context.raftProgress()),
  plainHome: async (language) => renderPlainHome(context, await context.status(), language),
});
