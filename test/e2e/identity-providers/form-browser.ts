// A browser without scripts for sign-in services: it keeps cookies, follows redirects and sends forms.
import assert from "node:assert/strict";

export interface Visited {
  readonly url: string;
  readonly status: number;
  readonly text: string;
}

const unescapeHtml = (text: string): string =>
  text
    .replaceAll(/&#x([\da-f]+);/gi, (_, hex) => String.fromCodePoint(Number.parseInt(hex, 16)))
    .replaceAll("&quot;", '"')
    .replaceAll("&amp;", "&");
const attributeIn = (tag: string, name: string): string | undefined => {
  const value = new RegExp(`\\s${name}="([^"]*)"`).exec(tag)?.[1];
  return value === undefined ? undefined : unescapeHtml(value);
};

export const asksForPassword = ({ text }: Visited): boolean => /type="password"/.test(text);

export class FormBrowser {
  /** By host name and cookie name, since cookies ignore ports. */
  readonly #cookies = new Map<string, Map<string, string>>();
  readonly #origin: string;
  #csrf = "";
  /** Every address that was asked for, with the form that was sent to it. */
  readonly history: { readonly url: string; readonly form: URLSearchParams | undefined }[] = [];

  constructor(origin: string) {
    this.#origin = origin;
  }

  async #fetch(url: string, init: RequestInit & { headers?: Record<string, string> }): Promise<Response> {
    const { hostname } = new URL(url);
    const cookies = this.#cookies.get(hostname) ?? new Map<string, string>();
    this.#cookies.set(hostname, cookies);
    const cookie = [...cookies].map((pair) => pair.join("=")).join("; ");
    const headers = { accept: "text/html", "accept-language": "en", cookie, ...init.headers };
    const response = await fetch(url, { ...init, headers, redirect: "manual" });
    for (const line of response.headers.getSetCookie()) {
      const [, name = "", value = ""] = /^([^=]+)=([^;]*)/.exec(line) ?? [];
      if (value === "" || /max-age=0|expires=[^;]*(1970|2015)/i.test(line)) cookies.delete(name);
      else cookies.set(name, value);
    }
    return response;
  }

  /** Opens an address. Stops before the box's own pages, whose scripts it could not run. */
  async open(url: string, form?: URLSearchParams): Promise<Visited> {
    assert.ok(this.history.push({ url, form }) < 500, "the browser goes round in circles");
    if (url.startsWith(`${this.#origin}/`) && !url.includes("/sign-in/"))
      return { url, status: 200, text: "" };
    const response = await this.#fetch(url, form ? { method: "POST", body: form } : {});
    const page = { url, status: response.status, text: await response.text() };
    const location = response.headers.get("location");
    if (location !== null) return this.open(new URL(location, url).href);
    const isAutomatic =
      /name="SAML(Response|Request)"/.test(page.text) && !/type="password"|name="confirm"/.test(page.text);
    return isAutomatic ? this.submit(page) : page;
  }

  /** Sends the page's first form. */
  submit({ url, text }: Visited, typed: Readonly<Record<string, string>> = {}): Promise<Visited> {
    const [html, tag = ""] = /(<form[^>]*>).*?<\/form>/s.exec(text) ?? [];
    assert.ok(html, `no form at ${url}: ${text.slice(0, 2_000)}`);
    const form = new URLSearchParams();
    for (const [input] of html.matchAll(/<input[^>]*>/g)) {
      const name = attributeIn(input, "name");
      if (name !== undefined && !input.includes('"checkbox"'))
        form.set(name, attributeIn(input, "value") ?? "");
    }
    for (const [name, value] of Object.entries(typed)) form.set(name, value);
    const action = new URL(attributeIn(tag, "action")?.replace(/^#$/, "") ?? "", url);
    if (attributeIn(tag, "method")?.toLowerCase() === "post") return this.open(action.href, form);
    action.search = String(form);
    return this.open(action.href);
  }

  /** Loads the page's frames, as providers use them to sign people out everywhere. */
  async loadFrames({ text }: Visited): Promise<void> {
    for (const [frame] of text.matchAll(/<iframe[^>]*>/g)) await this.open(attributeIn(frame, "src") ?? "");
  }

  async call(method: string, path: string, body?: object) {
    const headers = { "quoin-csrf": this.#csrf, ...(body ? { "content-type": "application/json" } : {}) };
    const url = `${this.#origin}/api/v1/${path}`;
    const response = await this.#fetch(url, {
      method,
      headers,
      ...(body ? { body: JSON.stringify(body) } : {}),
    });
    const json = JSON.parse(await response.text());
    this.#csrf = json.csrf ?? this.#csrf;
    return json;
  }

  /** Presses the button of a service. */
  begin(service: string, purpose = "portal"): Promise<Visited> {
    return this.open(`${this.#origin}/sign-in/${service}?for=${purpose}`);
  }

  /** Does what the box's page does on a return from a service. Returns the login, or the refusal's code. */
  async enter({ url, text }: Visited): Promise<string> {
    const [, outcome, proof] = /#sign-in=([\w-]+)(?:&proof=([\w-]+))?$/.exec(url) ?? [];
    assert.ok(outcome, `the browser is still at ${url}: ${text.slice(0, 6_000)}`);
    if (proof === undefined) return outcome;
    const session = await this.call("POST", "session/entry", { proof, ownDevice: true });
    return session.login ?? session.code;
  }

  /** Signs out at the box, and goes where that leads. */
  async signOut(): Promise<Visited> {
    const { next = `${this.#origin}/` } = await this.call("DELETE", "session");
    return this.open(next);
  }

  async whoIsSignedIn(): Promise<string | undefined> {
    return (await this.call("GET", "session")).login;
  }
}
