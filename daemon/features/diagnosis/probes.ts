// Provides the readiness check and metrics for monitoring, and the fallback home page of a box whose web
// pages are not built.

import type { Probes } from "#http/web-app.ts";
import { renderPlainHome } from "./fallback-home-page.ts";
import { renderMetrics } from "./metrics.ts";
import type { DiagnosisContext } from "./service.ts";

export const createProbes = (context: DiagnosisContext): Probes => ({
  isReady: async () => (await context.status()).ready,
  metrics: () => renderMetrics(context),
  plainHome: async (language) => renderPlainHome(context, await context.status(), language),
});
