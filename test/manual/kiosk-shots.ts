// The manual's screenshots of the screen beside a printer: from card to paper, including a printer that stops
// during a job.
import { pressKeys, waitForScreen } from "#test/e2e/support/hall.ts";
import { cardOf, type School } from "./school.ts";
import type { Shot } from "./shot.ts";

const params = { terminal: "hall" };
const tapCard = ({ box }: School): Promise<unknown> =>
  box.client.call("POST /api/v1/terminals/{terminal}/card", { params, body: { number: cardOf("amelie") } });

export const kioskShots: readonly Shot[] = [
  {
    name: "kiosk-idle",
    as: "kiosk",
    see: ({ page, say }) => page.getByRole("heading", { name: say("photocopy.have-card") }).waitFor(),
  },
  {
    name: "kiosk-help",
    as: "kiosk",
    see: async ({ page, say }) => {
      await page.getByRole("button", { name: say("help.open") }).click();
      await page.getByRole("dialog").waitFor();
    },
  },
  {
    name: "kiosk-list",
    as: "kiosk",
    first: async (school) => {
      await tapCard(school);
      await waitForScreen(school.box, /to print.*0\.\d\d.*0\.\d\d/);
      await pressKeys(school.box, "2");
    },
    see: ({ page }) => page.locator("[data-key=print]:enabled").waitFor(),
  },
  {
    name: "kiosk-options",
    as: "kiosk",
    first: ({ box }) => pressKeys(box, "#"),
    see: ({ page }) => page.getByRole("heading", { level: 1, name: /pdf/ }).waitFor(),
  },
  {
    name: "kiosk-stopped",
    as: "kiosk",
    first: async ({ box, setPrinterTrouble: hinder }) => {
      await pressKeys(box, "#");
      await waitForScreen(box, /[12] of/);
      await hinder("hall", "jam");
    },
    see: ({ page, say }) => page.getByRole("heading", { name: say("kiosk.stopped") }).waitFor(),
  },
  {
    name: "kiosk-result",
    as: "kiosk",
    first: ({ setPrinterTrouble: hinder }) => hinder("hall"),
    see: async ({ page, say }) => {
      await page.getByText(say("kiosk.goodbye.hint")).waitFor();
      await page.locator("[data-key=printer]").getByText(say("printer.idle")).waitFor();
    },
  },
];
