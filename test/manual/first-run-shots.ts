// The manual's screenshots of the first run, from a new box's setup code to the first charged page. The
// network has none, because it differs between machines.
import type { PageView, Shot } from "./shot.ts";
import { newBoxOf } from "./walk.ts";

const clickNext = ({ page, say }: PageView): Promise<void> =>
  page.getByRole("button", { name: say("first-run.next") }).click();
const waitForHeading = ({ page }: PageView, name: string): Promise<void> =>
  page.getByRole("heading", { level: 1, name }).waitFor();

const pupils = ["Nom;Prénom;Classe", "ABADIE;Léonie;6e A", "BRUNEL;Amélie;6e A", "GARCIN;Noé;5e B"];

export const firstRunShots: readonly Shot[] = [
  {
    name: "first-run-code",
    as: "new-box",
    see: async ({ page, say }) => {
      await page.getByLabel(say("setup.code")).fill(newBoxOf(page).code);
      await page.getByLabel(say("setup.name")).fill("Bernard Petit");
      await page.getByLabel(say("sign-in.login")).fill("bernard");
    },
    last: async ({ page, say }) => {
      await page.getByLabel(say("setup.password")).fill("un mot de passe assez long");
      await page.getByRole("button", { name: say("setup.begin") }).click();
      await page.getByRole("button", { name: say("recovery.noted") }).click();
    },
  },
  {
    name: "first-run-place",
    as: "new-box",
    see: async (seen) => {
      await waitForHeading(seen, seen.say("first-run.place"));
      await seen.page.getByLabel(seen.say("establishment.name")).fill("Les Trois-Rives");
    },
    last: clickNext,
  },
  {
    name: "first-run-printer",
    as: "new-box",
    see: async (seen) => {
      const { page, say } = seen;
      await waitForHeading(seen, say("first-run.printer"));
      await page.getByLabel(say("discovery.address")).fill(newBoxOf(page).printer);
      await page.getByRole("button", { name: say("discovery.ask"), exact: true }).click();
      await page.getByLabel(say("admin.name"), { exact: true }).fill("hall");
    },
    // Compare only the form, because the list shows whatever devices are on this machine's network.
    says: (page) => page.locator("form").last(),
    last: async (seen) => {
      const { page, say } = seen;
      await page.getByRole("button", { name: say("first-run.printer.add") }).click();
      await clickNext(seen);
      await waitForHeading(seen, say("first-run.terminal"));
      const buttons = [say("first-run.next"), say("first-run.skip")];
      await page.getByRole("button", { name: new RegExp(buttons.join("|")) }).click();
    },
  },
  {
    name: "first-run-person",
    as: "new-box",
    see: async (seen) => {
      const { page, say } = seen;
      await waitForHeading(seen, say("first-run.person"));
      await page.getByLabel(say("import.paste")).fill(pupils.join("\n"));
      await page.getByRole("button", { name: say("import.read") }).click();
      await waitForHeading(seen, say("first-run.list", { n: pupils.length - 1 }));
    },
    last: async (seen) => {
      const { page, say } = seen;
      await page.getByRole("button", { name: say("first-run.list.without") }).click();
      await clickNext(seen);
    },
  },
  {
    name: "first-run-prices",
    as: "new-box",
    see: (seen) => waitForHeading(seen, seen.say("first-run.prices")),
    last: clickNext,
  },
  {
    name: "first-run-ready",
    as: "new-box",
    see: async (seen) => {
      const { page, say } = seen;
      await waitForHeading(seen, say("first-run.ready"));
      await page.getByRole("button", { name: say("first-run.test.print") }).click();
      await page.getByText(say("first-run.test.refunded")).waitFor();
    },
  },
];
