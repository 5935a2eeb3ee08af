// Sets the establishment's name and logo in the console, and finds them on every page and paper.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { hasPicturesFrom } from "#test/e2e/support/browser/in-page.mjs";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { startHall } from "../support/hall.ts";

const skip = needs("chromium-headless-shell", "pdftoppm");
const name = "Collège Jean-Moulin";
const svg = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 60 40" onload="console.error('ran')">
  <script>console.error("ran")</script><circle cx="20" cy="20" r="16" fill="#1d4ed8"/><path d="M30 36 44 4l14 32z" fill="#dc2626"/>
</svg>`;
const logo = ["establishment/logo", 1] as const;

test("the establishment's name and logo appear on sign-in, portal, terminal, password handouts, vouchers and reports", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { client } = box;
  const desk = await openConsole(t, box, {}, "/admin/establishment");
  const chooseLogo = (file: string, mimeType: string, buffer: Buffer) =>
    desk.page.locator("input[type=file]").setInputFiles({ name: file, mimeType, buffer });
  const save = async (): Promise<void> => {
    await desk.page
      .getByRole("group", { name: say("fr", "establishment.preview") })
      .locator("img[src^=data]")
      .waitFor();
    await desk.page.getByRole("button", { name: say("fr", "page.save") }).click();
    await desk.page.getByText(say("fr", "establishment.saved")).waitFor();
  };
  await desk.page.getByRole("button", { name: say("fr", "establishment.edit") }).click();
  await desk.page.getByLabel(say("fr", "establishment.name")).fill(name);
  await desk.page.getByLabel(say("fr", "establishment.subtitle")).fill("Lyon");
  await chooseLogo("logo.png", "image/png", Buffer.from("not a picture"));
  await desk.page.getByText(say("fr", "establishment.logo.unreadable")).waitFor();
  const photo = execFileSync("pdftoppm", ["-jpeg", "-r", "360", "-singlefile", "-"], {
    input: buildCalibrationPdf("Essay"),
    maxBuffer: 64e6,
  });
  await chooseLogo("photo.jpg", "image/jpeg", photo);
  await save();
  const before = await client.call("GET /api/v1/establishment", {});
  await chooseLogo("logo.svg", "image/svg+xml", Buffer.from(svg));
  await save();
  assert.notEqual((await client.call("GET /api/v1/establishment", {})).logo?.url, before.logo?.url);
  await desk.assertAccessible();
  await desk.picture("establishment-form");

  const fetchPdf = async (path: string): Promise<Buffer> =>
    (await desk.page.request.get(new URL(`/api/v1/${path}`, box.ready.http).href)).body();
  await client.call("POST /api/v1/users", { body: { login: "hugo", name: "Hugo" } });
  const slips = await client.call("POST /api/v1/slips", { body: { logins: ["hugo"] } });
  const { batch } = await client.call("POST /api/v1/vouchers", {
    body: { title: "Prix", amount: 20_000, count: 19 },
  });
  for (const [paper, pdf] of Object.entries({
    slips: Buffer.from(slips.pdf ?? "", "base64"),
    vouchers: await fetchPdf(`vouchers/${batch.id}/sheets`),
    report: await fetchPdf("reports/users/file?as=pdf"),
  })) {
    assert.ok(execFileSync("pdftotext", ["-", "-"], { input: pdf }).includes(name), paper);
    assert.match(execFileSync("pdfimages", ["-list", "-"], { input: pdf }).toString(), / 256 +rgb/, paper);
  }

  await desk.page.context().clearCookies();
  await desk.page.goto(new URL("/my", box.ready.http).href);
  await desk.page.getByRole("heading", { name }).waitFor();
  await desk.page.waitForFunction(hasPicturesFrom, logo);
  await desk.assertAccessible();
  await desk.picture("establishment-sign-in");

  const phone = await openPortalAsAmelie(t, box, { size: "phone" });
  await phone.page.getByRole("banner").getByText(name).waitFor();
  await phone.page.waitForFunction(hasPicturesFrom, logo);
  await phone.picture("establishment-portal");

  const kiosk = await openKioskScreen(t, box, { size: { width: 800, height: 480 } });
  await kiosk.page.getByText(name).waitFor();
  await kiosk.page.waitForFunction(hasPicturesFrom, logo);
  await kiosk.picture("establishment-kiosk");

  const png = join(box.data, "page.png");
  await writeFile(png, await desk.page.screenshot());
  const quoin = (...args: string[]) => runQuoinInProcess([...args, "--data", box.data, "--language", "en"]);
  assert.match(
    (await quoin("establishment", "Lycée Curie", "--logo", png)).stdout,
    /^Lycée Curie\nLyon\nLogo: \d+/,
  );
  assert.match(
    (await quoin("establishment", "--remove-logo", "--subtitle", "")).stdout,
    /^Lycée Curie\nNo logo/,
  );
  assert.match((await quoin("audit", "changes")).stdout, /Establishment.*Collège Jean-Moulin.*Lycée Curie/);
});
