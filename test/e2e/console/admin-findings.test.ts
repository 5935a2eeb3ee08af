// Tests the open tasks on the home page: each links to its page, or shows the command that solves it.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { InboxView } from "#features/home/service.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { startHall } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");

test("the home page names a missing program's package, and turns on encryption with one button", {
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
  const { box: here } = await box.client.call("GET /api/v1/about", {});
  const certificates = [
    { code: "certificate-ends", sentence: "Expire ici", boxes: [here] },
    { code: "certificate-ended", sentence: "Expiré ailleurs", boxes: ["attic"] },
  ].map((each) => ({ kind: "finding", finding: { level: "needs", remedy: "", ...each } }));
  await page.route("**/api/v1/inbox?*", async (route) => {
    const answer = await route.fetch();
    const inbox = (await answer.json()) as InboxView;
    const unencrypted = inbox.tasks.filter(
      (task) => task.kind === "finding" && task.finding.code === "no-tls",
    );
    const tasks = [{ kind: "finding", finding: missing }, ...certificates, ...unencrypted];
    await route.fulfill({ response: answer, json: { ...inbox, tasks, total: tasks.length } });
  });
  await page.goto(new URL("/admin", box.ready.http).href);
  // Advice comes after the steps of the setup.
  await page.getByRole("button", { name: /^Voir l.*autre/ }).click();
  await page.getByRole("listitem").filter({ hasText: "Poppler manque" }).getByRole("button").click();
  const commands = page.getByLabel("Sur la machine, en administrateur");
  const typed = await commands.evaluateAll((fields) =>
    fields.map((field) => (field as unknown as { value: string }).value),
  );
  assert.ok(typed.includes("apt install poppler-utils"), typed.join());
  // This box's certificate page cannot fix another box.
  await page.getByRole("listitem").filter({ hasText: "Expire ici" }).getByRole("link").waitFor();
  await page.getByRole("listitem").filter({ hasText: "Expiré ailleurs" }).getByRole("button").click();
  await page.getByText("Ouvrez la console de ce boîtier-là.").waitFor();
  await picture("admin-home-findings", true);
  await accessible();
  await page.getByRole("link", { name: "Sécuriser la connexion" }).click();
  await page.unrouteAll({ behavior: "ignoreErrors" });
  await page.getByRole("button", { name: "Sécuriser la connexion" }).click();
  await page.getByRole("button", { name: say("fr", "settings.restart.now") }).waitFor();
  await picture("admin-encrypt-pages");
  const { settings } = await box.client.call("GET /api/v1/settings", {});
  assert.equal(settings.find(({ name }) => name === "listen.https")?.value, "127.0.0.1:8443");
});
