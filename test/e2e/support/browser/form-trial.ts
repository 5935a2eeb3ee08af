// Finds the forms behind a page's buttons, and tries each as a hurried person would. The box changes nothing.
import type { Page, Request } from "playwright-core";
import { contract } from "#contract.ts";
import type { Route } from "#http/route.ts";
import { validatorPhrases } from "#test/daemon/http/validator-phrases.ts";
import {
  type FormField,
  type FormState,
  type FormTools,
  installFormTools,
} from "#test/e2e/support/browser/in-form.mjs";
import { goTo, isSettled } from "#test/e2e/support/browser/in-page.mjs";
import { watchRequests } from "./page-walk.ts";

const goodValues: Readonly<Record<string, string>> = {
  amount: "2",
  date: "2031-05-06",
  "datetime-local": "2031-05-06T10:00",
  email: "zoe@example.org",
  number: "2",
  password: "7391 zebra quartz lamp",
  text: "zq17",
  textarea: "zq17",
  url: "https://example.org",
};

/** `allowedIn` matches the requests in which such a value is no mistake: prices, and days that may have passed or that a review asks about. */
const wrongValues: readonly { kinds: RegExp; value: string; allowedIn?: RegExp; mayBeSent?: true }[] = [
  {
    kinds: /amount/,
    value: "0.001",
    allowedIn: /\/(prices|copiers|print-room$|rules|first-run|establishment)/,
  },
  { kinds: /amount/, value: "five" },
  { kinds: /^date$/, value: "2020-01-02", allowedIn: /\/(leases|prices|calendar|locale|readings|meters)/ },
  { kinds: /datetime/, value: "2020-01-02T10:00", allowedIn: /\/users\/[^/]+$/ },
  { kinds: /email|url/, value: "zoe at example" },
  { kinds: /text|password/, value: "é, =/:@", mayBeSent: true },
];

/** The labels of secrets, and of what a person types to confirm that something is destroyed. */
const privateLabels = /pass|secret|token|\bpin\b|code|key|card|communit|confirm/i;
const maxReads = 10;
const refusal = { code: "conflict", status: 409, detail: "Refused for this test." };

/** Whether the box would refuse a request for its form alone, before any handler runs. */
function breaksSchema(request: Request): boolean {
  const { pathname } = new URL(request.url());
  const found = Object.entries<Route>(contract).flatMap(([name, route]) => {
    const pattern = new RegExp(`^${name.replaceAll(/\{(\w+)\}/g, "(?<$1>[^/]+)")}$`);
    const match = pattern.exec(`${request.method()} ${pathname}`);
    return match ? [{ route, params: Object.entries(match.groups ?? {}) }] : [];
  });
  const isJson = request.headers()["content-type"] === "application/json";
  const body: unknown = isJson ? request.postDataJSON() : undefined;
  return (
    found.length > 0 &&
    found.every(({ route, params }) => {
      const decoded = Object.fromEntries(params.map(([name, value]) => [name, decodeURIComponent(value)]));
      return (
        route.params?.safeParse(decoded).success === false ||
        (isJson && route.body?.safeParse(body).success === false)
      );
    })
  );
}

/** Where a form is: an address, and the buttons to press there. */
interface Way {
  readonly address: string;
  readonly buttons: readonly string[];
}

export class FormTrial {
  readonly findings = new Set<string>();
  readonly tried = new Set<string>();
  readonly settle: () => Promise<unknown>;
  readonly #page: Page;
  /** A page without forms, from which Back returns. */
  readonly #elsewhere: string;
  readonly #pressed = new Set<string>();
  #sent: { readonly path: string; readonly isInvalid: boolean }[] = [];

  private constructor(page: Page, elsewhere: string) {
    this.#page = page;
    this.#elsewhere = elsewhere;
    const { settle } = watchRequests(page);
    this.settle = async () => {
      await settle();
      await page.waitForFunction(isSettled, undefined, { timeout: 5_000 }).catch(() => undefined);
    };
  }

  /** Call it before the page loads. From then on, only requests that the box will refuse reach it, and previews. */
  static async start(page: Page, elsewhere: string): Promise<FormTrial> {
    const trial = new FormTrial(page, elsewhere);
    await page.addInitScript(installFormTools);
    await page.route("**/api/v1/**", (route) => {
      const request = route.request();
      const path = new URL(request.url()).pathname;
      if (request.method() === "GET" || /\/(preview|receiver|card-readings)$/.test(path))
        return route.continue();
      const isInvalid = breaksSchema(request);
      trial.#sent.push({ path, isInvalid });
      return isInvalid ? route.continue() : route.fulfill({ status: 409, json: refusal });
    });
    return trial;
  }

  /** Tries the forms of the page that is shown, and those that up to two buttons open. */
  async tryPage(address: string, buttons: readonly string[] = []): Promise<void> {
    const way = { address, buttons };
    const labels = buttons.length < 2 ? await this.#call("listButtons") : [];
    const unseen = labels.filter((label) => !this.#pressed.has(label));
    for (const label of unseen) this.#pressed.add(label);
    for (const form of await this.#call("listForms")) {
      const name = `${form} (${buttons.at(-1) ?? address.replace(/(?<=\/\w+\/\w+)[/?].*/, "")})`;
      const onPage = `${form} (${address.replace(/(?<=\/\w+\/\w+)[/?].*/, "")})`;
      if (this.tried.has(name) || this.tried.has(onPage)) continue;
      this.tried.add(name);
      await this.#tryForm(way, form, (fault) =>
        this.findings.add(`${[address, ...buttons].join(" > ")} [${form}]: ${fault}`),
      );
    }
    for (const label of unseen) {
      await this.#open(way);
      if (!(await this.#call("press", label))) continue;
      await this.settle();
      const isOnPage = new URL(this.#page.url()).pathname === new URL(address, this.#page.url()).pathname;
      if (isOnPage) await this.tryPage(address, [...buttons, label]);
    }
  }

  #call<Name extends keyof FormTools>(name: Name, ...[input]: Parameters<FormTools[Name]>) {
    return this.#page.evaluate<ReturnType<FormTools[Name]>>(`formTools.${name}(${JSON.stringify(input)})`);
  }

  async #open({ address, buttons }: Way): Promise<void> {
    await this.#page.evaluate(goTo, this.#elsewhere);
    await this.#page.evaluate("sessionStorage.clear()");
    await this.#page.evaluate(goTo, address);
    await this.settle();
    await this.#press(buttons);
  }

  async #press(buttons: readonly string[]): Promise<void> {
    for (const label of buttons) {
      await this.#call("listButtons");
      if (await this.#call("press", label)) await this.settle();
    }
  }

  async #read({ buttons }: Way, form: string): Promise<FormState | undefined> {
    await this.#call("listForms");
    if (!(await this.#call("read", form))) await this.#press(buttons);
    return this.#call("read", form);
  }

  async #send(form: string, values: readonly (string | null)[]): Promise<FormState | undefined> {
    await this.#call("type", [form, values]);
    if (!(await this.#call("read", form))?.canSend) await this.settle();
    this.#sent = [];
    if (!(await this.#call("send", form))) return undefined;
    await this.settle();
    return this.#readOnceRight(form, checkMessages);
  }

  /** A draft and the focus come a moment after the page's last request, so a fault counts only if it lasts. */
  async #readOnceRight(form: string, check: typeof checkMessages): Promise<FormState | undefined> {
    for (let tries = 1; ; tries++) {
      const state = await this.#call("read", form);
      const faults: string[] = [];
      if (state) check(state, (fault) => faults.push(fault));
      if (faults.length === 0 || tries === maxReads) return state;
      await this.settle();
    }
  }

  async #tryForm(way: Way, form: string, report: (fault: string) => void): Promise<void> {
    const blank = await this.#read(way, form);
    if (!blank) return;
    const good = blank.fields.map(({ kind }) => goodValues[kind] ?? null);
    await this.#call("type", [form, good]);
    await this.settle();
    const filled = await this.#call("read", form);
    // A form of one field may wait until that field is changed.
    if (!blank.canSend && filled?.canSend && blank.fields.length > 1)
      report("the button is disabled without a word of what is missing");
    if (!filled) return;
    await this.#checkDraft(way, form, filled, report);
    const refused = await this.#send(form, good);
    if (refused && this.#sent.length > 0) compare(filled, refused, "a refusal", report);
    if (refused) checkMessages(refused, report);
    const emptied = await this.#send(
      form,
      good.map(() => ""),
    );
    if (emptied) checkMessages(emptied, report);
    for (const { kinds, value, allowedIn, mayBeSent } of wrongValues) {
      if (!blank.fields.some(({ kind }) => kinds.test(kind)) || !(await this.#read(way, form))) continue;
      const values = blank.fields.map(({ kind }, i) => (kinds.test(kind) ? value : (good[i] ?? null)));
      const state = await this.#send(form, values);
      if (!state) continue;
      checkMessages(state, report);
      const [request] = this.#sent;
      if (request && !mayBeSent && !allowedIn?.test(request.path))
        report(`${value} is sent to ${request.path}`);
      if (this.#sent.some(({ isInvalid }) => isInvalid) && state.mistakes.length === 0)
        report(`the box's refusal of ${value} is at no field: ${state.alerts.join(" ")}`);
    }
  }

  async #checkDraft(
    way: Way,
    form: string,
    filled: FormState,
    report: (fault: string) => void,
  ): Promise<void> {
    const stored = await this.#page.evaluate<string>("JSON.stringify([sessionStorage, localStorage])");
    if (stored.includes(goodValues["password"] ?? "")) report("a password is stored");
    if (!filled.fields.some(isKept)) return;
    // Switch the system's reduced-motion setting off and on, which must not clear the form.
    for (const reducedMotion of ["no-preference", "reduce"] as const) {
      await this.#page.emulateMedia({ reducedMotion });
      await this.#page.evaluate("new Promise(requestAnimationFrame)");
    }
    await this.#page.evaluate(goTo, this.#elsewhere);
    for (const [event, happen] of [
      ["Back", () => this.#page.goBack()],
      ["a reload", () => this.#page.reload().then(() => this.#page.locator("main").waitFor())],
    ] as const) {
      await happen();
      await this.settle();
      await this.#read(way, form);
      const state = await this.#readOnceRight(form, (now, note) => compare(filled, now, event, note));
      if (state) compare(filled, state, event, report);
      else report(`the form is gone after ${event}`);
    }
  }
}

const isKept = ({ kind, label, isPrivate }: FormField): boolean =>
  kind !== "password" && !isPrivate && !privateLabels.test(label);

function compare(before: FormState, after: FormState, event: string, report: (fault: string) => void): void {
  const lost = before.fields
    .filter(isKept)
    .filter(
      ({ label, value }) => !after.fields.some((field) => field.label === label && field.value === value),
    );
  if (lost.length > 0) report(`${event} loses ${lost.map(({ label }) => label).join(", ")}`);
}

function checkMessages({ mistakes, alerts }: FormState, report: (fault: string) => void): void {
  for (const text of [...alerts, ...mistakes.map(({ message }) => message)])
    if (validatorPhrases.test(text)) report(`a validator speaks: ${text}`);
  for (const { label, message } of mistakes)
    if (message === "") report(`${label} is marked without a message`);
  // A field that asks the box as it is typed in may show its mistake later, and must not take the focus then.
  const first = mistakes.find(({ hasFocus }) => hasFocus) ?? mistakes[0];
  if (first?.message && !(first.isInSight && first.hasFocus))
    report(`the mistake in ${first.label} is ${first.hasFocus ? "out of sight" : "without the focus"}`);
}
