// Tests IZLY in a browser, from the contract's test payment to a student's top-up.
import assert from "node:assert/strict";
import { test } from "node:test";
import { systemClock } from "#runtime/clock.ts";
import { startIzlyPay } from "#test/fakes/payments/izlypay-server.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { openPortalAsAmelie, tab } from "../support/browser/portal-person.ts";
import { fetchUser, startHall } from "../support/hall.ts";

test("an administrator tests IZLY, a student pays with it, and an unknown status is settled", {
  skip: needs("window"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const izly = await startIzlyPay({
    key: "c2VjcmV0",
    appIdentifier: "campus",
    now: () => systemClock.now(),
    statuses: { waiting: 0, paid: 1, refused: 2, abandoned: 3 },
    callbackUrl: new URL("/payments/IZLY/notification", box.ready.http).href,
  });
  t.after(izly.close);
  const { balance: before } = await fetchUser(box);
  const { page, picture, assertAccessible } = await openConsole(t, box, {}, "/admin/payments/contracts");
  const form = page.getByRole("dialog");
  const press = (name: string) => form.getByRole("button", { name }).click();
  const visitIzly = async (name: string) => {
    await form.getByRole("link", { name: say("fr", "contracts.proof.open") }).click();
    await page.getByRole("button", { name, exact: true }).click();
  };
  await page.getByRole("button", { name: say("fr", "contracts.add") }).click();
  await form.getByRole("combobox", { name: say("fr", "contracts.provider") }).click();
  await page.getByRole("option", { name: "IZLY" }).click();
  await form.getByLabel(say("fr", "admin.name"), { exact: true }).fill("IZLY");
  await form.getByLabel("Adresse de l'API").fill(izly.url);
  await form.getByLabel("Identifiant de l'application").fill("campus");
  await form.getByLabel("Clé secrète").fill("c2VjcmV0");
  await press(say("fr", "contracts.add"));
  await form.getByLabel(say("fr", "contracts.proof.login")).fill("amelie");
  await picture("izly-start");
  await press(say("fr", "contracts.proof.start"));
  await visitIzly("Cancel");
  await press(say("fr", "contracts.proof.canceled"));
  await form.getByLabel(/Je vois le débit/).waitFor();
  await visitIzly("Pay");
  await form.getByLabel(/Je vois le débit/).check();
  await picture("izly-debited");
  await assertAccessible();
  await press(say("fr", "contracts.proof.debited"));
  await form.getByText(/signifie payé/).waitFor();
  await form.getByLabel(say("fr", "contracts.offered")).check();
  await press(say("fr", "page.save"));
  await page.getByText(say("fr", "contracts.mode.live"), { exact: true }).waitFor();

  const phone = await openPortalAsAmelie(t, box, { size: "phone" });
  const topUp = phone.page.getByRole("button", { name: /Ajouter 5,00/ });
  await tab(phone.page, "portal.account").click();
  await topUp.click();
  await phone.page.getByRole("button", { name: "Pay", exact: true }).click();
  await waitForAmount(phone.page.getByText(/5,00\s€ ajoutés/));
  await phone.picture("izly-paid");
  await topUp.click();
  await phone.page.getByRole("button", { name: "Pay", exact: true }).waitFor();
  await izly.refuse(izly.payments.at(-1)?.id ?? 0);
  await untilEqual(
    "a finding",
    async () => (await box.client.call("GET /api/v1/payment-findings", {})).total,
    1,
  );

  await page.goto(new URL("/admin/payments", box.ready.http).href);
  await page.getByRole("link", { name: say("fr", "payments.findings.open"), exact: true }).click();
  await form.getByLabel(say("fr", "payments.settle.unpaid")).check();
  await form.getByLabel(say("fr", "admin.credit.reason")).fill("Solde insuffisant");
  await picture("izly-unknown");
  await press(say("fr", "payments.settle.dismiss"));
  await page.getByText(say("fr", "payments.settle.dismissed")).waitFor();
  assert.equal((await fetchUser(box)).balance, before + 60_000);
});
