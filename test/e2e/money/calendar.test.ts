// Sets a place's calendar and opening hours on the command line and in the console.
import assert from "node:assert/strict";
import { test } from "node:test";
import { needs } from "#test/setup/tools.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { startHall } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");

test("the console shows the calendar and the hours, and changes closures, terms and who prints", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await box.quoin(
    "establishment",
    "--year-starts",
    "01-01",
    "--holidays",
    "france",
    "--closures",
    "08-03..08-21",
  );
  await box.quoin("establishment", "--hours", "2-4 10:00-18:00,5 10:00-12:00,5 14:00-18:30");
  await assert.rejects(box.quoin("establishment", "--when-closed", "staf"));
  const { page, picture, assertAccessible } = await openConsole(t, box, {}, "/admin/establishment");
  const press = (name: string | RegExp) => page.getByRole("button", { name }).last().click();
  const save = async (result: string, form: string): Promise<void> => {
    await picture(`calendar-${form}`);
    await press("Enregistrer");
    await page.getByText(result).waitFor();
    await page.getByRole("dialog").waitFor({ state: "hidden" });
  };
  await page.getByText("Du 1er janvier au 31 décembre").waitFor();
  await press("Ajouter une fermeture");
  await page.getByLabel("Premier jour").last().fill("2030-12-24");
  await page.getByLabel("Dernier jour").last().fill("2031-01-02");
  await page.getByLabel("Chaque année").last().check();
  await save("Du 3 août au 21 août · Du 24 décembre au 2 janvier", "closures");
  await press(/Modifier.*Horaires/);
  await page.getByRole("switch", { name: /^Refuser/ }).check();
  await save("personne ne peut imprimer", "hours");
  await press(/Modifier.*Trimestres/);
  const yearStart = page.getByLabel("Jour", { exact: true }).first();
  await yearStart.selectOption("15");
  await page.getByText(/La prochaine année dure \d+ jours/).waitFor();
  await yearStart.selectOption("01");
  await press(/^Retirer$/);
  await save("Semestres", "terms");
  await picture("calendar-cards");
  await assertAccessible();
  const { terms, hours } = await box.client.call("GET /api/v1/establishment", {});
  assert.deepEqual([terms, hours.length], [["01-01", "04-01"], 3]);
});
