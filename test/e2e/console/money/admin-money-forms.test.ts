// Tests the console's forms for moving or refunding a charge, for VAT, for guests' credit and for leavers'
// pay-outs, and what the reports say of budgets and of saved paper after real prints.

import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { addPerson, printJob, until } from "#test/e2e/support/box-process.ts";
import { waitForAmount } from "#test/e2e/support/browser/amounts.ts";
import { browserTestMs as timeout } from "#test/e2e/support/browser/browser.ts";
import { moveTo, shareConsole } from "#test/e2e/support/browser/shared-console.ts";
import { fetchUser, shareHall, waitForEndedJobs, waitForPricedJobs } from "#test/e2e/support/hall.ts";
import { pagesPdf } from "#test/fixtures/pdf-documents.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { fill, say } from "#words/index.ts";

const skip = needs("window");
const shared = shareHall();
const consoleOn = shareConsole(shared);

/** Returns the figures of a report's total, by the heads of its columns. */
async function readTotal(report: "costs" | "savings", ...heads: readonly string[]): Promise<unknown[]> {
  const { box } = await shared();
  const { columns, total } = await box.client.call("GET /api/v1/reports/{report}", { params: { report } });
  return heads.map((wanted) => total.values[columns.findIndex(({ head }) => head === wanted) - 1]);
}

test("moving a job's charge to a budget refunds the user and raises that budget's spending in the cost report", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  await box.quoin("user", "change", "amelie", "--department", "Maths");
  await box.quoin("budget", "set", "department:Maths");
  await box.quoin("budget", "allocate", "department:Maths", "2.00", "--reason", "this year");
  const rules = [{ id: "both", when: { pagesOver: 3 }, action: { do: "two-sided" as const } }];
  await box.client.call("PUT /api/v1/rules", { body: { rules, version: 0 } });
  const send = async (pages: number): Promise<string> => {
    await printJob(box.ready.ipp, await pagesPdf(Array.from({ length: pages }, () => ({ kind: "text" }))));
    return (await waitForPricedJobs(box, 1))[0]?.id ?? "";
  };
  await box.quoin("job", "release", await send(4), "--printer", "hall", "--purse", "department:Maths");
  await waitForEndedJobs(box, 1);
  const own = await send(2);
  await box.quoin("job", "release", own, "--printer", "hall", "--purse", "credit");
  await waitForEndedJobs(box, 2);
  await box.client.call("DELETE /api/v1/jobs/{job}", { params: { job: await send(3) }, query: {} });
  await waitForEndedJobs(box, 3);
  assert.deepEqual(await readTotal("costs", "Budget", "Spent", "Left"), [20_000, 0.1, 18_000]);
  assert.deepEqual(
    await readTotal("savings", "Sheets saved", "Sheets never printed", "Sheets saved two-sided"),
    [5, 3, 2],
  );

  const { page, picture } = await consoleOn(`/admin/jobs/ended?open=${own}`);
  await page.getByRole("button", { name: say("fr", "move.open") }).click();
  const form = page.getByRole("form", { name: say("fr", "move.open") });
  await picture("charge-move");
  await form.getByRole("button", { name: /0,10/ }).click();
  await form.waitFor({ state: "detached" });
  assert.equal((await fetchUser(box)).balance, 50_000);
  assert.deepEqual(await readTotal("costs", "Budget", "Spent", "Left"), [20_000, 0.15, 17_000]);
});

test("a job's refund form books what was typed, and derives the pages or the amount that were not", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  const { page } = await consoleOn("/admin/jobs/ended");
  const params = { kind: "user", name: "amelie" } as const;
  await box.quoin("quota", "set", "user:amelie", "--color", "100", "--period", "year");
  // Each job has two black pages at 0.05 and one colour page at 0.20.
  for (const [typed, amount, pages, colorUsed] of [
    [{ "Pages à rembourser": "2" }, 1_000, 2, 1],
    [{ "Pages à rembourser": "1", "Dont en couleur": "1" }, 2_000, 1, 1],
    [{ "Montant à rembourser": "0,25" }, 2_500, 2, 2],
  ] as const) {
    const ended = await waitForEndedJobs(box, 0);
    await printJob(box.ready.ipp, buildCalibrationPdf(`Essay ${amount}`));
    const job = (await waitForPricedJobs(box, 1))[0]?.id ?? "";
    await box.quoin("job", "release", job, "--printer", "hall", "--purse", "credit");
    await waitForEndedJobs(box, ended.length + 1);
    await moveTo(page, `/admin/jobs/ended?open=${job}`);
    await waitForAmount(page.getByRole("button", { name: /^Rembourser 0,30/ }));
    for (const [label, text] of Object.entries(typed)) await page.getByLabel(label).fill(text);
    await page.getByRole("dialog").getByLabel(say("fr", "admin.credit.reason")).fill("Pages tachées");
    await page.getByRole("button", { name: /^Rembourser 0,/ }).click();
    const refund = await until("the refund", async () => {
      const view = await box.client.call("GET /api/v1/jobs/{job}", { params: { job } });
      return view.givenBack ? view : undefined;
    });
    assert.deepEqual([refund.givenBack, refund.pagesGivenBack], [amount, pages]);
    const { lines } = await box.client.call("GET /api/v1/quotas/{kind}/{name}", { params });
    assert.equal(lines[0]?.used, colorUsed, "a refunded colour page returns to the quota");
  }
});

test("the console can make VAT due on payments, at a decimal rate", { skip, timeout }, async () => {
  const { box } = await shared();
  const { page, picture } = await consoleOn("/admin/prices");
  await page.getByRole("radio", { name: say("fr", "vat.with-payment") }).check();
  await page.getByLabel(say("fr", "vat.rate"), { exact: true }).fill("");
  await page.keyboard.type("5,5");
  await picture("vat-rule");
  await page.getByRole("button", { name: say("fr", "page.save") }).click();
  const readRule = () => box.client.call("GET /api/v1/ledger/vat-rule", {});
  await untilEqual("the rule", async () => (await readRule()).due, "payment");
  const rule = await readRule();
  assert.equal(rule.permille, 55);
});

test("the console records a former user's remaining credit as paid out, and undoes that", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  await addPerson(box, { login: "hugo", name: "Hugo Petit", card: "04A1B2" });
  await box.client.call("DELETE /api/v1/users/{login}", { params: { login: "hugo" }, query: {} });
  const { page, picture } = await consoleOn("/admin/accounts?show=left");
  await page.getByRole("link", { name: "Hugo Petit" }).click();
  await waitForAmount(page.getByText(/Il reste 5,00.* à rembourser/));
  await page.getByText(say("fr", "admin.account.closed.return")).waitFor();
  await picture("leaver");
  const leaversPage = page.url();
  await page.getByRole("link", { name: say("fr", "visitors.refund"), exact: true }).click();
  await page.getByRole("checkbox", { name: /Hugo Petit/, checked: true }).waitFor();
  await page.getByText(say("fr", "payouts.cash.none")).waitFor();
  await page.getByRole("link", { name: say("fr", "payouts.cash.allow") }).waitFor();
  await page.getByLabel(say("fr", "payouts.reference")).fill("SEPA 118");
  await picture("pay-outs");
  await page.keyboard.press("Enter");
  await waitForAmount(page.getByRole("status").filter({ hasText: /5,00/ }));
  assert.deepEqual(await box.client.call("GET /api/v1/pay-outs", {}), { people: [], total: 0 });
  await page.getByPlaceholder("Filtrer la liste").clear();
  await page.getByText(fill("fr", "payouts.none", {})).waitFor();

  await page.goto(leaversPage);
  const undo = { name: say("fr", "payouts.undo") };
  await page.getByRole("button", undo).first().click();
  await page.getByRole("dialog").getByLabel(say("fr", "admin.credit.reason")).fill("Virement rejeté");
  await picture("pay-out-undo");
  await page.getByRole("dialog").getByRole("button", undo).click();
  await page.getByText(new RegExp(say("fr", "money.pay-out-undone"), "i")).waitFor();
  assert.equal((await box.client.call("GET /api/v1/pay-outs", {})).total, 50_000);
});

test("credit offered to a new guest is not the guest's own money", { skip, timeout }, async () => {
  const { box } = await shared();
  const { page } = await consoleOn("/admin/accounts");
  await page.getByRole("button", { name: say("fr", "guest.add") }).click();
  const form = page.getByRole("dialog");
  await form.getByLabel(say("fr", "guest.name")).fill("Ada King");
  await form.getByLabel(say("fr", "guest.credit")).fill("2");
  await form.getByRole("radio", { name: say("fr", "origin.offered"), exact: true }).check();
  await form.getByRole("button", { name: /^Créer et offrir 2,00/ }).click();
  const [login = ""] = /invite-\d{5}/.exec((await form.getByRole("article").textContent()) ?? "") ?? [];
  const { name, balance, own } = await fetchUser(box, login);
  assert.deepEqual([name, balance, own], ["Ada King", 20_000, 0]);
});

test("a gift is undone on its line, a correction asks which money it takes, and a count is corrected", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  await box.quoin("user", "add", "pia");
  await box.quoin("topup", "pia", "11.20", "--reason", "Accueil");
  const gift = {
    params: { login: "pia" },
    body: { amount: money(200_000), reason: "Projet" },
    once: "gift-of-pia",
  };
  const { until: lastDay } = await box.client.call("POST /api/v1/users/{login}/grants", gift);
  const users = [(await fetchUser(box, "pia")).id];
  await box.client.call("POST /api/v1/gifts/reversals", {
    body: { users, amount: money(30_000), until: lastDay, reason: "Reprise" },
    once: "part-of-gift",
  });
  const { page } = await consoleOn("/admin/accounts/pia?tab=statement");
  const form = page.getByRole("dialog");
  const send = async (name: string | RegExp): Promise<void> => {
    await form.getByLabel(say("fr", "admin.credit.reason")).fill("Erreur de saisie");
    await form.getByRole("button", { name }).click();
    await form.waitFor({ state: "detached" });
  };
  await page
    .getByRole("button", { name: /actions/ })
    .first()
    .click();
  await page.getByRole("menuitem", { name: say("fr", "admin.credit.adjustment") }).click();
  await form.getByLabel(say("fr", "admin.credit.amount")).fill("-3");
  await form.getByRole("radio", { name: /Crédit offert/ }).check();
  await send(/Corriger de/);
  const undo = say("fr", "payouts.undo");
  const openUndo = (name: RegExp) =>
    page.getByRole("row", { name }).getByRole("button", { name: undo }).click();
  await openUndo(/Erreur de saisie/);
  await send(undo);
  await page.reload();
  await openUndo(/Projet/);
  assert.match(await form.getByText(/pas reprise/).innerText(), /3,00/);
  await send(undo);
  assert.partialDeepStrictEqual(await fetchUser(box, "pia"), { own: 112_000, balance: 112_000 });

  const params = { till: "desk" };
  await box.client.call("PUT /api/v1/tills/{till}", { params, body: {} });
  await box.client.call("POST /api/v1/tills/{till}/opening", {
    params,
    body: { float: money(500_000) },
    once: "opening-1",
  });
  await box.client.call("POST /api/v1/tills/{till}/count", {
    params,
    body: { cash: money(5_000_000) },
    once: "counting-1",
  });
  await page.goto(new URL("/admin/cash-desk/closings", page.url()).href);
  await page.getByRole("button", { name: say("fr", "till.recount") }).click();
  await form.getByLabel(say("fr", "till.form.cash")).fill("50");
  await send(say("fr", "till.recount"));
  const { lines } = await box.client.call("GET /api/v1/tills/{till}/lines", {
    params,
    query: { closings: "true" },
  });
  assert.equal(lines[0]?.difference, 0);
});
