// A browser's tab made of jsdom: loads a box's pages, runs their built scripts, keeps cookies and follows links.
import { EventEmitter } from "node:events";
import { writeFile } from "node:fs/promises";
import { Readable } from "node:stream";
import { CookieJar, type DOMWindow, JSDOM, VirtualConsole } from "jsdom";
import { systemClock } from "#runtime/clock.ts";
import { until } from "#test/runner/deadline.ts";
import { type ChosenFile, setFiles } from "./input.ts";
import { addMissingApis } from "./missing-apis.ts";
import { readAllText } from "./queries.ts";
import { parseJsonForApp, startApp } from "./scripts.ts";
import { loadStyleSheet, type Size } from "./styles.ts";

export interface TabOptions {
  readonly viewport: Size;
  readonly locale: string;
}

/** An action waits at most this often for the page's requests, because some answers take long on purpose. */
const maxSettlingRounds = 40;
const frameMs = 17;

/** Emits Playwright's events `pageerror`, `download` and `filechooser`. */
export class Tab extends EventEmitter {
  readonly cookies = new CookieJar();
  readonly initScripts: string[] = [];
  timeoutMs = 30_000;
  size: Size;
  readonly #locale: string;
  readonly #blobs = new Map<string, Blob>();
  #dom: JSDOM | undefined;
  #leaving = new AbortController();
  #openRequests = 0;

  constructor({ viewport, locale }: TabOptions) {
    super();
    this.size = viewport;
    this.#locale = locale;
  }

  get window(): DOMWindow {
    return (this.#dom ??= new JSDOM("", { url: "http://localhost/", runScripts: "outside-only" })).window;
  }

  /** Sends a request with the tab's cookies. */
  async fetch(url: string, request: RequestInit = {}): Promise<Response> {
    const cookie = this.cookies.getCookieStringSync(url);
    const headers = { "accept-language": this.#locale, cookie, ...request.headers };
    const response = await fetch(url, { ...request, headers, redirect: "manual" });
    for (const line of response.headers.getSetCookie()) this.cookies.setCookieSync(line, url);
    const next = response.status >= 300 ? response.headers.get("location") : null;
    return next === null ? response : this.fetch(new URL(next, url).href);
  }

  async open(url: string, request?: RequestInit): Promise<void> {
    const response = await this.fetch(url, request);
    const file = /^attachment.*?filename="([^"]*)"/.exec(
      response.headers.get("content-disposition") ?? "",
    )?.[1];
    if (file !== undefined) return this.#download(file, await response.blob());
    const virtualConsole = new VirtualConsole();
    const dom = new JSDOM(await response.text(), {
      url: response.url + new URL(url).hash,
      cookieJar: this.cookies,
      runScripts: "outside-only",
      pretendToBeVisual: true,
      virtualConsole,
    });
    const { window } = dom;
    for (const storage of ["localStorage", "sessionStorage"] as const)
      Object.assign(window[storage], this.#dom?.window[storage]);
    this.close();
    this.#dom = dom;
    this.#leaving = new AbortController();
    const report = (error: unknown): void => {
      if (this.#dom === dom) this.emit("pageerror", new Error(Object(error).stack ?? String(error)));
    };
    virtualConsole.on("error", report).on("jsdomError", (error) => report(error.cause ?? error));
    this.resize(this.size);
    addMissingApis(window, this.#locale);
    this.#connect(window);
    for (const script of this.initScripts) window.eval(script);
    // jsdom stands for today's browser, but would not pass the page's gate, which goes with this notice.
    window.document.getElementById("old-browser")?.remove();
    for (const { src } of window.document.querySelectorAll<HTMLScriptElement>("script[src^='/pages/']"))
      await startApp(new URL(src).pathname, window, this.#createLocation(window));
    await this.settle();
  }

  resize(size: Size): void {
    this.size = size;
    Object.assign(this.window, { innerWidth: size.width, innerHeight: size.height });
    this.window.dispatchEvent(new this.window.Event("resize"));
  }

  close(): void {
    const dom = this.#dom;
    this.#dom = undefined;
    this.#leaving.abort();
    dom?.window.close();
  }

  /** Waits until `find` returns something. A failure says what the page shows. */
  until<Found>(what: string, find: () => Found | undefined | false): Promise<Found> {
    return until<Found>(what, () => find() || undefined, this.timeoutMs).catch((cause: Error) => {
      const shown = readAllText(this.window.document.body).replaceAll(/\s+/g, " ");
      throw new Error(`${cause.message}; ${this.window.location.pathname} says: ${shown}`, { cause });
    });
  }

  /** Lets the page get its answers and draw them, as it does between two actions of a person. */
  async settle(): Promise<void> {
    for (let round = 0, quietFrames = 0; round < maxSettlingRounds && quietFrames < 2; round++) {
      await systemClock.sleep(frameMs);
      quietFrames = this.#openRequests === 0 ? quietFrames + 1 : 0;
    }
  }

  /** Gives the page what reaches outside it: requests, links, files and style sheets. */
  #connect(window: DOMWindow): void {
    const { signal } = this.#leaving;
    Object.assign(window, {
      fetch: (url: string, request?: RequestInit) => this.#fetchForPage(window, signal, url, request),
    });
    window.URL.revokeObjectURL = (url) => void this.#blobs.delete(url);
    window.URL.createObjectURL = (blob: Blob) => {
      const url = `blob:${crypto.randomUUID()}`;
      this.#blobs.set(url, blob);
      return url;
    };
    const onClick = (event: Event): void => this.#actOnClick(event);
    window.addEventListener("click", onClick);
    window.addEventListener("submit", (event) => this.#postForm(event));
    const { click } = window.HTMLElement.prototype;
    window.HTMLElement.prototype.click = function (this: HTMLElement): void {
      if (!this.isConnected) this.addEventListener("click", onClick);
      click.call(this);
    };
    const loadStyleSheets = (): void => {
      for (const link of window.document?.querySelectorAll<HTMLLinkElement>("link[rel=stylesheet]") ?? []) {
        loadStyleSheet(new URL(link.href).pathname);
        link.dispatchEvent(new window.Event("load"));
      }
    };
    new window.MutationObserver(loadStyleSheets).observe(window.document.head, { childList: true });
    loadStyleSheets();
  }

  async #fetchForPage(
    window: DOMWindow,
    left: AbortSignal,
    url: string,
    request?: RequestInit,
  ): Promise<Response> {
    // A page that was left gets neither answers nor errors.
    const whileOpen = <Value>(work: Promise<Value>): Promise<Value> => {
      this.#openRequests++;
      return work.finally(() => {
        this.#openRequests--;
        return left.aborted ? new Promise(() => {}) : undefined;
      });
    };
    const { href, origin } = new URL(url, window.origin);
    const headers = { origin, "user-agent": window.navigator.userAgent, ...request?.headers };
    const response = await whileOpen(
      this.fetch(href, { ...request, headers, signal: AbortSignal.any([left]) }),
    );
    // The page's own JSON makes objects that its libraries recognise as plain.
    return Object.assign(response, {
      json: async () => parseJsonForApp(await whileOpen(response.text())),
    });
  }

  /** jsdom's `location` cannot leave its page, nor be replaced. */
  #createLocation({ location }: DOMWindow): unknown {
    const go = (url: string = location.href): void => this.#follow(new URL(url, location.href).href);
    return new Proxy(
      { assign: go, replace: go, reload: go },
      { get: (own, key) => Reflect.get(own, key) ?? Reflect.get(location, key) },
    );
  }

  #follow(url: string, request?: RequestInit): void {
    this.open(url, request).catch((error) => this.emit("pageerror", error));
  }

  #postForm(event: SubmitEvent): void {
    if (event.defaultPrevented) return;
    event.preventDefault();
    const form = event.target as HTMLFormElement;
    const fields = [...new this.window.FormData(form, event.submitter)];
    const body = new URLSearchParams(fields.map(([name, value]) => [name, String(value)]));
    this.#follow(form.action, { method: "POST", body });
  }

  #actOnClick(event: Event): void {
    if (event.defaultPrevented) return;
    const target = event.target as HTMLElement;
    if (target.matches("input[type=file]"))
      this.emit("filechooser", { setFiles: async (files: ChosenFile[]) => setFiles(target, files) });
    const link = target.closest<HTMLAnchorElement>("a[href]:not([href^='#'])");
    if (link === null) return;
    event.preventDefault();
    const blob = this.#blobs.get(link.href);
    if (blob === undefined) this.#follow(link.href);
    else void this.#download(link.download, blob);
  }

  async #download(name: string, blob: Blob): Promise<void> {
    const bytes = Buffer.from(await blob.arrayBuffer());
    this.emit("download", {
      suggestedFilename: () => name,
      createReadStream: async () => Readable.from([bytes]),
      saveAs: (path: string) => writeFile(path, bytes),
    });
  }
}
