// Tests the default print options in a queue's form.
import assert from "node:assert/strict";
import { test } from "node:test";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { startHall } from "../support/hall.ts";

test("a queue's form saves both its default colour and its default sides", {
  skip: needs("window"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page } = await openConsole(t, box, {}, "/admin/queues?open=school");
  await page.getByRole("button", { name: say("fr", "admin.queue.defaults") }).click();
  for (const [field, choice] of [
    ["portal.color", "portal.in-black"],
    ["portal.sides", "portal.two-sided"],
  ] as const) {
    await page.getByRole("combobox", { name: say("fr", field) }).click();
    await page.getByRole("option", { name: say("fr", choice), exact: true }).click();
  }
  await page.getByRole("button", { name: say("fr", "page.save") }).click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  const { queues } = await box.client.call("GET /api/v1/queues", {});
  assert.partialDeepStrictEqual(queues[0]?.defaults, { color: "monochrome", sides: "two-sided-long-edge" });
});
