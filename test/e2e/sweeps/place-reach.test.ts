// Sets the public address and the networks in the console, and finds the address on the poster and on paper.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { untilEqual } from "#test/runner/deadline.ts";
import { screenshotFolder } from "#test/setup/pictures.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { startHall } from "../support/hall.ts";
import { readQrCode, readText } from "../support/slip-reader.ts";

const skip = needs("chromium-headless-shell", "pdftotext");

test("an administrator names the networks and the public address, which every paper then carries", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { client } = box;
  await box.quoin(
    "network",
    "set",
    "Wi-Fi public",
    "--ranges",
    "172.16.0.0/22",
    "--allows",
    "portal",
    "--shared",
  );
  const desk = await openConsole(t, box, {}, "/admin/establishment");
  const { page } = desk;
  const drawer = page.getByRole("dialog");
  const press = (within: typeof drawer, name: string) => within.getByRole("button", { name }).click();
  const save = async (): Promise<void> => {
    await press(drawer, say("fr", "page.save"));
    await drawer.waitFor({ state: "hidden" });
  };
  await press(page.locator("#networks"), say("fr", "networks.add"));
  await drawer.getByLabel("Nom").fill("Bureaux");
  await drawer.getByLabel("Adresses", { exact: true }).fill("127.0.0.0/24\n2001:db8::/48");
  await drawer.getByLabel(say("fr", "networks.allows")).selectOption("console");
  await save();
  await page.getByText(say("fr", "networks.here")).waitFor();

  const card = page.locator("#public-address");
  await press(card, say("fr", "page.edit"));
  await drawer.getByRole("textbox").fill("imprimer.example");
  await save();
  await card.getByText("imprimer.example").waitFor();
  await press(page.getByRole("group", { name: "Internet" }), say("fr", "networks.allows.console"));
  await page.getByRole("menuitem", { name: say("fr", "networks.allows.portal") }).click();
  await untilEqual("the choice", async () => (await box.quoin("network", "list"))["elsewhere"], "portal");
  await press(card, say("fr", "page.edit"));
  await drawer.getByRole("switch").check();
  await drawer.getByLabel(say("fr", "public-address.port")).fill("631");
  await desk.picture("outside-printing", true);
  await save();
  await card.getByText(say("fr", "public-address.outside.on", { port: "631" })).waitFor();
  await desk.assertAccessible();

  await press(card, say("fr", "public-address.poster"));
  await drawer.getByText("imprimer.example").waitFor();
  await page.emulateMedia({ media: "print" });
  await client.call("POST /api/v1/users", { body: { login: "hugo", name: "Hugo" } });
  const slips = await client.call("POST /api/v1/slips", { body: { logins: ["hugo"] } });
  const { batch } = await client.call("POST /api/v1/vouchers", {
    body: { title: "Prix", amount: 20_000, count: 1 },
  });
  const vouchers = await page.request.get(`${box.ready.http}/api/v1/vouchers/${batch.id}/sheets`);
  const poster = await page.pdf({ format: "A4", path: join(screenshotFolder, "poster.pdf") });
  assert.equal(readQrCode(join(screenshotFolder, "poster.pdf"), "whole"), "https://imprimer.example/me");
  assert.equal(readText(join(screenshotFolder, "poster.pdf")).split("\f").length - 1, 1, "one sheet");
  for (const input of [poster, Buffer.from(slips.pdf ?? "", "base64"), await vouchers.body()])
    assert.match(execFileSync("pdftotext", ["-", "-"], { input }).toString(), /imprimer\.example(?!:)/);
});
