// Tests leases in a real browser: entering one from its printer's page, and dropping an invoice on it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { invoiceHead, invoiceRows } from "#test/daemon/features/leases/lease-fixture.ts";
import { isInSight } from "#test/e2e/support/browser/in-page.mjs";
import { needs } from "#test/setup/tools.ts";
import { fill, type Key } from "#words/index.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { startHall } from "../support/hall.ts";

const words = (key: Key, values = {}): string => fill("fr", key, values);

test("the console records a printer lease, checks an uploaded invoice against it and produces a PDF letter to the lessor", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page, assertAccessible, picture } = await openConsole(
    t,
    box,
    { size: "kiosk" },
    "/admin/printers/hall",
  );
  const press = (key: Key) => page.getByRole("button", { name: words(key), exact: true }).click();
  const field = (key: Key) => page.getByRole("dialog").getByLabel(words(key));
  await page.getByRole("link", { name: words("lease.add") }).click();
  await field("lease.starts").fill("2024-01-01");
  await field("lease.ends").fill("2028-12-31");
  await field("lease.machine").fill("W512K700123");
  await field("lease.price.black").fill("0,0O385");
  await field("lease.lessor").scrollIntoViewIfNeeded();
  await press("page.save");
  await page.waitForFunction(isInSight, "form [aria-invalid=true]");
  await page.getByText(words("lease.wrong", { example: "0,00385" })).waitFor();
  await field("lease.price.black").fill("0,00385");
  await press("page.save");
  await page.getByText(/0,00385\s€/).waitFor();

  await press("lease.invoice.add");
  const buffer = Buffer.from([...invoiceHead, ...invoiceRows.map((row) => row.join(";"))].join("\n"));
  await page.locator("input[type=file]").setInputFiles({ name: "facture.csv", mimeType: "text/csv", buffer });
  await page.getByText(/Location copieur/).waitFor();
  assert.equal(await field("lease.invoice.newIndex").last().inputValue(), "38912");
  assert.equal(await field("lease.rent").inputValue(), "450,00");
  await field("lease.price.black").fill("0,0042");
  await assertAccessible();
  await press("lease.invoice.check");
  await page.getByText(/facturé 4\s210, comptage inconnu/).waitFor();
  await page.getByText(/facturé 0,0042\s€, prévu 0,00385\s€/).waitFor();
  const [download] = await Promise.all([page.waitForEvent("download"), press("lease.invoice.pdf")]);
  assert.equal(download.suggestedFilename(), "hall-2025-01-01_2025-03-31.pdf");

  await press("lease.edit");
  await field("lease.price.black").fill("0,0042");
  await field("lease.prices-from").fill("2036-01-01");
  await field("lease.lessor").scrollIntoViewIfNeeded();
  await press("page.save");
  await page.waitForFunction(isInSight, "form [role=alert]");
  await picture("lease-refused");
  await field("lease.prices-from").fill("2026-01-01");
  await press("page.save");
  await page.getByText(/noir 0,00385\s€/).waitFor();
  await page.getByRole("dialog").waitFor({ state: "hidden" });
  await press("lease.edit");
  await page
    .getByRole("group", { name: words("lease.earlier") })
    .getByLabel(words("lease.price.black"))
    .fill("0,004");
  await press("page.save");
  await page.getByText(/facturé 0,0042\s€, prévu 0,004\s€/).waitFor();

  await waitForAmount(page.getByText(/5,40\s€ HT à réclamer/));
  await page.getByRole("dialog").waitFor({ state: "hidden" });
  await press("lease.invoice.add");
  await field("lease.invoice.kind").selectOption("credit");
  await field("lease.invoice.from").fill("2025-01-01");
  await field("lease.invoice.to").fill("2025-03-31");
  await field("lease.invoice.refund").fill("5,40");
  await press("lease.invoice.check");
  await page.getByText(words("lease.account.no-claim")).waitFor();

  await page.getByRole("dialog").waitFor({ state: "hidden" });
  await press("lease.edit");
  const remove = page.getByRole("dialog").getByRole("button", { name: words("admin.remove"), exact: true });
  await remove.click();
  await page.getByText(/avec toutes ses factures/).waitFor();
  await press("lease.keep");
  await page.reload();
  await page.getByText(words("lease.account.no-claim")).waitFor();
});
