// Tests the refusals that only the box can give at a field, and all that a form's draft must not do.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Locator, Page } from "playwright-core";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { goTo } from "#test/e2e/support/browser/in-page.mjs";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { addPerson, printJob } from "../support/box-process.ts";
import { browserTestMs, password, signInDirectly } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { fetchUser, startHall, waitForPricedJobs } from "../support/hall.ts";

const options = { skip: needs("chromium-headless-shell"), timeout: browserTestMs };
const phone = { language: "en", size: { width: 360, height: 640 } } as const;

async function readMessage(page: Page, field: Locator): Promise<string> {
  await field.and(page.locator("[aria-invalid=true]")).waitFor();
  const [id] = ((await field.getAttribute("aria-describedby")) ?? "").split(" ");
  return page.locator(`[id="${id}"]`).innerText();
}

const readStorage = (page: Page): Promise<string> => page.evaluate("JSON.stringify(sessionStorage)");

const unfold = (page: Page, name: string): Promise<void> =>
  page.getByRole("heading", { name, exact: true }).click();

test(
  "a page that the document lacks, and one's own login, are refused at their fields",
  options,
  async (t) => {
    const { box } = await startHall(t);
    await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Essay");
    await waitForPricedJobs(box, 1);
    await box.client.call("PUT /api/v1/transfers", { body: { open: true } });
    const { page, picture } = await openPortalAsAmelie(t, box, phone);
    await page
      .getByRole("button", { name: /options/i })
      .first()
      .click();
    const pages = page.getByLabel("Pages, of 3");
    await pages.fill("9");
    await pages.press("Enter");
    assert.equal(await readMessage(page, pages), "The last page is 3. Type pages up to 3.");
    await picture("mistake-pages");

    await page.evaluate(goTo, "/my/account");
    const receiver = page.getByLabel(say("en", "pay.give.to")).first();
    await receiver.fill("amelie");
    assert.equal(await readMessage(page, receiver), "Choose someone else.");
    await unfold(page, say("en", "delegation.title"));
    const login = page.getByLabel(say("en", "delegation.login")).last();
    await page.getByRole("button", { name: say("en", "delegation.give") }).click();
    assert.equal(await readMessage(page, login), `Fill in “${say("en", "delegation.login")}”.`);
    await login.fill("amelie");
    await login.press("Enter");
    assert.equal(await readMessage(page, login), "That is you. Choose someone else.");
    await picture("mistake-self");
  },
);

test("a draft is not shown over a value that has changed, nor to the next person", options, async (t) => {
  const { box } = await startHall(t);
  const window = await openPortalAsAmelie(t, box, phone);
  const { page } = window;
  const email = page.getByLabel(say("en", "portal.mine.email"));
  const reopen = async (): Promise<void> => {
    await page.goto(`${box.ready.http}/my/account`);
    await unfold(page, say("en", "portal.mine"));
  };
  await reopen();
  await email.fill("draft@example.org");
  await reopen();
  assert.equal(await email.inputValue(), "draft@example.org");
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "amelie" },
    body: { email: "new@example.org" },
  });
  await reopen();
  assert.equal(await email.inputValue(), "new@example.org");

  await email.fill("private@example.org");
  assert.match(await readStorage(page), /private@/);
  await addPerson(box, { login: "hugo", name: "Hugo", card: "04FFEE11" });
  await box.client.call("PUT /api/v1/users/{login}/password", {
    params: { login: "hugo" },
    body: { password },
  });
  // The session changes while no page of the box is open.
  await page.goto("about:blank");
  await signInDirectly(window, box, "hugo");
  await reopen();
  assert.equal(await email.inputValue(), "");
  assert.doesNotMatch(await readStorage(page), /private@/);
});

test("a payment's draft stays with its person, and ends when it is sent or cancelled", options, async (t) => {
  const { box } = await startHall(t);
  await addPerson(box, { login: "hugo", name: "Hugo", card: "04FFEE11" });
  const { page, picture } = await openConsole(t, box, { language: "en" });
  const { balance } = await fetchUser(box);
  const amount = page.getByRole("dialog").getByLabel("Amount").first();
  const open = async (login: string): Promise<void> => {
    await page.goto(`${box.ready.http}/admin/accounts/${login}`);
    await page.getByRole("button", { name: "Take payment", exact: true }).click();
  };
  await open("amelie");
  await amount.fill("0.001");
  await page.getByRole("dialog").getByLabel("Reason").fill("");
  await amount.press("Enter");
  assert.equal(await readMessage(page, amount), "The smallest coin is €0.01. Type an amount like 0.01");
  await picture("mistake-cent");
  await amount.fill("7");
  await open("hugo");
  assert.equal(await amount.inputValue(), "");
  await open("amelie");
  assert.equal(await amount.inputValue(), "7");
  await page.keyboard.press("Escape");
  await amount.waitFor({ state: "detached" });
  await open("amelie");
  assert.equal(await amount.inputValue(), "");

  // The box books the payment, but the page is reloaded before the answer comes.
  const booked = Promise.withResolvers<unknown>();
  await page.route("**/top-ups", (route) => booked.resolve(route.fetch()));
  await amount.fill("5");
  await amount.press("Enter");
  await booked.promise;
  await open("amelie");
  assert.deepEqual([await amount.inputValue(), (await fetchUser(box)).balance], ["", balance + 50_000]);
});
