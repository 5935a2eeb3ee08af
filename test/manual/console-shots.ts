// The manual's screenshots of the admin console, at desktop size.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Page } from "playwright-core";
import type { Key } from "#words/index.ts";
import type { School } from "./school.ts";
import type { Shot } from "./shot.ts";

/** Defines a screenshot of a list page, taken once its heading and a given row are visible. */
const listShot = (name: string, at: string, key: Key, row: string | RegExp): Shot => ({
  name,
  as: "administrator",
  at,
  see: async ({ page, say }) => {
    await page.getByRole("heading", { level: 1, name: say(key) }).waitFor();
    await page.getByRole("main").getByText(row).first().waitFor();
  },
});

/**
 * Defines a screenshot of a detail view, such as one user's, opened next to the list that it was chosen from.
 */
const recordShot = (name: string, at: string, see: Shot["see"]): Shot => ({
  name,
  as: "administrator",
  at,
  see: async (seen) => {
    await seen.page.getByRole("dialog").waitFor();
    await see(seen);
  },
});

/**
 * Takes a backup of the box and uploads it for restoring. This is done only once, so that the French and
 * English screenshots show the same backup.
 */
async function uploadBackup({ box }: School): Promise<void> {
  const token = await readFile(join(box.data, "secrets", "api-token"), "utf8");
  const headers = { authorization: `Bearer ${token.trim()}` };
  const passphrase = "kept in the safe";
  const backup = await fetch(new URL("/api/v1/backup", box.ready.http), {
    method: "POST",
    headers: { ...headers, "content-type": "application/json" },
    body: JSON.stringify({ passphrase }),
  });
  const uploaded = await fetch(new URL("/api/v1/restore", box.ready.http), {
    method: "POST",
    headers: { ...headers, "quoin-passphrase": encodeURIComponent(passphrase) },
    body: await backup.bytes(),
  });
  if (!uploaded.ok) throw new Error(await uploaded.text());
}

const networkForm = (page: Page) => page.locator("form").filter({ has: page.getByRole("radiogroup") });

export const consoleShots: readonly Shot[] = [
  {
    name: "console-home",
    as: "administrator",
    at: "/admin",
    see: ({ page }) => page.getByRole("slider").waitFor(),
  },
  {
    name: "console-find",
    as: "administrator",
    see: async ({ page, say }) => {
      await page.keyboard.press("Control+k");
      await page
        .getByPlaceholder(say("admin.find.placeholder"), { exact: true })
        .fill(`${say("admin.find.top-up").split(",")[0]} amelie 5`);
      await page.getByRole("option").first().waitFor();
    },
    last: ({ page }) => page.keyboard.press("Escape").then(() => page.keyboard.press("Escape")),
  },
  listShot("console-printers", "/admin/printers", "admin.page.printers", "cdi"),
  {
    name: "console-printer",
    as: "administrator",
    at: "/admin/printers/hall",
    see: ({ page, say }) => page.getByRole("heading", { name: say("printer.counter") }).waitFor(),
  },
  listShot("console-queues", "/admin/queues", "admin.page.queues", "lycee"),
  recordShot("console-queue", "/admin/queues?open=lycee", ({ page, say }) =>
    page.getByRole("dialog").getByText(say("queue.who")).waitFor(),
  ),
  listShot("console-prices", "/admin/prices", "admin.page.prices", "noir"),
  recordShot("console-price", "/admin/prices?open=default", ({ page, say }) =>
    page.getByText(say("admin.price.example")).first().waitFor(),
  ),
  listShot("console-accounts", "/admin/accounts", "admin.page.accounts", "Inès Morel"),
  {
    name: "console-account",
    as: "administrator",
    at: "/admin/accounts/amelie",
    see: ({ page, say }) => page.locator("main").getByText(say("admin.statement")).first().waitFor(),
  },
  {
    name: "console-group",
    as: "administrator",
    at: "/admin/departments/Terminale%20C",
    see: ({ page, say }) => page.getByText(say("unit.month.pages")).waitFor(),
  },
  listShot("console-jobs", "/admin/jobs", "admin.page.jobs", /TP chimie/),
  listShot("console-unclaimed", "/admin/jobs/review", "admin.page.review", /poste-12/),
  listShot("console-ended", "/admin/jobs/ended", "admin.page.ended", /pdf/),
  listShot("console-terminals", "/admin/devices", "admin.page.devices", /hall/i),
  {
    name: "console-report",
    as: "administrator",
    at: "/admin/reports/show/costs",
    see: async ({ page, say }) => {
      await page.getByRole("row", { name: new RegExp(`^${say("report.total")}`) }).waitFor();
    },
    says: (page) => page.getByRole("main"),
  },
  {
    name: "console-faults",
    as: "administrator",
    at: "/admin/reports/show/operations",
    see: async ({ page, say }) => {
      await page.getByRole("button", { name: say("costs.period.month") }).click();
      await page.getByText(say("costs.period.school-year"), { exact: true }).click();
      await page.getByRole("row", { name: new RegExp(`^${say("report.total")}`) }).waitFor();
    },
    says: (page) => page.getByRole("main"),
  },
  listShot("console-ledger", "/admin/ledger", "admin.page.ledger", /./),
  {
    name: "console-system",
    as: "administrator",
    at: "/admin/system",
    see: async ({ page, say }) => {
      await page.getByRole("heading", { name: say("findings.title") }).waitFor();
      await page.getByRole("heading", { name: say("box.timeline") }).waitFor();
    },
  },
  {
    name: "console-settings",
    as: "administrator",
    at: "/admin/settings",
    see: ({ page, say }) =>
      page.getByRole("article", { name: say("service.sign-in"), exact: true }).waitFor(),
  },
  {
    name: "console-restore",
    as: "administrator",
    at: "/admin/backup",
    first: uploadBackup,
    see: async ({ page, say }) => {
      await page.getByText(say("restore.lost")).waitFor();
      // Hide the content above, because a screenshot starts at the top of the page.
      await page.evaluate("document.querySelector('main section').parentElement.style.display = 'none'");
    },
    last: ({ page }) =>
      page.evaluate("document.querySelector('main section').parentElement.style.display = ''"),
    // Compare only the form, because the totals and sizes change from day to day.
    says: (page) => page.locator("form").last(),
  },
  {
    name: "console-certificate",
    as: "administrator",
    at: "/admin/certificate",
    see: ({ page, say }) => page.getByText(say("admin.certificate.ways")).waitFor(),
  },
  {
    name: "console-network",
    as: "administrator",
    at: "/admin/network",
    see: async ({ page, say }) => {
      const form = networkForm(page);
      await form.getByText(say("network.fixed"), { exact: true }).click();
      for (const [key, value] of [
        ["network.address", "192.0.2.20"],
        ["network.gateway", "192.0.2.1"],
        ["network.name-servers", "192.0.2.53"],
        ["network.search-domains", "school.local"],
        ["network.time-servers", "ntp.school.example"],
      ] as const)
        await form.getByLabel(say(key), { exact: true }).fill(value);
      // Scroll to the form, because the details above it describe this machine's network.
      await form.evaluate((element) => element.scrollIntoView({ block: "center" }));
    },
    says: networkForm,
  },
  {
    name: "console-here",
    as: "administrator",
    at: "/admin/here",
    // Mock the API call that confirms a network change, so that this machine's network need not really
    // change.
    see: async ({ page, say }) => {
      const confirmation = "**/api/v1/network/confirmation";
      await page.route(confirmation, (route) => route.fulfill({ json: { done: true } }));
      await page.reload();
      await page.getByText(say("network.confirmed")).waitFor();
      await page.unroute(confirmation);
    },
  },
];
