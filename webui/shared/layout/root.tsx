// Root of every page: sets up the theme, the translations and the query cache.
import "@fontsource-variable/inter/index.css";
import "@mantine/core/styles.css";
import "./page.css";
import { MantineProvider } from "@mantine/core";
import { MutationCache, QueryCache, QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { type ReactNode, StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { Problem, setRequestLanguage, UnreachableError } from "../api.ts";
import { ignoreSecondClicks } from "../double-clicks.ts";
import { establishmentQuery } from "../establishment-query.ts";
import { countHistorySteps } from "../forms/draft-owner.ts";
import { trackCatalogueLoading } from "../languages/catalogues.ts";
import type { App } from "../languages/page-language.ts";
import { findLanguage, loadCataloguePart, WordsProvider } from "../languages/words.tsx";
import { refetchRoute } from "../queries.ts";
import { theme } from "./theme.ts";

/**
 * On a 401 or 403, refetch the session: the user may have been signed out or lost rights from another
 * browser.
 */
const recheckSession = (error: unknown): void => {
  if (error instanceof Problem && (error.status === 401 || error.status === 403))
    void refetchRoute(client, "GET /api/v1/session");
};

const client: QueryClient = new QueryClient({
  queryCache: new QueryCache({ onError: recheckSession }),
  mutationCache: new MutationCache({ onError: recheckSession }),
  defaultOptions: {
    queries: {
      // Retry only when the box is unreachable, never after a refusal.
      retry: (failures, error) =>
        (error instanceof UnreachableError ||
          (error instanceof Problem && error.code === "too-many-requests")) &&
        failures < 3,
      staleTime: 2_000,
      refetchOnWindowFocus: true,
    },
    mutations: { retry: false },
  },
});

/**
 * Retry interval for loading translations. The page cannot render without them, and a restarting box is back
 * soon.
 */
const retryMs = 1_000;

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
/** Resolves at the first contentful paint, so that later downloads do not delay it. */
const waitForFirstPaint = (): Promise<void> =>
  new Promise((resolve) => {
    const observer = new PerformanceObserver((list) => {
      if (list.getEntriesByName("first-contentful-paint").length === 0) return;
      observer.disconnect();
      resolve();
    });
    observer.observe({ type: "paint", buffered: true });
  });
/** Stop waiting for the first paint after this long, because a background tab is never painted. */
const paintTimeoutMs = 3_000;

/** Wait this long for the first queries, so that the page usually renders only once. */
const prefetchWaitMs = 400;

/**
 * Renders a page. `prefetch` asks the box for what the page's first screen shows, while the
 * translations load. `isLazy` says that the page shows only a placeholder until all its texts have loaded, so
 * there is no first paint to wait for.
 */
export async function renderApp(
  app: App,
  page: ReactNode,
  prefetch: (client: QueryClient) => Promise<unknown>,
  { isLazy = false } = {},
): Promise<void> {
  // Most keys of the screen beside a printer are meant to be pressed in quick succession.
  if (app !== "kiosk") ignoreSecondClicks();
  countHistorySteps();
  const language = findLanguage(app, undefined);
  setRequestLanguage(language);
  // The page asks again for what failed here, and shows the error.
  const prefetches = Promise.allSettled([client.prefetchQuery(establishmentQuery), prefetch(client)]);
  while (!(await loadCataloguePart(language, "first"))) await pause(retryMs);
  await Promise.race([prefetches, pause(prefetchWaitMs)]);
  // Service workers exist only in a secure context. Elsewhere the page works without one.
  navigator.serviceWorker?.register("/worker.js").catch(() => undefined);
  const loadRemainingTexts = async (): Promise<void> => {
    if (!isLazy) await Promise.race([waitForFirstPaint(), pause(paintTimeoutMs)]);
    // The screen beside a printer does not scroll. A page works without this, should the download fail.
    if (app !== "kiosk")
      import("./refusals-in-sight.ts").then(
        (file) => file.keepRefusalsInSight(client),
        () => undefined,
      );
    while (!(await loadCataloguePart(language, "rest"))) await pause(retryMs);
  };
  trackCatalogueLoading(loadRemainingTexts());
  createRoot(document.getElementById("root") as HTMLElement).render(
    <StrictMode>
      <MantineProvider theme={theme} defaultColorScheme="auto">
        <QueryClientProvider client={client}>
          <WordsProvider app={app} initial={language}>
            {page}
          </WordsProvider>
        </QueryClientProvider>
      </MantineProvider>
    </StrictMode>,
  );
}
