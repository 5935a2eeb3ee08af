// Tests that every form of the desk takes money through the till, and that the till knows what is lacking or left.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { money } from "#domain/money/money.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { fill, type Key } from "#words/index.ts";
import { printJob } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { openBrowser, openWindow, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { fetchUser, startHall, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("window");
const words = (key: Key, values = {}): string => fill("fr", key, values);
const params = { till: "cdi" };

async function openDesk(t: TestContext) {
  const { box } = await startHall(t);
  const { client } = box;
  await client.call("PUT /api/v1/tills/{till}", { params, body: { title: "CDI", paysOut: true } });
  await client.call("POST /api/v1/users", { body: { login: "ines", name: "Inès Roux", limited: true } });
  const window = await openConsole(t, box);
  return {
    ...window,
    box,
    go: (path: string) => window.page.goto(new URL(path, box.ready.http).href),
    readCash: async () => (await client.call("GET /api/v1/tills", {})).tills[0]?.held.cash,
  };
}

test("the payments of a guest, a newcomer and several people each lead through the closed till", {
  skip,
  timeout,
}, async (t) => {
  const { box, page, go, readCash, picture } = await openDesk(t);
  const form = page.getByRole("dialog");
  const openTill = async (name: string, submit: RegExp | string): Promise<void> => {
    await form.getByRole("button", { name: words("till.outside") }).waitFor();
    assert.equal(
      await form.getByRole("button", { name: submit }).count(),
      0,
      "no payment past a closed till",
    );
    await picture(`${name}-closed-till`);
    await form.getByRole("button", { name: words("till.open.act") }).click();
    await form.getByText(words("till.form.cheque")).waitFor();
    await picture(`${name}-open-till`);
  };
  const closeTill = async (cash: number): Promise<void> => {
    await untilEqual("the cash in the till", readCash, cash);
    const body = { cash: money(cash), left: money(cash) };
    await box.client.call("POST /api/v1/tills/{till}/count", { params, body, once: `count-of-${cash}` });
  };

  await go("/admin/accounts");
  await page.getByRole("button", { name: words("guest.add") }).click();
  await form.getByLabel(words("guest.credit")).fill("2");
  await openTill("guest", /^Créer et/);
  await form.getByRole("button", { name: /^Créer et encaisser 2,00/ }).click();
  await form.getByRole("article").getByText(words("sign-in.password"), { exact: true }).waitFor();
  await picture("guest-slip");
  await closeTill(20_000);

  await go("/admin/accounts?add=1");
  await form.getByLabel(words("import.field.lastName"), { exact: true }).fill("Petit");
  await form.getByText(words("settings.advanced")).click();
  await form.getByLabel(words("admin.accounts.first-credit")).fill("3");
  await form.getByRole("radio", { name: words("origin.taken"), exact: true }).check();
  await openTill("newcomer", words("admin.accounts.add.without"));
  await form.getByRole("button", { name: words("admin.accounts.add.without") }).click();
  await closeTill(50_000);

  await go("/admin/accounts");
  for (const name of [/Amélie/, /Inès/]) await page.getByRole("checkbox", { name }).check();
  await page.getByRole("button", { name: words("origin.taken"), exact: true }).click();
  await openTill("several", /^Encaisser.*personnes/);
  await form.getByLabel(words("admin.credit.amount")).fill("4");
  await form.getByRole("button", { name: /8,00/ }).click();
  await form.waitFor({ state: "detached" });
  assert.equal(await readCash(), 130_000);
  await page.getByRole("button", { name: words("page.undo"), exact: true }).click();
  await untilEqual("both payments to leave the till", readCash, 50_000);
  assert.equal((await fetchUser(box, "ines")).balance, 0);
  assert.equal((await box.client.call("GET /api/v1/ledger/verification", {})).ok, true);
});

test("the till offers what a patron's documents lack, but nothing for one that money would not print", {
  skip,
  timeout,
}, async (t) => {
  const { box, page, go, readCash, picture } = await openDesk(t);
  const findBill = async () =>
    (await box.client.call("GET /api/v1/tills/{till}/people", { params, query: { search: "ines" } }))
      .people[0]?.waiting;
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "ines", "Essay");
  await waitForPricedJobs(box, 1);
  const act = async (what: { act: "suspend"; reason: string } | { act: "lift-suspension" }) =>
    box.client.call("POST /api/v1/users/acts", {
      body: { users: [(await fetchUser(box, "ines")).id], what },
      once: `ines-${what.act}`,
    });
  await act({ act: "suspend", reason: "Overdue books" });
  assert.partialDeepStrictEqual(await findBill(), { documents: 0, due: 0, leftOut: 1 });
  await act({ act: "lift-suspension" });
  await go("/admin/cash-desk");
  await page.getByRole("button", { name: words("till.open.act") }).click();
  await page.getByLabel(words("till.person")).fill("Roux");
  await page.getByRole("button", { name: /Inès Roux.*0,30/ }).click();
  await picture("till-patron");
  await page.getByRole("button", { name: /^Encaisser 0,30/ }).click();
  await page.getByRole("status").filter({ hasText: "cdi-1" }).waitFor();
  assert.deepEqual([await readCash(), (await findBill())?.due], [3_000, 0]);
});

test("a visitor who hands over too much is offered change, and later what is left", {
  skip,
  timeout,
}, async (t) => {
  const { box, page, go, readCash, picture } = await openDesk(t);
  await box.client.call("PATCH /api/v1/settings", { body: { values: { "visits.open": "true" } } });
  const phone = await openWindow(t, await openBrowser(t), { size: "phone" });
  await phone.page.goto(new URL("/guest", box.ready.http).href);
  const [chooser] = await Promise.all([
    phone.page.waitForEvent("filechooser"),
    phone.page.getByRole("button", { name: words("visit.choose") }).click(),
  ]);
  const buffer = Buffer.from(buildCalibrationPdf("Form"));
  await chooser.setFiles([{ name: "Form.pdf", mimeType: "application/pdf", buffer }]);
  await phone.page.getByRole("button", { name: words("visit.continue") }).click();
  const code = (await phone.page.getByText(/^\d{6}$/).textContent()) ?? "";
  const findVisitor = async (): Promise<void> => {
    await page.getByLabel(words("till.person")).fill(code);
    await page.keyboard.press("Enter");
  };
  await go("/admin/cash-desk");
  await page.getByRole("button", { name: words("till.open.act") }).click();
  await findVisitor();
  await page.getByLabel(words("admin.credit.amount")).fill("2");
  await waitForAmount(page.getByRole("button", { name: /^Encaisser 0,30.*rendre 1,70/ }));
  await picture("till-change");
  await page.getByRole("button", { name: /^Encaisser 2,00/ }).click();
  await waitForAmount(page.getByText(/Trop-perçu.*1,70/));
  await waitForAmount(phone.page.getByText(/Il vous restera 1,70/));
  await phone.page.getByText(words("visit.left.desk")).waitFor();
  await phone.picture("visitor-overpaid");
  await findVisitor();
  await waitForAmount(page.getByText(/Il reste 1,70/));
  await picture("till-unused");
  await page.getByRole("button", { name: /^Rendre 1,70/ }).click();
  await page.getByRole("status").filter({ hasText: "cdi-2" }).waitFor();
  assert.equal(await readCash(), 3_000);
  await phone.page.getByText(/Il vous restera/).waitFor({ state: "detached" });
});
