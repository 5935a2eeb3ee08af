// Taps controls on a phone of 360 px, each as low on the screen as it can be: in the portal, on the visitors' pages and
// at the desk. A sweep taps every kind of control, in both languages and on all the desk's pages. Changes are refused in
// the box's place, so that every button also shows where its message appears.
import assert from "node:assert/strict";
import { test } from "node:test";
import { buildDemoPdf } from "#demo/documents.ts";
import { mustRequest } from "#test/daemon/http/lesser-roles/school.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { type BoxProcess, printJob } from "../support/box-process.ts";
import { browserTestMs, openBrowser, password, signInDirectly } from "../support/browser/browser.ts";
import { refuseChanges, walkPages } from "../support/browser/page-walk.ts";
import { Thumb } from "../support/browser/thumb.ts";
import { openCheckedSchool } from "../support/checked-school.ts";
import { signIn } from "../support/erased-person.ts";
import { fetchHeldJobs, waitForPricedJobs } from "../support/hall.ts";

const timeout = (isSweep ? 8 : 4) * browserTestMs;
/** The most taps on one page, outside a sweep. */
const taps = { many: 25, few: 12 };
/** A teacher who is asked for an activity at each document. */
const teacher = "o.faure";
const waitingDocuments = 6;
const pdf = buildDemoPdf(["One", "Two", "Three"].map((heading) => ({ heading, lines: [], color: true })));
const deskPages = [
  ...["", "/accounts/amelie", "/jobs", "/orders"],
  ...(isSweep
    ? [
        "/accounts",
        "/jobs/ended",
        "/jobs/review",
        "/visitors",
        "/visitors/guests",
        "/cash-desk/closings",
        "/refunds",
        "/vouchers",
      ]
    : []),
].map((path) => `/admin${path}`);
/** The links that are followed in the console: to an order, and in a sweep to a person's tabs. */
const followed = isSweep ? /^\/admin\/(orders\/.|accounts\/amelie)/ : /^\/admin\/orders\/./;

interface Visit {
  readonly box: BoxProcess;
  readonly thumb: Thumb;
  readonly language: "fr" | "en";
}

/** Gives the teacher a long list of documents, and the desk a till and an order. */
async function furnish(box: BoxProcess): Promise<void> {
  const call = (route: string, body?: object) =>
    mustRequest({ socketPath: `${box.data}/quoin.sock` }, route, body);
  await call("PUT transfers", { open: true });
  await call("PUT tills/desk", { title: "Comptoir" });
  await call("POST users", { login: "desk" });
  await call("PATCH users/desk", { roles: ["administrator", "print-room"] });
  for (const login of [teacher, "d.riviere", "amelie", "desk"])
    await call(`PUT users/${login}/password`, { password });
  const earlier = (await fetchHeldJobs(box)).filter(({ price }) => price !== undefined);
  for (let number = 1; number <= waitingDocuments; number++)
    await printJob(box.ready.ipp, pdf, teacher, `Travaux pratiques ${number}.pdf`);
  await waitForPricedJobs(box, earlier.length + waitingDocuments);
  const poster = earlier.find(({ login }) => login === "d.riviere");
  await (await signIn(box, "d.riviere"))("POST", "me/orders", { job: poster?.id, copies: 2 });
}

async function enter({ box, thumb }: Visit, path: string, login?: string): Promise<void> {
  if (login) await signInDirectly(thumb.window, box, login);
  await thumb.window.page.goto(new URL(path, box.ready.http).href);
  await thumb.window.page.getByRole("heading").first().waitFor({ state: "attached" });
  await thumb.settle();
}

/** Taps through the page that shows, and changes nothing at the box. */
async function tapPage({ thumb }: Visit, most = taps.many): Promise<void> {
  const { page } = thumb.window;
  await refuseChanges(page);
  await thumb.tapAll(isSweep ? Number.POSITIVE_INFINITY : most);
  await page.unrouteAll({ behavior: "wait" });
}

async function usePortal(visit: Visit): Promise<void> {
  const { box, thumb, language } = visit;
  const { page } = thumb.window;
  await enter(visit, "/");
  await tapPage(visit);
  await enter(visit, "/", teacher);
  const job = (await fetchHeldJobs(box)).find(({ login }) => login === teacher);
  const starts = ["/", `/my/order/${job?.id}`, "/my/approvals"];
  for await (const _ of walkPages(page, starts, thumb.settle)) await tapPage(visit);
  assert.ok(thumb.taps.includes(say(language, "portal.sides")), "the walk reached a document's options");
  // The last document is really printed, which ends in a toast.
  await enter(visit, "/");
  const card = page.getByRole("article").last();
  await thumb.tapOn(card.getByRole("combobox").first());
  await thumb.tapOn(page.getByRole("option").last());
  await thumb.tapOn(card.getByRole("button", { name: /\d[,.]\d\d/ }));
  await page.locator("[data-toast]").waitFor();
  if (!isSweep) return;
  // A pupil pays with her own credit, and so has other controls.
  await enter(visit, "/", "amelie");
  for await (const _ of walkPages(page, ["/"], thumb.settle)) await tapPage(visit);
}

async function useVisitorPages(visit: Visit): Promise<void> {
  const { thumb, language } = visit;
  const { page } = thumb.window;
  for (const path of ["/add", "/trust", "/guest"]) {
    await enter(visit, path);
    await tapPage(visit, taps.few);
  }
  const file = { mimeType: "application/pdf", buffer: Buffer.from(pdf) };
  const files = ["Billet.pdf", "Plan.pdf"].map((name) => ({ name, ...file }));
  await page.locator("input[type=file]").first().setInputFiles(files);
  await page.getByLabel(say(language, "visit.copies.more")).nth(1).waitFor();
  await thumb.settle();
  await tapPage(visit);
}

async function useConsole(visit: Visit): Promise<void> {
  const { thumb, language } = visit;
  const { page } = thumb.window;
  // While the till is closed, a newcomer's payment has one more step.
  await enter(visit, "/admin/accounts?add=1", "desk");
  await thumb.tapOn(page.getByRole("button", { name: say(language, "settings.advanced") }));
  await thumb.tapOn(page.getByLabel(say(language, "admin.accounts.first-credit")));
  for (const origin of ["origin.offered", "origin.taken"] as const)
    await thumb.tapOn(page.getByRole("radio", { name: say(language, origin) }));
  await enter(visit, "/admin/cash-desk");
  await thumb.tapOn(page.getByRole("button", { name: say(language, "till.open.act") }));
  await page.getByLabel(/^(Carte, nom|Card, name)/).fill("amelie");
  await page.keyboard.press("Enter");
  await thumb.settle();
  await tapPage(visit);
  await thumb.tapOn(page.getByLabel(say(language, "admin.find"), { exact: true }).first());
  await thumb.tapOn(page.getByRole("option").last());
  for await (const _ of walkPages(page, deskPages, thumb.settle, followed)) await tapPage(visit, taps.few);
}

const parts = { "the portal": usePortal, "the visitors' pages": useVisitorPages, "the console": useConsole };

for (const language of isSweep ? (["fr", "en"] as const) : (["fr"] as const))
  test(`the pages work by touch on a small phone, in ${language}`, {
    skip: needs("chromium-headless-shell"),
    timeout,
  }, async (t) => {
    const [browser, { box }] = await Promise.all([openBrowser(t), openCheckedSchool(t)]);
    await furnish(box);
    for (const [name, use] of Object.entries(parts))
      await t.test(`a thumb can use ${name}`, { timeout }, async (part) => {
        const thumb = await Thumb.open(part, browser, language);
        // A fault may end the walk, and is then the better explanation.
        await use({ box, thumb, language }).finally(async () => {
          await thumb.window.page.close();
          part.diagnostic(`${thumb.taps.length} taps`);
          assert.deepEqual(thumb.faults, []);
        });
      });
  });
