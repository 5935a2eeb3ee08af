// Tests the settings of several boxes in a real browser, at a box that does not vote.

import assert from "node:assert/strict";
import { test } from "node:test";
import { formCluster, startBoxes, until } from "#test/e2e/support/boxes.ts";
import { openConsole, submitSignIn } from "#test/e2e/support/browser/console.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";

test("an observer's console settles a difference and changes another box's setting", {
  skip: needs("etcd", "window"),
  timeout: 480_000,
}, async (t) => {
  await using boxes = await startBoxes(["hosted", "hosted"], ["", "paper: { source: Filed }"]);
  await formCluster(boxes, 1);
  const read = async (name: string) =>
    (await boxes.at(0).client.call("GET /api/v1/settings", {})).settings.find((each) => each.name === name)
      ?.value;
  const { page, picture } = await openConsole(t, boxes.at(0));
  const address = `${boxes.at(1).ready.http}/admin/settings/advanced`;
  await page.context().clearCookies();
  await page.goto(address);
  await submitSignIn(page, "odile");
  await page.getByText(/Sur box2\s: Filed/).waitFor();
  await picture("settings-differences");
  await page.getByRole("button", { name: "Appliquer à tous" }).click();
  await untilEqualInCluster("the site to take the value", () => read("paper.source"), "Filed");

  await page.goto(`${address}?settings=log`);
  await page.getByLabel("Boîtier", { exact: true }).selectOption({ label: "box1" });
  const row = page.locator('[data-setting="log.level"]');
  await row.getByRole("link").click();
  await row.getByRole("combobox").selectOption("warn");
  await row.getByRole("button", { name: "Enregistrer" }).click();
  await row.getByText(/modifié par/).waitFor();
  await picture("settings-of-another-box");
  assert.equal(await until(() => read("log.level"), "the first box to answer"), "warn");
});
