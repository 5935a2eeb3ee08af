// Tests coins in a real browser: the terminal's screen shows the inserted amount, and an operator enters the
// counted contents of the coin acceptor in the console.

import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { fill, type Key } from "#words/index.ts";
import { hallConfig, until } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { fetchUser, startHall } from "../support/hall.ts";

const skip = needs("window");
const words = (key: Key, values = {}): string => fill("fr", key, values);
const terminal = "hall";

test("inserted coins are shown and returned at the touch screen, and counted in the console", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t, { box: { config: `${hallConfig}      - driver: simulated-coins\n` } });
  const { page, shows, press, card, picture } = await openKioskScreen(t, box, {
    size: { width: 800, height: 480 },
  });
  await shows(/Présentez votre carte/, "coins-idle");
  await card();
  const drop = (amount: number): Promise<unknown> =>
    until("the slot", () =>
      box.client
        .call("POST /api/v1/terminals/{terminal}/coins", {
          params: { terminal },
          body: { amount: money(amount) },
        })
        .catch(() => undefined),
    );
  await drop(20_000);
  await waitForAmount(page.getByText("Crédit 7,00 €"));
  await shows("Aucun document à votre nom", "coins-inserted");
  await page.setViewportSize({ width: 480, height: 320 });
  await picture("coins-480");
  await press(words("kiosk.coins.return"));
  await waitForAmount(page.getByText("Crédit 5,00 €"));
  await drop(5_000);
  await drop(1_000);
  await untilEqual("the credit", async () => (await fetchUser(box)).balance, 56_000);

  const console = await openConsole(t, box, {}, "/admin/cash-desk");
  await console.page.getByText(/Monnayeur, hall/).waitFor();
  await console.picture("coin-acceptors", true);
  await console.assertAccessible();
  await console.page.getByRole("button", { name: words("coins.count") }).click();
  await console.page.getByLabel(words("coins.counted")).fill("50,55");
  await console.page.getByLabel(words("coins.topped")).fill("50");
  await console.page.getByRole("button", { name: words("coins.count.act") }).click();
  await waitForAmount(console.page.getByRole("alert").getByText(/0,05/));
  await console.picture("coin-count");
  await console.page.getByRole("button", { name: words("till.count.sure") }).click();
  await waitForAmount(console.page.getByText(/contient 0,00/));
  await console.page.setViewportSize({ width: 390, height: 844 });
  await console.picture("coin-acceptors-phone", true);
  const { tills } = await box.client.call("GET /api/v1/tills", {});
  assert.equal(tills.find(({ name }) => name === "coins-hall")?.held.cash, 0);
});

test("the desk pays what an ended visit has left out of its till", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t, { box: { config: `${hallConfig}visits: { open: true }\n` } });
  const { client } = box;
  await client.call("PUT /api/v1/tills/{till}", { params: { till: "desk" }, body: { paysOut: true } });
  await box.quoin("till", "open", "desk", "--float", "20");
  await fetch(new URL("/api/v1/visits", box.ready.http), { method: "POST" });
  const listVisitors = async () => (await client.call("GET /api/v1/visitors", { query: {} })).visitors;
  const params = { login: (await listVisitors())[0]?.login ?? assert.fail("no visit") };
  const body = { amount: money(8_000), reason: "smudged" };
  await client.call("POST /api/v1/users/{login}/top-ups", { params, once: "smudged-copies", body });
  await client.call("DELETE /api/v1/users/{login}", { params });
  const { page, picture } = await openConsole(t, box, {}, "/admin/visitors");
  const payOut = page.getByRole("button", { name: words("till.way.pay-out") });
  await payOut.waitFor();
  await picture("visitor-cash");
  await page.setViewportSize({ width: 390, height: 844 });
  await picture("visitor-cash-phone");
  await payOut.click();
  await page.getByLabel(words("admin.credit.reason")).fill("Copies tachées");
  await page.keyboard.press("Enter");
  await page.getByText(/desk-1/).waitFor();
  const { tills } = await client.call("GET /api/v1/tills", {});
  assert.deepEqual([tills[0]?.held.cash, (await listVisitors())[0]?.left], [192_000, 0]);
});
