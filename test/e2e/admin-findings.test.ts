// Tests the open tasks on the home page: each links to its page, or shows the command that solves it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { needs } from "../setup/tools.ts";
import { browserTestMs as timeout } from "./browser.ts";
import { openConsole, openConsolePage } from "./console.ts";
import { startHall } from "./hall.ts";

const skip = needs("chromium-headless-shell");

test("a missing program is named with its package; what is not encrypted leads to its settings", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page, picture, assertAccessible: accessible } = await openConsole(t, box, {}, "/admin/queues");
  // Mock the warning that poppler is missing, because the test machine has poppler. Another test checks that
  // the box really reports it.
  const missing = {
    level: "advice",
    code: "no-poppler",
    command: "apt install poppler-utils",
    remedy: "",
    sentence: "Poppler manque",
  };
  await page.route("**/api/v1/findings", async (route) => {
    const answer = await route.fetch();
    const { findings } = (await answer.json()) as { findings: object[] };
    await route.fulfill({ response: answer, json: { findings: [missing, ...findings] } });
  });
  await openConsolePage(page, "Accueil");
  await page.getByText("Poppler manque").waitFor();
  const commands = page.getByLabel("Sur la machine, en administrateur");
  const typed = await commands.evaluateAll((fields) =>
    fields.map((field) => (field as unknown as { value: string }).value),
  );
  assert.ok(typed.includes("apt install poppler-utils"), typed.join());
  await picture("admin-home-findings", true);
  await accessible();
  await page.unrouteAll();
  await page.getByRole("link", { name: "Activer le chiffrement" }).click();
  await page.getByRole("heading", { name: "Réglages" }).waitFor();
  await page.locator('[data-setting="listen.https"]').waitFor();
  await picture("admin-settings-listen");
});
