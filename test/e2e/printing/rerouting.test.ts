// Tests the page of a jammed printer: its tabs, the request for a repair, and sending its documents elsewhere.

import assert from "node:assert/strict";
import { test } from "node:test";
import { mustRequest } from "#test/daemon/http/lesser-roles/school.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { pagesOn, sendThesis } from "../support/finish-fixture.ts";
import { fetchUser, waitForEndedJobs } from "../support/hall.ts";
import { startTwoPrinters } from "../support/rerouting-fixture.ts";

test("a jammed printer's console page moves two jobs to another printer, and lists a confidential one as not movable", {
  skip: needs("window"),
  timeout,
}, async (t) => {
  const { box, hall, library, call, jam, signIn } = await startTwoPrinters(t);
  const jobs = [await sendThesis(box, 4), await sendThesis(box, 1), await sendThesis(box, 3)];
  const amelie = await signIn("amelie");
  await mustRequest(amelie, `PATCH me/jobs/${jobs[2]}`, { confidential: true });
  await call("PUT printers/hall", { uri: hall.uri, comment: "B+2 &bcc=x", cleared: true });
  await jam(...jobs.slice(0, 2));
  await mustRequest(amelie, `POST me/jobs/${jobs[2]}/release`, { printer: "hall", shown: 3 * 500 });
  const { page, assertAccessible, picture } = await openConsole(
    t,
    box,
    {},
    "/admin/printers/hall?tab=waiting",
  );
  const tabs = page.getByRole("navigation", { name: "hall" });
  const drawer = page.getByRole("dialog");
  await tabs.getByRole("link", { name: /^En attente ?3$/ }).waitFor();
  const row = page.getByRole("link", { name: "•••" });
  assert.equal(await row.getAttribute("href"), `?tab=waiting&open=${jobs[2]}`);

  await page.getByRole("button", { name: "Demander un dépannage" }).click();
  const mail = new URL(String(await drawer.getByRole("link").getAttribute("href"))).searchParams;
  assert.deepEqual([...mail.keys()], ["subject", "body"]);
  assert.match(String(mail.get("body")), /Lieu.: hall, B\+2 &bcc=x\r\nPanne.: bourrage \(media-jam/);
  await drawer.getByRole("button", { name: "Fermer" }).click();

  const send = { name: /Envoyer 2.documents à library/ };
  await page.getByRole("button", send).click();
  await drawer.getByText("Confidentiel").waitFor();
  await picture("admin-rerouting");
  if (isSweep) await assertAccessible();
  await drawer.getByRole("button", send).click();
  await drawer.getByRole("status").getByText("2 documents envoyés à library").waitFor();
  await drawer.getByRole("status").getByText("Confidentiel").waitFor();
  hall.resume();
  await waitForEndedJobs(box, 4);
  assert.deepEqual(pagesOn(hall), [1, 2, 1, 2, 3]);
  assert.deepEqual(pagesOn(library), [3, 4, 1]);
  assert.equal((await fetchUser(box)).balance, 50_000 - 5 * 500 - 3 * 200);
  assert.match(JSON.stringify(await mustRequest(amelie, "GET me/messages")), /library/);

  await drawer.getByRole("button", { name: "Fermer" }).click();
  await tabs.getByRole("link", { name: "Impressions" }).click();
  await waitForAmount(page.getByRole("cell", { name: "0,15" }));
  for (const name of ["Thesis", "•••"]) assert.equal(await page.getByRole("link", { name }).count(), 1, name);
  await tabs.getByRole("link", { name: "Terminal" }).click();
  await page.getByRole("link", { name: "Modifier le terminal" }).waitFor();
});
