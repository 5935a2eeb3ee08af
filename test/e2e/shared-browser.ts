// One Chromium for all test files of a run: each test gets a fresh context in it, which costs a tenth of a start.
import { type Browser, type BrowserServer, chromium, type LaunchOptions } from "playwright-core";
import { needs, toolPath } from "../setup/tools.ts";

const variable = "QUOIN_TEST_BROWSER";
const picturesVariable = "QUOIN_TEST_PICTURES";

/** Pictures, and the contrast of every letter, cost as much as what is tested on a page: a run of all files leaves them to the sweeps. */
export const takesPictures = process.env[picturesVariable] !== "none";
export const withoutPictures: Readonly<Record<string, string>> = { [picturesVariable]: "none" };

/** Options for Chromium. Its path is looked up at each call: the first run installs it after this file was read. */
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

export interface SharedBrowser extends AsyncDisposable {
  /** Environment for the processes of the tests. */
  readonly env: Readonly<Record<string, string>>;
}

/** Without Chromium there is nothing to share: its tests are skipped. */
export async function shareBrowser(): Promise<SharedBrowser> {
  if (needs("chromium-headless-shell")) return { env: {}, [Symbol.asyncDispose]: async () => {} };
  const server: BrowserServer = await chromium.launchServer(launchOptions());
  return { env: { [variable]: server.wsEndpoint() }, [Symbol.asyncDispose]: () => server.close() };
}

/** The run's own browser; undefined where none is shared, or where it has crashed. */
export async function sharedBrowser(): Promise<Browser | undefined> {
  const endpoint = process.env[variable];
  return endpoint === undefined ? undefined : chromium.connect(endpoint).catch(() => undefined);
}
