// Tests price changes that are scheduled for a later day in the price form. Two changes for the same day are
// both kept. A change for another day replaces the scheduled one, and the form warns about that.
import assert from "node:assert/strict";
import { test } from "node:test";
import { needs } from "../setup/tools.ts";
import { browserTestMs as timeout } from "./browser.ts";
import { openConsole } from "./console.ts";
import { startHall } from "./hall.ts";

const skip = needs("window");

test("price changes scheduled for the same day are merged, and scheduling another day warns that it replaces them", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page, picture } = await openConsole(t, box, {}, "/admin/prices");
  const year = new Date().getFullYear() + 1;
  const coming = async () => {
    const { prices } = await box.client.call("GET /api/v1/prices", {});
    const [{ next } = {}] = prices;
    return next && [next.day, next.mono, next.color];
  };
  const later = async (label: string, price: string, day: string): Promise<void> => {
    await page.getByRole("link", { name: "Tarif général", exact: true }).click();
    await page.getByLabel(label).fill(price);
    await page.getByLabel("À partir du", { exact: true }).fill(day);
  };
  const save = async (): Promise<void> => {
    await page.getByRole("dialog").getByRole("button", { name: "Enregistrer" }).click();
    await page.getByRole("dialog").waitFor({ state: "detached" });
  };
  await later("La page en noir, A4", "0,06", `${year}-01-01`);
  await save();
  await later("La page en couleur, A4", "0,25", `${year}-01-01`);
  await save();
  assert.deepEqual(await coming(), [`${year}-01-01`, 600, 2_500]);
  await later("La page en noir, A4", "0,07", `${year}-09-01`);
  await page
    .getByText(`Ce changement remplacera celui prévu le 1er janvier ${year}`)
    .scrollIntoViewIfNeeded();
  await picture("admin-price-instead");
  await save();
  assert.deepEqual(await coming(), [`${year}-09-01`, 700, 2_500]);
});
