// Tests the console's panel with the scripts for Intune and Group Policy, and what these scripts ask of a box.
import assert from "node:assert/strict";
import { test } from "node:test";
import { needs } from "#test/setup/tools.ts";
import { readDownloadText, sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { startHall, startHallInOwnProcess } from "../support/hall.ts";

test("the console offers three scripts for Windows, and says that a box without a name needs one", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page, picture, assertAccessible } = await openConsole(t, box, { size: "desk" }, "/admin/queues");
  await page.getByRole("button", { name: "Postes Windows" }).click();
  const warning = page.getByRole("note").filter({ hasText: "Donnez-lui d'abord un nom" });
  assert.match((await warning.getByRole("link").getAttribute("href")) ?? "", /names/);
  const headings = {
    "de détection": /detection/,
    "d'installation": /adds a printer/,
    "de retrait": /removes/,
  };
  for (const [label, heading] of Object.entries(headings)) {
    const href = await page.getByRole("link", { name: `Script ${label}` }).getAttribute("href");
    const script = await (await fetch(`${box.ready.http}${href}`)).text();
    assert.match(script.split("\n", 1).join(), heading);
  }
  await page.getByText("Activez d'abord la connexion sécurisée").waitFor();
  await picture("console-windows-scripts");
  await assertAccessible();
  await page.setViewportSize(sizes.phone);
  await picture("console-windows-scripts-phone");
});

test("the box answers the scripts' request with its make and the queue's title", async (t) => {
  const { box } = await startHall(t);
  await box.quoin("queue", "add", "art", "--pull", "hall", "--title", "Salle d’arts");
  const script = await (await fetch(`${box.ready.http}/add/art/detect.ps1`)).text();
  const [, address = ""] = /\$address = '(.+)'/.exec(script) ?? [];
  const [, request = ""] = /\$request = .+\('(.+)'\)/.exec(script) ?? [];
  const headers = { "content-type": "application/ipp" };
  const response = await fetch(address, { method: "POST", headers, body: Buffer.from(request, "base64") });
  const answer = await response.text();
  assert.ok(answer.includes("printer-info\x00\x0eSalle d’arts"), answer);
  assert.ok(answer.includes("printer-firmware-name\x00\x05Quoin"), answer);
});

test("the console's policies for browsers name the app that the small window's manifest declares", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHallInOwnProcess(t, { box: { args: ["--https", "127.0.0.1:0"] } });
  const { page, picture } = await openConsole(t, box, { size: "desk" }, "/admin/queues");
  await page.getByRole("button", { name: "Postes Windows" }).click();
  const button = page.getByRole("button", { name: "window.json" });
  const [download] = await Promise.all([page.waitForEvent("download"), button.click()]);
  const policies = JSON.parse(await readDownloadText(download));
  const read = async (path: string) => (await fetch(new URL(path, box.ready.http))).text();
  const [, link = ""] = /rel="manifest" href="(.+?)"/.exec(await read("/my/window")) ?? [];
  const manifest = JSON.parse(await read(link));
  const { origin } = new URL(box.ready.https ?? "");
  assert.equal(policies.WebAppInstallForceList[0].url, origin + manifest.start_url);
  assert.equal(policies.WebAppSettings[0].manifest_id, origin + manifest.id);
  assert.deepEqual(policies.NotificationsAllowedForUrls, [origin]);
  await picture("console-window-policies");
  await page.setViewportSize(sizes.phone);
  await button.scrollIntoViewIfNeeded();
  await picture("console-window-policies-phone");
});

test("the policies for browsers name the box, and not the administrator's localhost", async (t) => {
  const { box } = await startHallInOwnProcess(t, { box: { args: ["--https", "127.0.0.1:0"] } });
  const { token } = await box.quoin("api-key", "add", "scripts", "--scopes", "technician");
  const address = new URL("/api/v1/queues/school/windows-scripts", box.ready.http);
  address.hostname = "localhost";
  const answer = await fetch(address, { headers: { authorization: `Bearer ${token}` } });
  assert.equal(JSON.parse(await answer.text()).smallWindow.origin, new URL(box.ready.https ?? "").origin);
});
