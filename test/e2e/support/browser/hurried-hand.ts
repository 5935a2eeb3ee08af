// Goes over a page as a hurried person does: clicks each button twice, and rests the pointer on each list as it changes.
import type { Page, Request, Route, WebSocketRoute } from "playwright-core";
import { contract } from "#contract.ts";
import { dayMs } from "#domain/time-units.ts";
import type { Route as ApiRoute } from "#http/route.ts";
import { dateOf, systemClock } from "#runtime/clock.ts";
import { goTo } from "#test/e2e/support/browser/in-page.mjs";
import * as inPage from "#test/e2e/support/browser/twice-in-page.mjs";
import { password } from "#test/manual/school.ts";
import { watchRequests } from "./page-walk.ts";

const readingPosts = Object.entries<ApiRoute>(contract).flatMap(([name, { onlyReads }]) =>
  onlyReads ? new RegExp(`^${name.replace(/\{\w+\}/g, "[^/]+")}$`) : [],
);
const nameOf = (request: Request): string => `${request.method()} ${new URL(request.url()).pathname}`;
const isReading = (request: Request): boolean =>
  /^GET |\/previews?\b|\/(limits|rules)\/trial$|\/visits\/receipt$|\/imports\/recognition$/.test(
    nameOf(request),
  ) || readingPosts.some((pattern) => pattern.test(nameOf(request)));

/** The box gets only the changes that concern its own records, and that lock nobody out. It searches no network. */
const everydayChange =
  /^\w+ \/api\/v1\/(me\/(jobs|documents|messages|delegations|cards|transfers|orders|addresses)|jobs|orders|tills|vouchers|gifts|guests|budgets|quotas|groups|departments|activities|imports|school-year|visits|users$|users\/[^/]+\/(top-ups|grants|cards))/;
const networkReading = /\/discovery\/|\/(ways-in|card-readings|copiers\/proposal)$/;

/** Longer than a page takes between two refetches, and before it takes its answers for stale. */
const refetchPauseMs = 900;

export class HurriedHand {
  readonly findings = new Set<string>();
  /** The buttons that have sent a change, and the lists that were changed under the pointer. */
  readonly changingButtons: string[] = [];
  readonly changedLists: string[] = [];
  readonly settle: () => Promise<unknown>;
  readonly #page: Page;
  /** The names of the buttons that were pressed, by the page's path. */
  readonly #pressed = new Map<string, string[]>();
  readonly #skipped: readonly string[];
  #changes: string[] = [];
  #isRefusing = true;
  #isLeftOut: ((item: unknown) => boolean) | undefined;
  #live: WebSocketRoute | undefined;

  private constructor(page: Page, skipped: readonly string[]) {
    this.#page = page;
    this.#skipped = skipped;
    this.settle = watchRequests(page).settle;
  }

  /** `skipped` are the names of buttons that every page has, and that need no trying. */
  static async attach(page: Page, skipped: readonly string[]): Promise<HurriedHand> {
    const hand = new HurriedHand(page, skipped);
    await page.route("**/api/v1/**", (route) => hand.#pass(route));
    await page.routeWebSocket("**/api/v1/live*", (socket) => {
      socket.connectToServer();
      hand.#live = socket;
    });
    return hand;
  }

  async #pass(route: Route): Promise<void> {
    const request = route.request();
    const name = nameOf(request);
    if (!isReading(request) && !networkReading.test(name))
      this.#changes.push(`${name} ${request.postData() ?? ""}`);
    const isRefused = isReading(request)
      ? networkReading.test(name) || (/\/sources\b/.test(name) && !name.startsWith("GET"))
      : this.#isRefusing || !everydayChange.test(name);
    if (isRefused)
      return route.fulfill({
        status: 409,
        json: { code: "conflict", status: 409, detail: "Not in this test." },
      });
    const isLeftOut = this.#isLeftOut;
    if (!isLeftOut || !name.startsWith("GET")) return route.continue();
    const response = await route.fetch();
    if (!response.headers()["content-type"]?.includes("json")) return route.fulfill({ response });
    const dropFirst = (_: string, value: unknown): unknown =>
      Array.isArray(value) && value.length > 1
        ? value.filter((__, n) => n !== value.findIndex(isLeftOut))
        : value;
    return route.fulfill({ response, json: JSON.parse(await response.text(), dropFirst) });
  }

  /** Double-clicks each button of the page at `address`, and of the drawers and menus that those open. */
  async pressButtons(address: string): Promise<void> {
    const page = this.#page;
    const { pathname } = new URL(page.url());
    const pressed = this.#pressed.get(pathname) ?? [...this.#skipped];
    this.#pressed.set(pathname, pressed);
    const day = dateOf(systemClock.now() + 30 * dayMs)
      .toISOString()
      .slice(0, 10);
    let opener: string | undefined;
    let hasPressedInLayer = false;
    for (let escapes = 0; escapes < 3;) {
      await page.evaluate(inPage.fillFields, { password, day });
      const { isInLayer, button } = await page.evaluate(inPage.chooseButton, pressed);
      if (!isInLayer && hasPressedInLayer && opener !== undefined) {
        // The drawer or menu has closed, and may have more buttons.
        pressed.splice(pressed.indexOf(opener), 1);
        [opener, hasPressedInLayer] = [undefined, false];
        continue;
      }
      if (!button && !isInLayer) return;
      hasPressedInLayer = isInLayer && button !== undefined;
      if (button) {
        escapes = 0;
        pressed.push(button.name);
        if (!isInLayer) opener = button.name;
        if (button.selectsRow) await this.#listChanges(() => page.mouse.click(button.x, button.y));
        else await this.#tryButton(`${address}: ${button.name}`, button);
      } else {
        escapes++;
        await page.keyboard.press("Escape");
        await this.settle();
      }
      if (new URL(page.url()).pathname === pathname) continue;
      await (pathname.split("/")[1] === new URL(page.url()).pathname.split("/")[1]
        ? page.evaluate(goTo, address)
        : page.goto(new URL(address, page.url()).href));
      await this.settle();
    }
  }

  /** Changes are refused at first, so that the button stays for all three kinds of double click. */
  async #tryButton(name: string, point: inPage.Point): Promise<void> {
    const page = this.#page;
    this.#isRefusing = true;
    const first = await this.#doubleClickSlowly(name, point);
    if (first.length === 0) return;
    this.changingButtons.push(name);
    if (!(await page.evaluate(inPage.locateButton))) return;
    const changes = await this.#listChanges(() => page.evaluate(inPage.clickTwiceAtOnce));
    const repeated = changes.find((change, n) => changes.indexOf(change) < n);
    if (repeated) this.findings.add(`${name}: two clicks at once send ${repeated} twice`);
    const again =
      first.some((change) => everydayChange.test(change.split(" ", 2).join(" "))) &&
      (await page.evaluate(inPage.locateButton));
    this.#isRefusing = !again;
    if (again) await this.#doubleClickSlowly(name, again);
    this.#isRefusing = true;
  }

  /** The box answers between the two clicks. Returns the changes that the first sent. */
  async #doubleClickSlowly(name: string, { x, y }: inPage.Point): Promise<string[]> {
    const page = this.#page;
    const click = async (clickCount: number): Promise<void> => {
      await page.mouse.down({ clickCount });
      await page.mouse.up({ clickCount });
    };
    await page.mouse.move(x, y);
    const first = await this.#listChanges(() => click(1));
    // A page that was loaded anew has forgotten the button.
    if (!(await page.evaluate("'twice' in globalThis"))) return first;
    await page.evaluate(inPage.watchNextClick);
    this.#changes = [];
    await click(2);
    await page.evaluate("new Promise((done) => setTimeout(() => requestAnimationFrame(done)))");
    if (first.length > 0) await this.settle();
    const hit = await page.evaluate(inPage.readOtherHit);
    if (hit !== undefined) this.findings.add(`${name}: the second click hits “${hit.slice(0, 40)}”`);
    if (first.length > 0 && this.#changes.length > 0)
      this.findings.add(`${name}: the second click sends ${this.#changes[0]}`);
    return first;
  }

  async #listChanges(act: () => Promise<unknown>): Promise<string[]> {
    this.#changes = [];
    await act();
    await this.settle();
    return this.#changes;
  }

  /** Rests the pointer on the second row of each list, while the box's answers lose the first row and get it back. */
  async restOnLists(address: string): Promise<void> {
    const page = this.#page;
    for (let n = 0; ; n++) {
      const row = await page.evaluate(inPage.chooseRow, n);
      if (!row) return;
      const isOnlyAbove = (value: unknown): boolean =>
        typeof value === "string" &&
        value.length > 2 &&
        row.textAbove.includes(value) &&
        !row.text.includes(value);
      const isAbove = (item: unknown): boolean => Object.values(item ?? {}).some(isOnlyAbove);
      const name = `${address}: “${row.text.slice(0, 30)}”`;
      const gone = await this.#restDuring(`${name} moves when the row above goes`, isAbove);
      const wasChanged = gone?.hasAbove === false;
      if (wasChanged) this.changedLists.push(name);
      await this.#restDuring(wasChanged ? `${name} moves when a row comes` : undefined, undefined);
    }
  }

  async #restDuring(finding: string | undefined, isLeftOut: ((item: unknown) => boolean) | undefined) {
    const page = this.#page;
    await page.mouse.move(0, 0);
    await this.settle();
    const before = await page.evaluate(inPage.locateRow);
    if (before) await page.mouse.move(before.x, before.y, { steps: 2 });
    this.#isLeftOut = isLeftOut;
    this.#live?.send(JSON.stringify({ revision: -1 }));
    await systemClock.sleep(refetchPauseMs);
    await this.settle();
    const after = await page.evaluate(inPage.locateRow);
    if (finding && before && after && !after.hasAbove && Math.abs(after.y - before.y) > 1)
      this.findings.add(finding);
    await page.mouse.move(0, 0);
    return after;
  }
}
