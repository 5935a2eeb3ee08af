// Tests that a person sees the sides of a document as they will come out, before paying.
import assert from "node:assert/strict";
import { test } from "node:test";
import { flatTree, pdfBytes } from "#test/fixtures/pdf-bytes.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { printJob } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { startHall, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");

for (const size of ["phone", "desk"] as const)
  test(`on a ${size}, the preview turns through the sides, follows the layout and names those in colour`, {
    skip,
    timeout,
  }, async (t) => {
    const { box } = await startHall(t);
    const inks = ["0 g", "0.5 g", "0.86 0.9 0.95 rg", "0.8 g"];
    const pdf = pdfBytes({ objects: flatTree(inks.map((ink) => `${ink} 0 300 400 400 re f`)) });
    await printJob(box.ready.ipp, pdf, "amelie", "Emploi du temps");
    await waitForPricedJobs(box, 1);
    const { page, picture, assertAccessible } = await openPortalAsAmelie(t, box, { size });
    const button = (name: string) => page.getByRole("button", { name });
    const side = (side: number, sides: number) =>
      page.getByRole("img", { name: say("fr", "portal.preview.side", { side, sides }) });
    await button(say("fr", "portal.change")).click();
    await button(say("fr", "portal.preview.show")).click();
    await side(1, 4).waitFor();
    await page.getByText(say("fr", "job.color-sides.single", { sides: "3" })).waitFor();
    await button(say("fr", "portal.preview.next")).click();
    await side(2, 4).waitFor();
    await page.getByRole("combobox", { name: say("fr", "ticket.layout") }).click();
    await page.getByRole("option", { name: "2", exact: true }).click();
    await side(2, 2).waitFor();
    await page.getByText(say("fr", "job.color-sides.single", { sides: "2" })).waitFor();
    const { width = 0, height = 0 } = (await side(2, 2).boundingBox()) ?? {};
    assert.ok(width > height, "two pages lie side by side");
    assert.equal(await button(say("fr", "portal.preview.next")).isDisabled(), true);
    await assertAccessible();
    await button(say("fr", "portal.preview.previous")).scrollIntoViewIfNeeded();
    await picture(`side-preview-${size}`);
  });
