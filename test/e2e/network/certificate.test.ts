// Tests the certificate page of a real box while it keeps serving: importing a certificate, ordering one from
// a real ACME server, and reverting.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { promisify } from "node:util";
import type { Page } from "playwright-core";
import { createSchoolCa } from "#test/daemon/features/network/certificates/openssl.ts";
import { startPebble } from "#test/fakes/pebble.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { removeDirectory, startBoxProcess } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";

const run = promisify(execFile);
const host = "print.school.example";

async function startBoxWithNames(t: TestContext, names: string) {
  const it = await startBoxProcess({
    args: ["--https", "127.0.0.1:0"],
    config: `names: [${names}]\nlisten:\n  announce: false\n`,
  });
  t.after(async () => {
    await it.kill();
    await removeDirectory(it.data);
  });
  const port = new URL(it.ready.https ?? "").port;
  /**
   * Builds curl arguments that trust only this CA, to check who signed the box's certificate for this name.
   */
  const curl = (ca: string, name = host, ...more: string[]) =>
    run("curl", [
      "-sSi",
      "--max-time",
      "10",
      "--cacert",
      ca,
      "--resolve",
      `${name}:${port}:127.0.0.1`,
      ...more,
      `https://${name}:${port}/healthz`,
    ]);
  return { it, curl };
}

/** Sends the request with which CUPS begins a job. */
async function printLikeCups(ipps: string): Promise<void> {
  const { port } = new URL(ipps);
  const request = run("curl", [
    ...["-sk", "--resolve", `${host}:${port}:127.0.0.1`, "-A", "CUPS/2.4.2"],
    ...["-H", "Content-Type: application/ipp", "--data-binary", "@-", `https://${host}:${port}/ipp/print`],
  ]);
  const emptyValidateJob = Buffer.from("02000004000000010103", "hex");
  request.child.stdin?.end(emptyValidateJob);
  await request;
}

const uploadCertificate = async (page: Page, directory: string, files: readonly string[]): Promise<void> => {
  await page.locator("input[type=file]").setInputFiles(files.map((name) => join(directory, name)));
  await page.getByRole("button", { name: "Vérifier et utiliser" }).click();
};

test("the console validates an uploaded certificate, applies it at once and can revert it", {
  skip: needs("chromium-headless-shell", "openssl", "curl"),
  timeout,
}, async (t) => {
  const { it, curl } = await startBoxWithNames(t, host);
  const from = await createSchoolCa(t);
  await from.leaf(host, { names: [host] });
  await from.leaf("other", { names: [host] });
  await from.openssl(
    "pkcs8",
    "-topk8",
    "-in",
    `${host}.key`,
    "-out",
    "locked.key",
    "-passout",
    "pass:sesame",
  );
  const { page, picture, assertAccessible: accessible } = await openConsole(t, it, {}, "/admin/certificate");
  await page.getByText("Signé par ce boîtier").waitFor();
  await picture("certificate-own");
  await accessible();
  await page.locator("label", { hasText: "Votre certificat" }).click();
  await uploadCertificate(page, from.directory, [`${host}.pem`, "other.key"]);
  await page.getByText(/la clé privée n'est pas celle de/).waitFor();
  await picture("certificate-wrong");
  await accessible();
  await uploadCertificate(page, from.directory, ["locked.key", "middle.pem", `${host}.pem`]);
  await page.getByText("tapez-la aussi").waitFor();
  await printLikeCups(it.ready.ipps ?? "");
  await page.getByLabel("Phrase secrète de la clé").fill("sesame");
  await page.getByRole("button", { name: "Vérifier et utiliser" }).click();
  await page.getByRole("alert").getByText("127.0.0.1").waitFor();
  assert.equal((await it.client.call("GET /api/v1/certificate", {})).source, "own");
  await picture("certificate-cups", true);
  await page.getByRole("button", { name: "Changer quand même" }).click();
  await page.getByText("n'ont pas imprimé depuis le changement").waitFor();
  await page.getByText("Ce certificat est maintenant utilisé.").waitFor();
  await page.getByText("encore 59 jours").waitFor();
  await picture("certificate-brought");
  await accessible();
  const root = join(from.directory, "root.pem");
  const strict = /strict-transport-security/i;
  assert.doesNotMatch((await curl(root)).stdout, strict, "at a port of its own");
  assert.match((await curl(root, host, "-H", `Host: ${host}`)).stdout, strict);
  await page.locator("label", { hasText: "Certificat du boîtier" }).click();
  await page.getByRole("button", { name: "Revenir au certificat du boîtier" }).click();
  await page.getByText("et sa clé seront supprimés").waitFor();
  await picture("certificate-back");
  await page.getByRole("button", { name: "Supprimer et revenir" }).click();
  await page.getByText("Signé par ce boîtier").waitFor();
  await assert.rejects(curl(root), /60/);
});

test("the console explains a failed certificate order and then completes it, on a phone in dark mode", {
  skip: needs("chromium-headless-shell", "openssl", "pebble", "curl"),
  timeout,
}, async (t) => {
  const { it, curl } = await startBoxWithNames(t, host);
  const pebble = await startPebble(t, { httpPort: Number(new URL(it.ready.http).port) });
  const {
    page,
    picture,
    assertAccessible: accessible,
  } = await openConsole(t, it, { language: "en", scheme: "dark", size: "phone" }, "/admin/certificate");
  await page.locator("label", { hasText: "ACME server" }).click();
  await picture("certificate-order");
  await accessible();
  await page.getByLabel("Directory address").fill(pebble.directory);
  assert.equal(await page.getByLabel("Names, separated by commas").inputValue(), host);
  await page.getByLabel("E-mail").fill("print@school.example");
  await page.getByLabel("Key ID").fill(pebble.keyId);
  await page.getByLabel("HMAC key").fill(pebble.hmac);
  await page.getByLabel("I accept the terms").check();
  await page.getByRole("button", { name: "Order", exact: true }).click();
  await page.getByText("is signed by an unknown authority").waitFor();
  await picture("certificate-order-failed");
  await accessible();
  const { findings } = await it.client.call("GET /api/v1/findings", {});
  assert.ok(findings.some(({ code }) => code === "certificate-order"));
  await page.getByLabel("Authority of the server").fill(pebble.root);
  await printLikeCups(it.ready.ipps ?? "");
  await page.getByRole("button", { name: "Order", exact: true }).click();
  await page.getByText("These computers may stop printing").waitFor();
  await picture("certificate-order-cups", true);
  await page.getByRole("button", { name: "Change anyway" }).click();
  await page.getByText("Ordered and renewed by the box").waitFor({ timeout: 60_000 });
  await page.getByText("Next renewal").waitFor();
  await picture("certificate-ordered");
  await accessible();
  const readCertificate = () => it.client.call("GET /api/v1/certificate", {});
  await untilEqual("the order", async () => (await readCertificate()).source, "acme");
  assert.deepEqual((await readCertificate()).inForce?.names, [host]);
  await assert.rejects(curl(join(it.data, "secrets/tls/authority.pem")), /60/);
  assert.doesNotMatch(it.log(), new RegExp(pebble.hmac));
});
