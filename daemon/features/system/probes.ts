// Answers for monitoring, and the first page of a box whose pages are not built.
import type { SystemContext } from "./service.ts";
import type { Probes } from "../../http/web-app.ts";
import { metrics } from "./metrics.ts";
import { home } from "./home.ts";
import { statusView } from "./status-view.ts";

export const probes = (context: SystemContext): Probes => ({
  isReady: async () => (await context.status()).ready,
  metrics: async () => metrics(statusView(context, await context.status())),
  plainHome: async (language) => home(context, await context.status(), language),
});
