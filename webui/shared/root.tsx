// Root of every page: theme, texts, and the cache of the box's answers.
import "@fontsource-variable/inter/index.css";
import "@mantine/core/styles.css";
import "./page.css";
import { MantineProvider } from "@mantine/core";
import {
  type FetchQueryOptions,
  MutationCache,
  QueryCache,
  QueryClient,
  QueryClientProvider,
} from "@tanstack/react-query";
import { type ReactNode, StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { askIn, OutOfReach, Problem } from "./api.ts";
import { follow } from "./catalogues.ts";
import { theme } from "./theme.ts";
import { type Catalogues, firstLanguage, learnPart, WordsProvider } from "./words.tsx";

/** Signed out, or with fewer rights, by another browser: who is here is asked anew, and the page shows what is left. */
const askWho = (error: unknown): void => {
  if (error instanceof Problem && (error.status === 401 || error.status === 403))
    void client.invalidateQueries({ queryKey: ["session"] });
};

const client: QueryClient = new QueryClient({
  queryCache: new QueryCache({ onError: askWho }),
  mutationCache: new MutationCache({ onError: askWho }),
  defaultOptions: {
    queries: {
      // A refusal is an answer; only a box that does not answer is asked again.
      retry: (failures, error) => error instanceof OutOfReach && failures < 3,
      staleTime: 2_000,
      refetchOnWindowFocus: true,
    },
    mutations: { retry: false },
  },
});

/** Nothing can be said before the first sentences are here; a box that restarts is back soon. */
const againMs = 1_000;

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
/** Resolves once the page shows a text or a picture. What comes later takes nothing from it. */
const painted = (): Promise<void> =>
  new Promise((resolve) => {
    const observer = new PerformanceObserver((list) => {
      if (list.getEntriesByName("first-contentful-paint").length === 0) return;
      observer.disconnect();
      resolve();
    });
    observer.observe({ type: "paint", buffered: true });
  });
/** A page in the background is not painted. */
const unpaintedMs = 3_000;

/** A box that answers sooner saves the page from being drawn twice. */
const answerMs = 400;

/** Renders a page. `asked`: what the first view needs to know. The box is asked while the sentences come. */
export async function show(
  page: ReactNode,
  catalogues: Catalogues,
  asked: readonly FetchQueryOptions[] = [],
): Promise<void> {
  const language = firstLanguage();
  askIn(language);
  const answers = Promise.all(asked.map((each) => client.prefetchQuery(each)));
  const { first, rest } = catalogues[language];
  while (!(await learnPart(language, first))) await pause(againMs);
  await Promise.race([answers, pause(answerMs)]);
  // Only where the browser trusts the box's name; elsewhere the page is a page.
  navigator.serviceWorker?.register("/worker.js").catch(() => undefined);
  const others = async (): Promise<void> => {
    await Promise.race([painted(), pause(unpaintedMs)]);
    while (!(await learnPart(language, rest))) await pause(againMs);
  };
  follow(others());
  createRoot(document.getElementById("root") as HTMLElement).render(
    <StrictMode>
      <MantineProvider theme={theme} defaultColorScheme="auto">
        <QueryClientProvider client={client}>
          <WordsProvider catalogues={catalogues}>{page}</WordsProvider>
        </QueryClientProvider>
      </MantineProvider>
    </StrictMode>,
  );
}
