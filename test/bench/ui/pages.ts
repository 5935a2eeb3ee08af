// Measures pages in Debian's Chromium: bytes fetched, time to first paint, and input latency.
import { type Browser, type BrowserContext, chromium, type Page } from "playwright-core";
import { password } from "../../e2e/console.ts";
import { toolPath } from "../../setup/tools.ts";
import { type Figure, figureAtMost, median, quantile } from "../figure.ts";

export interface WebApp {
  readonly name: "portal" | "kiosk" | "console";
  readonly url: string;
  /** Selector of an element that is present once the first page has loaded. */
  readonly stands: string;
  readonly kilobytes: number;
  readonly paintMs: number;
}

/** CPU throttling factor: a cheap tablet compared with a fast laptop. */
const slowdown = 6;
const openings = 5;

export const openChromium = (): Promise<Browser> =>
  chromium.launch({
    executablePath: toolPath("chromium-headless-shell") ?? "chromium",
    args: [
      "--no-sandbox",
      "--disable-gpu",
      "--disable-quic",
      "--no-first-run",
      "--disable-background-networking",
    ],
    headless: true,
  });

export async function signIn(http: string, login: string): Promise<string> {
  const answer = await fetch(new URL("/api/v1/session", http), {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ login, password }),
  });
  if (!answer.ok) throw new Error(`signing in answered ${answer.status}`);
  return answer.headers.getSetCookie()[0]?.split(";")[0] ?? "";
}

/**
 * Opens a browser context, signed in if `cookie` is given. It accepts only gzip, as browsers do for a box
 * without a trusted certificate.
 */
export async function openContext(browser: Browser, http: string, cookie?: string): Promise<BrowserContext> {
  const context = await browser.newContext({
    locale: "fr-FR",
    serviceWorkers: "block",
    extraHTTPHeaders: { "accept-encoding": "gzip" },
    viewport: { width: 1280, height: 800 },
  });
  const [name = "", value = ""] = cookie?.split("=") ?? [];
  if (cookie !== undefined) await context.addCookies([{ name, value, url: http }]);
  return context;
}

/** Page script that totals the bytes of the scripts requested before the first paint. */
const bytesBefore = (paintedAt: number): string => `performance.getEntriesByType("resource")
  .filter(({ name, startTime }) => name.endsWith(".js") && startTime < ${paintedAt})
  .reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0)`;

export async function measureWebApp(
  browser: Browser,
  http: string,
  app: WebApp,
  cookie?: string,
): Promise<Figure[]> {
  const paints: number[] = [];
  let bytes = 0;
  for (let i = 0; i < openings; i++) {
    const context = await openContext(browser, http, cookie);
    const page = await context.newPage();
    const client = await context.newCDPSession(page);
    await client.send("Emulation.setCPUThrottlingRate", { rate: slowdown });
    await page.goto(app.url);
    await page.locator(app.stands).first().waitFor({ timeout: 60_000 });
    const paint = await page.waitForFunction(
      "performance.getEntriesByName('first-contentful-paint')[0]?.startTime",
    );
    const paintedAt = Number(await paint.jsonValue());
    paints.push(paintedAt);
    bytes = Number(await page.evaluate(bytesBefore(paintedAt)));
    await context.close();
  }
  return [
    figureAtMost(
      `script of the ${app.name}'s first page`,
      bytes / 1_000,
      "KB",
      app.kilobytes,
      "gzip, as a box without a trusted name serves it",
    ),
    figureAtMost(
      `first contentful paint, ${app.name}`,
      median(paints),
      "ms",
      app.paintMs,
      `CPU slowed down ${slowdown}×; median of ${openings}`,
    ),
  ];
}

/** Records the time from input to next paint for each interaction. Call it before the first input. */
export const watchInteractions = (page: Page): Promise<unknown> =>
  page.evaluate(`(() => {
    const seen = (globalThis.interactions = new Map());
    new PerformanceObserver((list) => {
      for (const { interactionId, duration } of list.getEntries())
        if (interactionId) seen.set(interactionId, Math.max(seen.get(interactionId) ?? 0, duration));
    }).observe({ type: "event", durationThreshold: 16, buffered: true });
  })()`);

/**
 * Returns the durations of all interactions. The browser does not time those under 16 ms, so they count as
 * 16.
 */
export async function interactionsOf(page: Page): Promise<number[]> {
  const [slow, all] = (await page.evaluate("[[...interactions.values()], performance.interactionCount]")) as [
    number[],
    number,
  ];
  return [...slow, ...Array<number>(Math.max(0, all - slow.length)).fill(16)];
}

export const interactionFigure = (times: readonly number[]): Figure =>
  figureAtMost(
    "interaction to next paint, p98",
    quantile(times, 0.98),
    "ms",
    100,
    `${times.length} keys and clicks on the three faces; median ${median(times)} ms`,
  );
