// Uses a page as a thumb does on a small phone: taps each kind of control, and collects what goes wrong.
import { readFile } from "node:fs/promises";
import type { Browser, Locator } from "playwright-core";
import { systemClock } from "#runtime/clock.ts";
import { goTo } from "#test/e2e/support/browser/in-page.mjs";
import * as inPage from "#test/e2e/support/browser/touch.mjs";
import { type CleanupContext, openWindow, type Window } from "./browser.ts";
import { watchRequests } from "./page-walk.ts";

const screen = { width: 360, height: 640 };
const aboveKeyboard = { width: 360, height: 340 };
/** A tap asks the box at once, unlike a keystroke. */
const quietAfterTapMs = 10;

/** Taps that are closer than this in time and place count as one. */
const doubleTap = { ms: 450, px: 30 };

export class Thumb {
  /** Each fault, with the first place where it was seen. */
  readonly #placeByFault = new Map<string, string>();
  readonly #tapped = new Set<string>();
  readonly #waitAfterTap: () => Promise<unknown>;
  readonly #waitAfterKey: () => Promise<unknown>;
  #refusals = 0;
  #lastTap = { x: 0, y: 0, time: 0 };
  readonly window: Window;
  /** The names of the controls that were tapped. */
  readonly taps: string[] = [];

  static async open(t: CleanupContext, browser: Browser, language: "fr" | "en"): Promise<Thumb> {
    const window = await openWindow(t, browser, { size: screen, language, isPhone: true });
    const source = await readFile(new URL("touch.mjs", import.meta.url), "utf8");
    await window.page.addInitScript(
      `${source.replace(/^export /gm, "")}
      Object.assign(globalThis, { ${Object.keys(inPage)} });
      listenToTaps();`,
    );
    return new Thumb(window);
  }

  private constructor(window: Window) {
    const { page } = window;
    this.window = window;
    this.#waitAfterTap = watchRequests(page, quietAfterTapMs).settle;
    this.#waitAfterKey = watchRequests(page).settle;
    page.on("filechooser", () => undefined);
    page.on("response", (response) => {
      if (response.status() === 409 && response.request().method() !== "GET") this.#refusals += 1;
    });
  }

  get faults(): string[] {
    return [...this.#placeByFault].map(([fault, place]) => `${place}: ${fault}`);
  }

  /** Waits until the page has loaded all that it shows. */
  readonly settle = async (): Promise<void> => {
    await this.#waitAfterKey();
    await this.#call("waitForRest");
  };

  /** Checks, without a tap, that all that is open lies on the screen, and that no control is out of reach. */
  async inspect(): Promise<void> {
    this.#note([...(await this.#call("listOffScreen")), ...(await this.#call("inspect"))]);
  }

  /** Taps each kind of control that is new on the page, and on all that opens from it, but no more than `most`. */
  async tapAll(most: number): Promise<void> {
    const { page } = this.window;
    const { pathname, href } = new URL(page.url());
    await this.inspect();
    for (let count = 0; ; count++) {
      const aim = await this.#call("aim", [...this.#tapped], count >= most);
      if (!aim) return count > 0 ? this.inspect() : undefined;
      this.#tapped.add(aim.kind);
      await this.#tap(aim);
      if (aim.isStuck) await page.goto(href);
      else if (new URL(page.url()).pathname !== pathname) await page.evaluate(goTo, href);
      else continue;
      await this.settle();
    }
  }

  /** Taps one control. */
  async tapOn(control: Locator): Promise<void> {
    await this.#tap(
      await control.evaluate((element) => (globalThis as unknown as typeof inPage).aimAt(element)),
    );
  }

  async #tap({ name, at, fault }: inPage.Aim): Promise<void> {
    if (!at) return this.#note(fault ? [fault] : []);
    const { page } = this.window;
    const refusals = this.#refusals;
    this.taps.push(name);
    const last = this.#lastTap;
    if (Math.hypot(at.x - last.x, at.y - last.y) < doubleTap.px)
      await systemClock.sleep(Math.max(0, last.time + doubleTap.ms - systemClock.monotonic()));
    await page.touchscreen.tap(at.x, at.y);
    this.#lastTap = { ...at, time: systemClock.monotonic() };
    await this.#call("waitForRest");
    await this.#waitAfterTap();
    await this.#call("waitForRest");
    // A refusal's message is drawn a moment after its answer.
    if (this.#refusals > refusals) await this.settle();
    const sample = await this.#call("findSample");
    if (sample !== undefined) {
      await page.keyboard.insertText(sample);
      await this.settle();
    }
    const verdict = await this.#call("judge", this.#refusals > refusals);
    this.#note(verdict.faults.map((fault) => `tap on “${name}”: ${fault}`));
    for (const kind of verdict.reopen) this.#tapped.delete(kind);
    if (verdict.hasKeyboard) await this.#raiseKeyboard(name);
    if (verdict.hasOpened) await this.inspect();
  }

  async #raiseKeyboard(name: string): Promise<void> {
    const { page } = this.window;
    await page.setViewportSize(aboveKeyboard);
    await this.#call("revealFocus");
    await this.#call("waitForRest");
    const faults = await this.#call("listOffScreen");
    this.#note(faults.map((fault) => `keyboard at “${name}”: ${fault}`));
    await page.setViewportSize(screen);
    await this.#call("waitForRest");
  }

  #note(faults: readonly string[]): void {
    const { pathname, search } = new URL(this.window.page.url());
    for (const fault of faults)
      if (!this.#placeByFault.has(fault)) this.#placeByFault.set(fault, pathname + search);
  }

  /** Calls a function of touch.mjs in the page, which keeps that file's state. */
  #call<Name extends keyof typeof inPage>(
    name: Name,
    ...input: Parameters<(typeof inPage)[Name]>
  ): Promise<Awaited<ReturnType<(typeof inPage)[Name]>>> {
    return this.window.page.evaluate(`${name}(...${JSON.stringify(input)})`);
  }
}
