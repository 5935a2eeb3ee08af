// Tests a school office's everyday tasks, and counts the clicks that they take from the console's home page.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { until } from "#test/e2e/support/box-process.ts";
import { waitForAmount } from "#test/e2e/support/browser/amounts.ts";
import { browserTestMs as timeout } from "#test/e2e/support/browser/browser.ts";
import { moveTo, shareConsole } from "#test/e2e/support/browser/shared-console.ts";
import { fetchUser, shareHall } from "#test/e2e/support/hall.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { fill, type Key, say } from "#words/index.ts";

const words = (key: Key): string => fill("fr", key, {});
const skip = needs("window");
const shared = shareHall();
const consoleOn = shareConsole(shared);

/** Opens the console's home page, with helpers that count clicks. Focusing a field also costs a click. */
async function openDesk() {
  const window = await consoleOn();
  const { page } = window;
  await page.getByRole("heading", { level: 1 }).first().waitFor();
  let clicks = 0;
  const click = async (place: ReturnType<Page["getByRole"]>): Promise<void> => {
    clicks++;
    await place.click();
  };
  return {
    ...window,
    click,
    menu: (name: string) =>
      click(page.getByRole("navigation").getByRole("link", { name, exact: true }).first()),
    /** Types into a field that must already have the focus. */
    write: async (label: string, text: string) => {
      await page.getByLabel(label).and(page.locator(":focus")).waitFor();
      await page.keyboard.press("Control+A");
      await page.keyboard.type(text);
    },
    clicks: () => clicks,
  };
}

test("a printer is added with a queue of its own, by its address alone", { skip, timeout }, async (t) => {
  const { box } = await shared();
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  const { page, menu, click, clicks, picture, assertAccessible: accessible } = await openDesk();
  await menu("Appareils");
  await click(page.getByRole("button", { name: words("devices.add") }));
  await click(page.getByRole("menuitem", { name: words("admin.printers.add") }));
  const dialog = page.getByRole("dialog");
  await dialog.locator("input:focus").waitFor();
  await page.keyboard.insertText(printer.uri);
  await page.keyboard.press("Enter");
  await dialog.getByRole("button", { pressed: true }).waitFor();
  await dialog.getByLabel("Nom", { exact: true }).fill("Hall, rez-de-chaussée");
  await picture("desk-printer-form", true);
  await accessible();
  await click(dialog.getByRole("combobox", { name: words("admin.printer.queue") }));
  await click(page.getByRole("option", { name: "Une file pour elle seule" }));
  await click(dialog.getByRole("button", { name: words("admin.printers.add") }));
  await page.getByRole("heading", { level: 1, name: "Hall, rez-de-chaussée" }).waitFor();
  assert.ok(clicks() <= 6, `${clicks()} clicks`);
  const queue = await until("its queue", async () =>
    (await box.client.call("GET /api/v1/queues", {})).queues.find(
      ({ name }) => name === "Hall-rez-de-chaussee",
    ),
  );
  assert.deepEqual([queue.title, queue.printers], ["Hall, rez-de-chaussée", ["Hall-rez-de-chaussee"]]);
  await picture("desk-printer");
  await moveTo(page, "/admin/queues?open=Hall-rez-de-chaussee");
  await page.getByText("Qui peut imprimer ici ?").last().waitFor();
  await picture("desk-queue");
});

test("an administrator raises the colour price from Monday in a few clicks", { skip, timeout }, async () => {
  const { box } = await shared();
  const { page, menu, click, write, clicks, picture, assertAccessible: accessible } = await openDesk();
  await menu("Argent");
  await menu("Prix");
  await click(page.getByRole("link", { name: /^0,20\s€$/ }));
  await write(words("admin.price.color"), "0,25");
  await picture("desk-price");
  if (isSweep) await accessible();
  await click(page.getByRole("button", { name: /^Appliquer dès lundi/ }));
  await page.getByRole("dialog").waitFor({ state: "detached" });
  assert.ok(clicks() <= 4, `${clicks()} clicks`);
  const [price] = (await box.client.call("GET /api/v1/prices", {})).prices;
  const { next } = price ?? {};
  assert.deepEqual([price?.color, next?.color, next?.mono], [2000, 2500, 500]);
  assert.equal(new Date(next?.day ?? "").getUTCDay(), 1, `${next?.day} is a Monday`);
});

test("an administrator gives each pupil of a class 2 € in a few clicks", { skip, timeout }, async () => {
  const { box } = await shared();
  const pupils = Array.from({ length: 55 }, (_, n) => `eleve-${n + 1}`);
  const lines = pupils.map((login) => `${login};Élève ${login.slice(6)};3e B`);
  for (const [login = "", name = "", department = ""] of lines.map((line) => line.split(";"))) {
    await box.client.call("POST /api/v1/users", { body: { login, name, department, limited: true } });
  }
  const { page, menu, click, write, clicks, picture, assertAccessible: accessible } = await openDesk();
  await menu("Personnes");
  await click(page.getByLabel(words("table.filter")));
  await page.keyboard.type("3e B");
  // She does not wait for the list: "all" must mean the class, whichever rows are still on the page.
  await click(page.getByRole("checkbox", { name: words("table.all") }));
  await click(page.getByRole("button", { name: "Offrir" }));
  await write(words("admin.credit.amount"), "2");
  await picture("desk-class");
  if (isSweep) await accessible();
  await click(page.getByRole("dialog").getByRole("button", { name: /Offrir 110,00/ }));
  await waitForAmount(page.getByText(/^110,00.€ offerts à 55 personnes/));
  assert.ok(clicks() <= 5, `${clicks()} clicks`);
  assert.deepEqual(
    [(await fetchUser(box, "eleve-55")).balance, (await fetchUser(box)).balance],
    [20_000, 50_000],
  );
});

test("undoing a class's correction names the pupil who has spent it", { skip, timeout }, async () => {
  const { box } = await shared();
  for (const login of ["saver", "spender"])
    await box.client.call("POST /api/v1/users", { body: { login, department: "Latin", limited: true } });
  const { page, menu, write } = await openDesk();
  await menu("Personnes");
  await page.getByLabel(words("table.filter")).fill("Latin");
  await page.getByRole("checkbox", { name: words("table.all") }).click();
  await page.getByRole("button", { name: words("acts.menu"), exact: true }).click();
  await page.getByRole("menuitem", { name: say("fr", "acts.users.adjust", { n: 2 }) }).click();
  await write(words("admin.credit.amount"), "2");
  await page.getByLabel(words("admin.credit.reason")).fill("Erreur");
  await page.getByRole("dialog").getByRole("button", { name: /4,00/ }).click();
  const toast = page.locator("[data-toast]");
  await toast.waitFor();
  await box.client.call("POST /api/v1/users/acts", {
    body: {
      users: [(await fetchUser(box, "spender")).id],
      what: { act: "adjust", amount: -5_000, reason: "spent" },
    },
    once: "spent-meanwhile",
  });
  await toast.getByRole("button", { name: words("page.undo") }).click();
  await untilEqual("the undo", async () => (await fetchUser(box, "saver")).balance, 0);
  assert.equal((await fetchUser(box, "spender")).balance, 15_000);
  await toast.getByText(/spender/).waitFor({ timeout: 10_000 });
});

test("a till's count names its difference, and an emptied float leaves no cash", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  await box.client.call("PUT /api/v1/tills/{till}", { params: { till: "desk" }, body: {} });
  await box.quoin("till", "open", "desk", "--float", "10");
  const { page } = await consoleOn("/admin/cash-desk");
  await page.getByRole("button", { name: words("till.count"), exact: true }).click();
  const dialog = page.getByRole("dialog");
  for (const [counted, warning] of [
    ["9,50", /^Il manque 0,50/],
    ["12", /^2,00.€ de trop/],
  ] as const) {
    await dialog.getByLabel(words("till.form.cash")).fill(counted);
    await dialog.getByRole("button", { name: words("till.count.act") }).click();
    assert.match((await dialog.getByRole("alert").textContent()) ?? "", warning);
  }
  await dialog.getByLabel(words("till.left")).fill("");
  await dialog.getByRole("button", { name: words("till.count.sure") }).click();
  await page.getByRole("heading", { name: words("till.open") }).waitFor();
  const { tills } = await box.client.call("GET /api/v1/tills", {});
  assert.equal(tills[0]?.held.cash, 0);
});
