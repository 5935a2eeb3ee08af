// Tests the task that the console's home page shows after a script has harmed somebody.
import assert from "node:assert/strict";
import { test } from "node:test";
import { quietMs } from "#features/home/change-watcher.ts";
import { passDeviceTime } from "#test/fakes/device-time.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { startHall } from "../support/hall.ts";

test("a script raises a price, and an administrator reads who pays more and dismisses the task", {
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await passDeviceTime(quietMs + 1_000);
  const params = { price: "default" };
  await box.client.call("PUT /api/v1/prices/{price}", { params, body: { mono: 9_000 } });
  await passDeviceTime(quietMs + 1_000);

  const { page, picture, assertAccessible } = await openConsole(t, box);
  const task = page.getByRole("listitem").filter({ hasText: "Modifié par un script" });
  await task.getByRole("button", { name: "Voir les changements" }).click();
  assert.match((await task.getByRole("note").first().textContent()) ?? "", /Amélie.*→ 0,90/s);
  assert.equal(await task.count(), 1, "setting the box up is no such change");
  await picture("admin-home-change", true);
  await assertAccessible();
  await task.getByRole("button", { name: "Classer" }).click();
  await task.waitFor({ state: "detached" });
});
