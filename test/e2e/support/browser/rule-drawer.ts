// Helpers that write a print rule in the console's drawer.
import type { Locator, Page } from "playwright-core";

const press = (drawer: Locator, name: string | RegExp) =>
  drawer.getByRole("button", { name, exact: true }).click();

/** Opens the drawer of the rules' page at a rule without conditions. */
export async function beginRule(page: Page): Promise<Locator> {
  await page.getByRole("button", { name: "Ajouter une règle" }).click();
  const drawer = page.getByRole("dialog");
  await press(drawer, "Écrire ma propre règle");
  return drawer;
}

/** Adds a condition, whose editor is then open. */
export async function addCondition(drawer: Locator, name: string): Promise<void> {
  await press(drawer, "Ajouter une condition");
  await press(drawer, name);
}

/** Replaces the action that a new rule begins with. */
export async function chooseAction(drawer: Locator, name: string): Promise<void> {
  await press(drawer, "imprimer recto verso");
  await press(drawer, name);
}

export async function addRule(drawer: Locator): Promise<void> {
  await press(drawer, "Ajouter la règle");
  await drawer.waitFor({ state: "detached" });
}
