// Tests large formats end to end: priced in the console, and printed on CUPS's sample printer with a roll.
import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { keyword } from "#ipp-protocol/build.ts";
import { noIppeveprinter, startIppeveprinter } from "#test/fakes/printers/ippeveprinter.ts";
import { pdfBytes } from "#test/fixtures/pdf-bytes.ts";
import { needs } from "#test/setup/tools.ts";
import { furnishBox, printJob, removeDirectory } from "../support/box-process.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { fetchUser, releaseWithCard, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";
import { startHostedBox } from "../support/hosted-box.ts";

const attributes = `ATTR text printer-make-and-model "Example Plotter"
ATTR mimeMediaType document-format-supported application/pdf
ATTR keyword media-supported iso_a4_210x297mm,roll_min_210x279mm,roll_max_914x18000mm
ATTR keyword media-default iso_a4_210x297mm
ATTR keyword overrides-supported pages,media-col
ATTR keyword media-col-supported media-size
ATTR collection media-size-supported { MEMBER integer x-dimension 21000 MEMBER integer y-dimension 29700 },{ MEMBER rangeOfInteger x-dimension 21000-91400 MEMBER rangeOfInteger y-dimension 27900-1800000 }
`;

/** One page of 85 × 200 cm. */
const banner = pdfBytes({
  objects: new Map([
    [1, "<< /Type /Catalog /Pages 2 0 R >>"],
    [2, "<< /Type /Pages /Kids [3 0 R] /Count 1 >>"],
    [3, "<< /Type /Page /Parent 2 0 R /MediaBox [0 0 2409.45 5669.29] >>"],
  ]),
});

/** A page of A4, then the banner. */
const mixed = pdfBytes({
  objects: new Map([
    [1, "<< /Type /Catalog /Pages 2 0 R >>"],
    [2, "<< /Type /Pages /Kids [3 0 R 4 0 R] /Count 2 >>"],
    [3, "<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] >>"],
    [4, "<< /Type /Page /Parent 2 0 R /MediaBox [0 0 2409.45 5669.29] >>"],
  ]),
});

test("a banner keeps its size and costs its area, whether or not the client names its paper", {
  skip: needs("chromium-headless-shell") || noIppeveprinter(),
  timeout,
}, async (t) => {
  const [box, printer] = await Promise.all([
    startHostedBox(),
    startIppeveprinter({ attributes, command: 'printf %s "$IPP_MEDIA_COL$IPP_OVERRIDES" > "$1.paper"' }),
  ]);
  t.after(async () => {
    await box.stop();
    await printer.close();
    await removeDirectory(box.data);
  });
  await furnishBox(box, printer.uri);
  const admin = await openConsole(t, box, { language: "en" }, "/admin/prices?open=default");
  const { page } = admin;
  await page.getByPlaceholder("Add a size").click();
  await page.getByRole("option", { name: "A0" }).click();
  await page.getByLabel("A0", { exact: true }).fill("16");
  await page.getByRole("combobox", { name: "Posters and plans" }).click();
  await page.getByRole("option", { name: "By the square metre" }).click();
  await page.getByLabel("1 m² in black").fill("0.20");
  await page.getByLabel("1 m² in colour").fill("3");
  await admin.picture("plotter-prices");
  await page.setViewportSize(sizes.phone);
  await page.getByLabel("1 m² in colour").scrollIntoViewIfNeeded();
  await admin.picture("plotter-prices-phone");
  await admin.assertAccessible();
  await page.getByRole("dialog").getByRole("button", { name: "Save" }).click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  assert.equal((await box.client.call("GET /api/v1/prices", {})).prices[0]?.sizes.a0, 16_000);

  const before = await fetchUser(box);
  await printJob(box.ready.ipp, banner, "amelie", "As it is");
  await printJob(box.ready.ipp, banner, "amelie", "Named", [keyword("media", "custom_banner_850x2000mm")]);
  await waitForPricedJobs(box, 2);
  await releaseWithCard(box);
  await waitForEndedJobs(box, 2);
  const files = (await readdir(printer.spool)).filter((name) => name.endsWith(".paper"));
  assert.deepEqual(
    await Promise.all(files.map((name) => readFile(join(printer.spool, name), "utf8"))),
    Array(2).fill("{media-size={x-dimension=85000 y-dimension=200000}}"),
  );
  assert.equal(before.balance - (await fetchUser(box)).balance, 2 * 3400);

  await printJob(box.ready.ipp, mixed, "amelie", "Mixed");
  await waitForPricedJobs(box, 1);
  const { jobs } = await box.client.call("GET /api/v1/jobs", {});
  const job = jobs.find(({ title }) => title === "Mixed")?.id ?? "";
  await box.client.call("POST /api/v1/jobs/{job}/release", {
    params: { job },
    body: { printer: "hall" },
    once: "mixed-sizes",
  });
  await waitForEndedJobs(box, 3);
  const last = (await readdir(printer.spool)).find(
    (name) => name.endsWith(".paper") && !files.includes(name),
  );
  assert.match(
    await readFile(join(printer.spool, last ?? ""), "utf8"),
    /pages=1-1 .*=29700.*pages=2-2 .*=200000/,
  );
});
