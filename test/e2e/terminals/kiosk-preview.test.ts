// Tests that a person sees their sides at a terminal before paying, and finds those in colour in the history.
import assert from "node:assert/strict";
import { test } from "node:test";
import { flatTree, pdfBytes } from "#test/fixtures/pdf-bytes.ts";
import { markupPdf } from "#test/fixtures/pdf-markup.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { printJob } from "../support/box-process.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { openKioskScreen, type Screen } from "../support/browser/kiosk-screen.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { pressKeys, startHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const options = { skip: needs("window"), timeout };
const small = { width: 480, height: 320 };
const screenSizes = [small, { width: 1280, height: 800 }, { width: 800, height: 480 }];
const inks = ["0 g", "1 0 0 rg", "0.5 g", "0 0 1 rg"];
const timetable = pdfBytes({ objects: flatTree(inks.map((ink) => `${ink} 0 300 400 400 re f`)) });
const showSheets = say("fr", "portal.preview.show");
const inColor = say("fr", "job.color-sides.several", { sides: "2, 4" });

const findSide = ({ page }: Screen, side: number, sides: number) =>
  page.getByRole("img", { name: say("fr", "portal.preview.side", { side, sides }) });

const fetchPreviewStatus = ({ page }: Screen, job: string): Promise<number> =>
  page.evaluate(`fetch("/api/v1/kiosk/jobs/${job}/preview").then(({ status }) => status)`);

test(
  "the preview follows the options chosen at the terminal, and the history names the same sides",
  options,
  async (t) => {
    const { box } = await startHall(t);
    await printJob(box.ready.ipp, timetable, "amelie", "Emploi du temps");
    await waitForPricedJobs(box, 1);
    const screen = await openKioskScreen(t, box, { size: small });
    const { page } = screen;
    await screen.card();
    await screen.openOptions(/Emploi du temps/);
    for (const size of screenSizes) {
      await screen.resize(size);
      await screen.showsAgain("Emploi du temps", `preview-options-${size.width}`);
    }
    await screen.press(showSheets);
    await screen.waitForElement(findSide(screen, 1, 4));
    await screen.press(say("fr", "portal.preview.next"));
    await screen.waitForElement(findSide(screen, 2, 4));
    await page.getByText(inColor).waitFor();
    for (const size of screenSizes) {
      await screen.resize(size);
      await screen.shows("Emploi du temps", `preview-${size.width}`);
    }

    // The keypad's 2 changes between colour and black.
    const colored = await findSide(screen, 2, 4).getAttribute("src");
    await pressKeys(box, "2");
    await page.getByText(say("fr", "portal.in-black")).waitFor();
    assert.notEqual(await findSide(screen, 2, 4).getAttribute("src"), colored);
    await pressKeys(box, "2");
    await page.getByText(inColor).waitFor();
    await page.locator("[data-key=print]").click();
    const [row] = await waitForEndedJobs(box);
    assert.deepEqual(row?.colorSides, { ranges: "2, 4" });

    const portal = await openPortalAsAmelie(t, box, {});
    await portal.page.goto(new URL("/my/history", box.ready.http).href);
    for (const size of [sizes.phone, sizes.desk]) {
      await portal.page.setViewportSize(size);
      await portal.page.getByText(inColor).waitFor();
      await portal.picture(`color-sides-history-${size.width}`);
    }
    const desk = await openConsole(t, box, {}, `/admin/jobs?open=${row?.job}`);
    await desk.page.getByText(inColor).waitFor();
    await desk.picture("color-sides-desk");
  },
);

test(
  "a screen gets only the opened document's sides, as the rules force them, until the session ends",
  options,
  async (t) => {
    const { box } = await startHall(t);
    await box.client.call("PUT /api/v1/rules", {
      body: { rules: [{ id: "black", when: {}, action: { do: "black" } }] },
    });
    const annotation = "/Subtype /Highlight /Rect [20 20 120 80]";
    const notes = markupPdf({
      catalog: "",
      pages: { only: { annotation, content: "1 0 0 rg 20 20 50 50 re f" } },
    });
    await printJob(box.ready.ipp, notes, "amelie", "Cours");
    await printJob(box.ready.ipp, timetable, "amelie", "Emploi du temps");
    const jobs = await waitForPricedJobs(box, 2);
    const [opened = "", other = ""] = jobs.toSorted((a, b) => a.number - b.number).map(({ id }) => id);
    const markupNotice = say("fr", "job.reflow.markup");
    const portal = await openPortalAsAmelie(t, box, {});
    for (const size of [sizes.phone, sizes.desk]) {
      await portal.page.setViewportSize(size);
      await portal.page.getByText(markupNotice).scrollIntoViewIfNeeded();
      await portal.picture(`markup-portal-${size.width}`);
    }

    const screen = await openKioskScreen(t, box, { size: small });
    assert.equal(await fetchPreviewStatus(screen, opened), 404);
    await screen.card();
    await screen.openOptions(/Cours/);
    await screen.press(showSheets);
    await screen.waitForElement(findSide(screen, 1, 1));
    await screen.page.getByText(`· ${say("fr", "portal.in-black")}`).waitFor();
    await screen.page.getByText(markupNotice).waitFor();
    for (const size of screenSizes) {
      await screen.resize(size);
      await screen.showsAgain("Cours", `preview-warned-${size.width}`);
    }
    assert.deepEqual(
      [await fetchPreviewStatus(screen, opened), await fetchPreviewStatus(screen, other)],
      [200, 404],
    );

    await screen.page.locator("[data-key=leave]").click();
    await findSide(screen, 1, 1).waitFor({ state: "detached" });
    assert.equal(await fetchPreviewStatus(screen, opened), 404);
    await screen.card();
    await screen.openOptions(/Cours/);
    await screen.waitForElement(screen.page.getByRole("button", { name: showSheets }));
    assert.equal(await findSide(screen, 1, 1).count(), 0, "the next session asks again");
  },
);
