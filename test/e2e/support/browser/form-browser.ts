// Uses the terminal without scripts over plain HTTP. Each page stays usable, like one in a browser's history.
import assert from "node:assert/strict";
import type { TestBox } from "../box-process.ts";

export interface FormPage {
  readonly response: Response;
  readonly html: string;
  /** What a person reads, with each key in square brackets. */
  readonly text: string;
  readonly cookie: string;
  reload(): Promise<FormPage>;
  /** Goes where the page would go by itself. */
  refresh(): Promise<FormPage>;
  press(label: string, fields?: Record<string, string>, headers?: Record<string, string>): Promise<FormPage>;
}

const keyPattern = /<input type="submit" name="([^"]*)" value="([^"]*)"[^>]*>/g;

export async function openFormPage(
  url: string | URL,
  cookie = "",
  sent: RequestInit = {},
): Promise<FormPage> {
  const response = await fetch(url, { ...sent, headers: { cookie, ...sent.headers }, redirect: "manual" });
  const html = await response.text();
  const location = response.headers.get("location");
  if (location)
    return openFormPage(new URL(location, url), response.headers.getSetCookie()[0]?.split(";")[0] ?? cookie);
  const text = html
    .replace(/.*<body>/s, "")
    .replaceAll(keyPattern, " [$2] ")
    .replaceAll(/<[^>]*>/g, " ")
    .replaceAll(/\s+/g, " ")
    .trim();
  const find = (pattern: RegExp): string =>
    html.match(pattern)?.[1]?.replaceAll("&amp;", "&") ?? assert.fail(`no ${pattern} in: ${text}`);
  return {
    response,
    html,
    text,
    cookie,
    reload: () => openFormPage(url, cookie),
    refresh: () => openFormPage(new URL(find(/content="\d+; url=([^"]*)"/), url), cookie),
    press(label, fields = {}, headers = {}) {
      const name =
        [...html.matchAll(keyPattern)].find((key) => key[2]?.startsWith(label))?.[1] ??
        assert.fail(`no key ${label} in: ${text}`);
      const body = new URLSearchParams({
        token: find(/name="token" value="([^"]*)"/),
        [name]: label,
        ...fields,
      });
      return openFormPage(new URL(find(/action="([^"]*)"/), url), cookie, { method: "POST", body, headers });
    },
  };
}

export const amelieCode = "48291375";

/** Gives Amélie a code, adds the terminal "copier", which has no reader, and returns the address that links its screen. */
export async function addPanelTerminal({ client }: TestBox): Promise<string> {
  await client.call("PUT /api/v1/users/{login}/code", {
    params: { login: "amelie" },
    body: { code: amelieCode },
  });
  const params = { terminal: "copier" };
  await client.call("PUT /api/v1/terminals/{terminal}", { params, body: { printers: ["hall"] } });
  return (await client.call("POST /api/v1/terminals/{terminal}/screens", { params })).panelAddress;
}

/** Points a link at the box's unencrypted port on this machine. */
export const atBox = ({ ready }: TestBox, address: string): string =>
  new URL(`/panel${new URL(address).search}`, ready.http).href;
