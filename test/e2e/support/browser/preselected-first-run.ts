// Takes a new box through its first run in English, typing what must be typed and keeping every preselected answer.
import type { Page } from "playwright-core";
import type { PlaceKind } from "#domain/boxes/place-kind.ts";
import { say } from "#words/index.ts";

export interface FirstRun {
  readonly kind: PlaceKind;
  /** The code on the box's screen. */
  readonly code: string;
  /** The password of the first administrator, `nadia`. */
  readonly password: string;
  /** What the administrator types as the printer's address. */
  readonly printer: string;
  /** A CSV file of people, for the kinds of place that ask for one. */
  readonly people: string;
}

const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole("button", { name, exact: true }).click();

const typedSteps: Readonly<Record<string, (page: Page, run: FirstRun) => Promise<void>>> = {
  async place(page, { kind }) {
    await page.getByRole("radio", { name: new RegExp(`^${say("en", `place.kind.${kind}`)}`) }).click();
    await page.getByRole("textbox").first().fill("Three Rivers");
  },
  async printer(page, { printer }) {
    await page.getByLabel(say("en", "discovery.address")).fill(printer);
    await press(page, say("en", "discovery.ask"));
    await press(page, "Add this printer");
    await page.getByRole("button", { name: "Add this printer" }).waitFor({ state: "detached" });
  },
  async person(page, { kind, people }) {
    if (kind === "university") await press(page, "Import a list instead");
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), press(page, "Choose a file")]);
    await chooser.setFiles({ name: "pupils.csv", mimeType: "text/csv", buffer: Buffer.from(people) });
    await Promise.all([page.waitForEvent("download"), press(page, /^Create \d+ accounts/)]);
  },
};

/** These steps need a server or a device of the site's own. */
const skippedSteps: readonly string[] = ["terminal", "patrons"];

/** Begins on the page that a new box shows, and ends on the console's home page. */
export async function keepPreselectedAnswers(page: Page, run: FirstRun): Promise<void> {
  await page.getByLabel("Code of this box").fill(run.code);
  await page.getByLabel("Your name").fill("Nadia Ferrand");
  await page.getByLabel("Login").fill("nadia");
  await page.getByLabel(/Password, 8/).fill(run.password);
  await press(page, "Begin");
  await press(page, "I have written the code down");
  await page.waitForURL(/first-run\/place$/);
  for (let step = "place"; step !== "admin"; step = page.url().split("/").at(-1) ?? "") {
    const before = page.url();
    await typedSteps[step]?.(page, run);
    await press(
      page,
      skippedSteps.includes(step) ? "Skip this step" : /^(Continue|Save and open .*|Open the console)$/,
    );
    await page.waitForURL((url) => url.href !== before);
  }
}
