// Tests that the support bundle and the log contain no personal data, by searching them for a known card,
// PIN, password, token and title.
import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob, waitForPricedJob } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { addAdministrator, openConsole, password } from "../support/browser/console.ts";
import {
  releaseWithCard,
  restartBoxProcess,
  startHall,
  startHallInOwnProcess,
  waitForEndedJobs,
} from "../support/hall.ts";

const skip = needs("chromium-headless-shell");

test("the log can be filtered and followed live", { skip, timeout }, async (t) => {
  const { box } = await startHall(t);
  const { page, picture, assertAccessible: accessible } = await openConsole(t, box, {}, "/admin/log");
  const lines = page.getByRole("list", { name: "Lignes" });
  await lines.getByText("ready", { exact: true }).waitFor();
  await picture("admin-log");
  await accessible();
  await page.getByLabel("Mots").fill("settings revision");
  await page.getByText("Aucun résultat.").waitFor();
  // A new log line must appear without a reload.
  await box.client.call("PATCH /api/v1/settings", { body: { values: { "box.name": "lycee" } } });
  await lines.getByText("settings changed").waitFor();
});

test("the support bundle and the log contain no secret or title, and the log survives a restart", async (t) => {
  const { box } = await startHallInOwnProcess(t);
  await addAdministrator(box);
  await printJob(box.ready.ipp, buildCalibrationPdf("x"), "amelie", "Lettre de licenciement");
  await waitForPricedJob(box);
  await releaseWithCard(box);
  await waitForEndedJobs(box);
  const params = { login: "amelie" };
  await box.client.call("PUT /api/v1/users/{login}/pin", { params, body: { pin: "86420975" } });
  await box.client.call("PUT /api/v1/users/{login}/code", { params, body: { code: "48291375" } });
  const snmp = { user: "quoin", password: "zebra and quagga", encryption: "quagga and zebra" };
  const login = { user: "okapi", password: "quagga or zebra" };
  const at = { params: { printer: "hall" } };
  const { uri } = await box.client.call("GET /api/v1/printers/{printer}", at);
  const { printer } = await box.client.call("PUT /api/v1/printers/{printer}", {
    ...at,
    body: { uri, snmp, login },
  });
  assert.equal(printer.snmp?.encrypts, true);
  const token = (await readFile(join(box.data, "secrets", "api-token"), "utf8")).trim();
  const bundle = async (url: string): Promise<string> => {
    const answer = await fetch(new URL("/api/v1/diagnostics", url), {
      headers: { authorization: `Bearer ${token}` },
    });
    assert.match(
      answer.headers.get("content-disposition") ?? "",
      /^attachment; filename="quoin-.*\.tar\.gz"$/,
    );
    return gunzipSync(Buffer.from(await answer.arrayBuffer())).toString("latin1");
  };
  const texts = [await bundle(box.ready.http)];
  for (const name of await readdir(join(box.data, "log")))
    texts.push(await readFile(join(box.data, "log", name), "latin1"));
  for (const part of [
    "status.json",
    "findings.json",
    "settings.json",
    "printers.json",
    "machine.json",
    "log.ndjson",
    "ustar",
  ])
    assert.ok(texts[0]?.includes(part), part);
  for (const secret of ["C0FFEE", "86420975", "48291375", password, token, "licenciement", "quagga", "okapi"])
    for (const text of texts)
      assert.equal(text.toLowerCase().includes(secret.toLowerCase()), false, `${secret} is in it`);
  await box.stop();
  const next = await restartBoxProcess(t, box.data);
  const { lines, from } = await next.client.call("GET /api/v1/log", {
    query: { level: "info", text: "ready" },
  });
  assert.equal(lines.filter(({ event }) => event === "ready").length, 2, "of both lives, newest first");
  assert.ok((from ?? 0) <= (lines.at(-1)?.at ?? 0));
});
