// Stands in for Chromium in `npm test`: the part of Playwright's Browser and Page that needs no layout, on
// jsdom. A test that calls anything else fails with "is not a function", and needs Chromium.
import { once } from "node:events";
import { insertText, press } from "./input.ts";
import { Locator } from "./locator.ts";
import type { Size } from "./styles.ts";
import { Tab, type TabOptions } from "./tab.ts";

/** An expression, or a function whose source runs in the page. */
type PageCode = string | ((argument: unknown) => unknown);

interface RequestOptions {
  readonly data?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
}

export function launch(): object {
  const tabs: Tab[] = [];
  return {
    newContext: async (options: TabOptions) => {
      const tab = new Tab(options);
      tabs.push(tab);
      return { newPage: async () => createPage(tab) };
    },
    close: async () => {
      for (const tab of tabs) tab.close();
    },
  };
}

function createPage(tab: Tab): object {
  const url = (): string => tab.window.location.href;
  const run = (code: PageCode, argument: unknown): unknown =>
    tab.window.eval(typeof code === "string" ? code : `(${code})(${JSON.stringify(argument)})`);
  return Object.assign(new Locator(tab), {
    url,
    title: async () => tab.window.document.title,
    goto: (address: string) => tab.open(address),
    reload: () => tab.open(url()),
    goBack: async () => tab.window.history.back(),
    close: async () => tab.close(),
    on: tab.on.bind(tab),
    waitForEvent: async (name: string) =>
      (await once(tab, name, { signal: AbortSignal.timeout(tab.timeoutMs) }))[0],
    waitForURL: (pattern: RegExp) => tab.until(`the address ${pattern}`, () => pattern.test(url())),
    waitForFunction: (code: PageCode, argument: unknown) =>
      tab.until(String(code), () => Boolean(run(code, argument))),
    evaluate: async (code: PageCode, argument: unknown) => structuredClone(await run(code, argument)),
    addInitScript: async (script: string) => tab.initScripts.push(script),
    setDefaultTimeout: (ms: number) => Object.assign(tab, { timeoutMs: ms }),
    viewportSize: () => tab.size,
    setViewportSize: (size: Size) => {
      tab.resize(size);
      return tab.settle();
    },
    emulateMedia: async () => {},
    unrouteAll: async () => {},
    keyboard: createKeyboard(tab),
    request: Object.fromEntries(
      ["get", "post", "put", "delete"].map((method) => [
        method,
        sendRequest.bind(null, tab, method.toUpperCase()),
      ]),
    ),
    context: () => ({
      cookies: () => tab.cookies.store.getAllCookies(),
      clearCookies: () => tab.cookies.removeAllCookies(),
    }),
  });
}

function createKeyboard(tab: Tab): object {
  const focused = (): HTMLElement => tab.window.document.activeElement as HTMLElement;
  const pressEach = async (keys: Iterable<string>): Promise<void> => {
    for (const key of keys) {
      press(focused(), key === "\n" ? "Enter" : key);
      await new Promise(setImmediate);
    }
    await tab.settle();
  };
  return {
    press: (key: string) => pressEach([key]),
    type: pressEach,
    insertText: (text: string) => {
      insertText(focused(), text);
      return tab.settle();
    },
  };
}

async function sendRequest(
  tab: Tab,
  method: string,
  url: string,
  { data, headers }: RequestOptions = {},
): Promise<object> {
  const response = await tab.fetch(url, {
    method,
    headers: { ...(data === undefined ? {} : { "content-type": "application/json" }), ...headers },
    body: JSON.stringify(data),
  });
  const body = Buffer.from(await response.arrayBuffer());
  return {
    ok: () => response.ok,
    status: () => response.status,
    headers: () => Object.fromEntries(response.headers),
    body: async () => body,
    text: async () => body.toString(),
    json: async () => JSON.parse(body.toString()),
  };
}
