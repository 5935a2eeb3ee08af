// Shares one Chromium among all test files of a run. Each test gets a fresh context, which costs a tenth of a
// browser start.
import { type Browser, type BrowserServer, chromium, type LaunchOptions } from "playwright-core";
import { needs, toolPath } from "#test/setup/tools.ts";

const variable = "QUOIN_TEST_BROWSER";
const picturesVariable = "QUOIN_TEST_PICTURES";

/**
 * Whether browser tests take screenshots and check colour contrast. This doubles the cost of each page, so it
 * is off when the whole test suite runs. The extended test run (`npm run sweeps`) does it instead.
 */
export const takesPictures = process.env[picturesVariable] !== "none";
export const withoutPictures: Readonly<Record<string, string>> = { [picturesVariable]: "none" };

/**
 * Returns Chromium's launch options. The path is looked up on each call, because the first run installs
 * Chromium after this module has loaded.
 */
export const launchOptions = (): LaunchOptions => ({
  executablePath: toolPath("chromium-headless-shell") ?? "chromium",
  args: [
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
  ],
  headless: true,
});

/** A test's page is closed before optimising its code or collecting its garbage pays off. */
const shortLivedPages =
  "--js-flags=--no-opt --no-maglev --min-semi-space-size=16 --initial-old-space-size=200";

export interface SharedBrowser extends AsyncDisposable {
  /** Environment for the processes of the tests. */
  readonly env: Readonly<Record<string, string>>;
}

/** Starts the shared browser. Without Chromium it starts nothing, and the browser tests are skipped. */
export async function shareBrowser(): Promise<SharedBrowser> {
  if (needs("chromium-headless-shell")) return { env: {}, [Symbol.asyncDispose]: async () => {} };
  const options = launchOptions();
  const server: BrowserServer = await chromium.launchServer({
    ...options,
    args: [...(options.args ?? []), shortLivedPages],
  });
  return { env: { [variable]: server.wsEndpoint() }, [Symbol.asyncDispose]: () => server.close() };
}

/** Connects to the shared browser; returns undefined if there is none or it has crashed. */
export async function connectToSharedBrowser(): Promise<Browser | undefined> {
  const endpoint = process.env[variable];
  return endpoint === undefined ? undefined : chromium.connect(endpoint).catch(() => undefined);
}
