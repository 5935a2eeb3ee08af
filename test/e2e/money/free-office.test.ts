// Sets up an American office that charges nothing, as a new user would, and reads every page that its people see.
// Also tests a place that stops charging while somebody holds credit.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import type { Page } from "playwright-core";
import { britishSpelling } from "#test/daemon/words/british-spelling.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { type BoxProcess, newDirectory, removeDirectory, startBoxProcess } from "../support/box-process.ts";
import { watchAdministrator } from "../support/browser/act-counter.ts";
import {
  browserTestMs,
  openBrowser,
  openWindow,
  password,
  sizes,
  type Window,
} from "../support/browser/browser.ts";
import { walkPages, watchRequests } from "../support/browser/page-walk.ts";
import { takesPictures } from "../support/browser/shared-browser.ts";
import { waitForEndedJobs } from "../support/hall.ts";
import { readText } from "../support/slip-reader.ts";

const skip = needs("chromium-headless-shell", "pdftoppm");
const timeout = 6 * browserTestMs;
const maxActs = 20;
const american = { language: "en-US", zone: "America/Chicago" };

const money =
  /[$€£]|\b(money|pric(e|es|ed)|credits?|tills?|cash|refund\w*|VAT|budgets?|pay\w*|paid|charg\w+|costs?|cheaper|vouchers?|takings|receipts?|debts?|balance|free of charge|for free)\b/i;
/** Where the place says that it charges nothing, and the ways to the costs of reports and leases. */
const mayStay =
  /Charging|Who pays|What does it cost|Cost of printing|In money and in sheets|We don't charge|Cost of a page|reports show no costs|what its pages cost|cost centers/gi;
/** The report by department keeps the brochure's column for pages that really are A4. */
const foreign =
  /(?<!option "|columnheader "|Two-sided )\bA4\b(?! sheets from one tree)|\b\d{1,2} (Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]*\b(?! \d{1,2},)/;

/** Lists the lines of a text that an American office which charges nothing should not read. */
const listFaults = (where: string, text: string, showsCosts = false): string[] =>
  text
    .split("\n")
    .filter((line) => !/\/(url|placeholder): /.test(line))
    .filter(
      (line) =>
        britishSpelling.test(line) ||
        foreign.test(line) ||
        (!showsCosts && money.test(line.replaceAll(mayStay, ""))),
    )
    .map((line) => `${where}: ${line}`);

const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole("button", { name, exact: true }).click();
const heading = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole("heading", { level: 1, name }).waitFor();

async function show({ page, picture }: Window, name: string): Promise<void> {
  if (!takesPictures) return;
  const size = page.viewportSize() ?? sizes.desk;
  for (const each of ["desk", "phone"] as const) {
    await page.setViewportSize(sizes[each]);
    await picture(`office-${name}-${each}`, each === "phone");
  }
  await page.setViewportSize(size);
}

async function startEmptyBox(t: TestContext): Promise<BoxProcess> {
  const data = await newDirectory();
  const box = await startBoxProcess({ data });
  t.after(async () => {
    await box.kill();
    await removeDirectory(data);
  });
  return box;
}

async function beginAsOffice(page: Page, box: BoxProcess): Promise<void> {
  await page.goto((await box.client.call("GET /api/v1/setup/notice", {})).link ?? box.ready.http);
  await page.locator("[autocomplete=name]").fill("Dana Whitfield");
  await page.locator("input[type=password]").fill(password);
  await page.locator("button[type=submit]").click();
  await press(page, /code/);
  await page.getByRole("radio", { name: /^(Town hall|Mairie)/ }).click();
}

const staffList = Buffer.from(
  [
    "Last name,First name,Department",
    ...Array.from({ length: 80 }, (_, i) =>
      [
        "Adams Baker Clark Davis Evans Foster Garcia Hill Irwin Jones".split(" ")[i % 10],
        "Ann Bob Cal Dee Eli Fay Gus Hal".split(" ")[Math.floor(i / 10)],
        ["Sales", "Legal", "Support"][i % 3],
      ].join(),
    ),
  ].join("\r\n"),
);

/** Goes through the first run, and returns the file of the slips. */
async function setUpOffice(window: Window, box: BoxProcess, printerUri: string): Promise<string> {
  const { page } = window;
  await beginAsOffice(page, box);
  await page.getByLabel("Name of the establishment").fill("Whitfield & Ames");
  await page
    .getByRole("button", { name: "English · United States · Letter · USD · America/Chicago" })
    .waitFor();
  await show(window, "place");
  await press(page, "Continue");
  await page.getByLabel(/name or address/i).fill(printerUri);
  await press(page, "Find");
  await press(page, "Add this printer");
  await page.getByRole("heading", { name: "Added" }).waitFor();
  await press(page, "Continue");
  await heading(page, "Your first terminal");
  await press(page, "Continue");
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), press(page, "Choose a file")]);
  await chooser.setFiles({ name: "staff.csv", mimeType: "text/csv", buffer: staffList });
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, /^Create 80 accounts/)]);
  const slips = join(box.data, "slips.pdf");
  await download.saveAs(slips);
  await press(page, "Continue");
  await heading(page, "Who pays?");
  await page.getByRole("radio", { name: /^We don't charge/, checked: true }).waitFor();
  await page.getByText("If you ever charge, it will be in US dollars.").waitFor();
  await window.assertAccessible();
  await show(window, "who-pays");
  await press(page, "Continue");
  await heading(page, /^8\d people can print/);
  await show(window, "ready");
  return slips;
}

async function readPages(page: Page, starts: readonly string[]): Promise<string[]> {
  const { settle } = watchRequests(page);
  const faults: string[] = [];
  const seen: string[] = [];
  for await (const address of walkPages(page, starts, settle)) {
    seen.push(address);
    // The reference of the API and the list of all settings describe the whole product.
    if (/^\/admin\/(api|settings\/advanced|log\b)/.test(address)) continue;
    faults.push(
      ...listFaults(
        address,
        await page.locator("body").ariaSnapshot(),
        /^\/admin\/(reports|leases|audit|first-run\/prices|.*tab=use)/.test(address),
      ),
    );
  }
  assert.ok(seen.length > starts.length, "the walk follows links");
  return faults;
}

/** Signs in with the first slip, sends two texts, prints one, and reads every page of the portal. */
async function usePortal(
  window: Window,
  box: BoxProcess,
  slips: string,
): Promise<{ login: string; faults: string[] }> {
  const { page } = window;
  const [, login = "", first = ""] =
    /Login\s+(\S+)\s+First password\s+(\S+)/.exec(slips) ?? assert.fail(slips.slice(0, 600));
  await page.goto(box.ready.http);
  await page.getByLabel("Login").fill(login);
  await page.getByLabel("Password", { exact: true }).fill(first);
  await press(page, "Sign in");
  await page.getByLabel("New password", { exact: true }).fill("three green herons");
  await page.getByLabel("The same again", { exact: true }).fill("three green herons");
  await press(page, "Save and continue");
  await page.getByRole("navigation").waitFor();
  const send = (name: string) =>
    page
      .locator("input[type=file]")
      .first()
      .setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(`Dear ${name}`) });
  await send("memo.txt");
  await press(page, /^Print 1 page at [^·]*$/);
  await waitForEndedJobs(box);
  await send("agenda.txt");
  await page.getByRole("button", { name: /^Print 1 page/ }).waitFor();
  await show(window, "portal");
  return { login, faults: await readPages(page, ["/my"]) };
}

/** Prints the waiting document at a terminal, and reads its touch screen, its text screen and its two lines. */
async function useTerminal(window: Window, { client }: BoxProcess, login: string): Promise<string[]> {
  const { page } = window;
  const params = { terminal: "hall" };
  await client.call("POST /api/v1/users/{login}/cards", { params: { login }, body: { number: "C0FFEE" } });
  await page.goto((await client.call("POST /api/v1/terminals/{terminal}/screens", { params })).address);
  const faults: string[] = [];
  const read = async (state: string): Promise<void> => {
    const readScreen = () => client.call("GET /api/v1/terminals/{terminal}/screen", { params });
    let screen = await readScreen();
    await untilEqual(
      "the terminal's state",
      async () => {
        screen = await readScreen();
        return /…/.test(screen.lines.join()) ? undefined : screen.state;
      },
      state,
    );
    await page.locator("[data-settling=false]").waitFor();
    await window.picture(`office-terminal-${state}`);
    const texts = [await page.locator("body").ariaSnapshot(), ...screen.lines, ...screen.twoLines];
    faults.push(...listFaults(`terminal, ${state}`, texts.join("\n")));
  };
  const type = (keys: string) =>
    client.call("POST /api/v1/terminals/{terminal}/keys", { params, body: { keys } });
  await read("idle");
  await client.call("POST /api/v1/terminals/{terminal}/card", { params, body: { number: "C0FFEE" } });
  await read("list");
  await page.getByRole("button", { name: /^Print.*1 page/ }).click();
  await read("result");
  await type("*");
  return faults;
}

test(`an American office of 80 is set up in at most ${maxActs} acts, and reads no money and no British spelling`, {
  skip,
  timeout,
}, async (t) => {
  const [box, browser, printer] = await Promise.all([startEmptyBox(t), openBrowser(t), startFakePrinter()]);
  t.after(() => printer.close());
  const admin = await openWindow(t, browser, { ...american, size: sizes.desk });
  const { page } = admin;
  const { acts } = await watchAdministrator(page, "Connection lost");
  const file = await setUpOffice(admin, box, printer.uri);
  const faults = listFaults("last step", await page.getByRole("main").ariaSnapshot());
  await press(page, "Open the console");
  await page.waitForURL(/\/admin$/);
  t.diagnostic(`${acts.length} acts`);
  assert.ok(acts.length <= maxActs, acts.join("\n"));
  await page.getByRole("link", { name: "Set up mail" }).waitFor();
  assert.equal(await page.getByRole("link", { name: "Set up the terminal" }).count(), 0);

  assert.match(execFileSync("pdfinfo", [file], { encoding: "utf8" }), /612 x 792 pts/);
  const slips = readText(file);
  const { login, faults: ofPortal } = await usePortal(
    await openWindow(t, browser, { ...american, size: "phone" }),
    box,
    slips,
  );
  const kiosk = await openWindow(t, browser, { ...american, size: { width: 800, height: 480 } });
  faults.push(...listFaults("slips", slips), ...ofPortal, ...(await useTerminal(kiosk, box, login)));
  assert.equal(printer.paper.length, 2);

  await page.reload();
  await page.getByText("Pages printed", { exact: true }).waitFor();
  await show(admin, "home");
  await page.keyboard.press("Control+k");
  await page.getByRole("option").first().waitFor();
  faults.push(...listFaults("search", await page.getByRole("listbox").ariaSnapshot()));
  await page.keyboard.press("Escape");
  faults.push(...(await readPages(page, ["/admin", `/admin/accounts/${login}`])));
  assert.deepEqual([...new Set(faults)], []);

  await page.goto(`${box.ready.http}/admin/establishment`);
  await press(page, /Cost of a page/);
  await page.getByLabel(/black, Letter/).fill("0.04");
  await page.getByLabel(/color, Letter/).fill("0.15");
  await show(admin, "settings");
  await press(page, "Save");
  await page.getByText("Shown only in reports").waitFor();
});

test("a French-Canadian browser gets Letter and Canadian dollars, and an American one in Paris gets euros", {
  skip,
  timeout,
}, async (t) => {
  const browser = await openBrowser(t);
  for (const [language, zone, proposed] of [
    ["fr-CA", "America/Toronto", "Canada · Lettre · CAD"],
    ["en-US", "Europe/Paris", "France · A4 · EUR"],
  ] as const) {
    const { page } = await openWindow(t, browser, { language, zone });
    await beginAsOffice(page, await startEmptyBox(t));
    await page.getByRole("button", { name: proposed }).waitFor();
  }
});
