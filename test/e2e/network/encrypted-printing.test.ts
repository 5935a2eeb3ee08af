// Tests a box with the listeners of the image and the Debian package: HTTPS and one IPP port.
import assert from "node:assert/strict";
import { test } from "node:test";
import { textsOf } from "#ipp-protocol/build.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { sendIpp } from "#test/daemon/ipp/ipp-client.ts";
import { needs } from "#test/setup/tools.ts";
import { hallConfig, type TestBox } from "../support/box-process.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { startHall, waitForPricedJobs } from "../support/hall.ts";

const shipped = { box: { config: `${hallConfig}listen: { https: "127.0.0.1:0" }\n` } };
const portOf = ({ ready }: TestBox): number => Number(new URL(ready.ipp).port);
const print = (box: TestBox, user: string, secure: boolean) =>
  sendIpp(portOf(box), {
    code: operations.printJob,
    printer: "/ipp/print/school",
    user,
    secure,
    document: buildCalibrationPdf(user),
  });
const listPlainLogins = async (box: TestBox) =>
  (await box.client.call("GET /api/v1/plain-printing", {})).senders.map(({ user }) => user?.login);

test("the Chromebook policy uses IPP over TLS, and its jobs are matched to users by mail address", async (t) => {
  const { box } = await startHall(t, shipped);
  const policy = (await (await fetch(`${box.ready.http}/add/school/chromeos.json`)).json()) as Record<
    string,
    string[]
  >;
  const uri = `ipps://127.0.0.1:${portOf(box)}/ipp/print/school`;
  assert.deepEqual(
    [policy["PrintingSendUsernameAndFilenameEnabled"], JSON.parse(policy["Printers"]?.[0] ?? "").uri],
    [true, uri],
  );
  const personal = await box.client.call("POST /api/v1/users/{login}/queue-tokens", {
    params: { login: "amelie" },
    body: { queue: "school" },
  });
  assert.equal(personal.uri, `${uri}/${personal.token}`);
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "amelie" },
    body: { email: "a.martin@school.example" },
  });
  await print(box, "A.Martin@school.example", true);
  assert.equal((await waitForPricedJobs(box, 1))[0]?.login, "amelie");
  assert.deepEqual(await listPlainLogins(box), []);
});

test("a client with TLS is told no address without", async (t) => {
  const { box } = await startHall(t, shipped);
  const { message } = await sendIpp(portOf(box), {
    code: operations.getPrinterAttributes,
    printer: "/ipp/print",
    secure: true,
  });
  assert.deepEqual(textsOf(message.groups[1], "uri-security-supported"), ["tls"]);
});

test("the console lists who prints without TLS, allows one device, and warns before a host name change", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t, shipped);
  await print(box, "amelie", false);
  await print(box, "chronos", false);
  const { page, picture, assertAccessible } = await openConsole(t, box, { language: "en" }, "/admin/queues");
  const pictures = async (name: string): Promise<void> => {
    await picture(name, true);
    await page.setViewportSize(sizes.phone);
    await picture(`${name}-phone`, true);
    await page.setViewportSize(sizes.desk);
  };
  await page
    .locator("#plain")
    .getByRole("row", { name: /Am.lie.*127\.0\.0\.1/ })
    .waitFor();
  await page.goto(`${box.ready.http}/admin/queues?device=192.0.2.9#plain`);
  await page.getByRole("button", { name: "Allow 192.0.2.9" }).click();
  const removal = page.getByRole("button", { name: "Remove 192.0.2.9" });
  await removal.waitFor();
  await pictures("plain-printing");
  await assertAccessible();
  await removal.click();
  await removal.waitFor({ state: "detached" });
  assert.deepEqual((await box.client.call("GET /api/v1/plain-printing", {})).allowed, []);

  const names = async () => (await box.client.call("GET /api/v1/certificate", {})).names;
  await page.goto(`${box.ready.http}/admin/settings?q=names`);
  await page.locator('[data-setting="names"] textarea').first().fill("print.school.example");
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await page.getByText(/cover print\.school\.example yet/).waitFor();
  await picture("name-outside");
  assert.deepEqual(await names(), []);
  await page.getByRole("button", { name: "Save anyway" }).click();
  await page.getByRole("button", { name: "Save anyway" }).waitFor({ state: "detached" });
  assert.deepEqual(await names(), ["print.school.example"]);
  await page.goto(`${box.ready.http}/admin/certificate`);
  await page.getByText("Needs the latest certificate").waitFor();
  await pictures("certificate-constraints");
  assert.match(JSON.stringify(await box.client.call("GET /api/v1/findings", {})), /certificate-added/);
});
