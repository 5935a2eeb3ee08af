// Steps on the console's page of one record, such as a person or a budget.
import type { Page } from "playwright-core";
import { say } from "#words/index.ts";

/** Presses « Modifier » beside the fact with this label. */
export const editFact = (page: Page, label: string): Promise<void> =>
  page.getByRole("button", { name: say("fr", "page.edit.named", { name: label }), exact: true }).click();

/** Saves the fact that is being edited, and waits until it is text again. */
export async function saveFact(page: Page): Promise<void> {
  const save = page.getByRole("main").getByRole("button", { name: "Enregistrer", exact: true });
  await save.click();
  await save.waitFor({ state: "detached" });
}

export const openRecordTab = (page: Page, label: string): Promise<void> =>
  page
    .getByRole("main")
    .getByRole("link", { name: new RegExp(`^${label}`) })
    .last()
    .click();

/** Chooses an act in the record's menu of rare acts. */
export async function chooseRareAct(page: Page, label: string): Promise<void> {
  await page.getByRole("main").getByRole("button", { name: "Autres actions" }).first().click();
  await page.getByRole("menuitem", { name: label }).click();
}

export const countInputs = (page: Page): Promise<number> =>
  page.getByRole("main").locator("input, select, textarea").count();
