// Tests who sees which visitors in the console's list.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { password } from "#test/daemon/http/api-fixture.ts";
import { fetchEndedJobs, type TestBox, until } from "../support/box-process.ts";
import { ApiBrowser, outcomeOf } from "../support/browser/api-browser.ts";
import { startHall, waitForPricedJobs } from "../support/hall.ts";

async function signInWithRole(box: TestBox, login: string, role: "administrator" | "cashier", site?: string) {
  const params = { login };
  await box.client.call("POST /api/v1/users", { body: { login } });
  await box.client.call("PUT /api/v1/users/{login}/password", { params, body: { password } });
  const body = { roles: [role], ...(site && { scope: { sites: [site] } }) };
  await box.client.call("PATCH /api/v1/users/{login}", { params, body });
  const browser = new ApiBrowser(box);
  assert.equal(await browser.signIn(login), "done");
  return browser;
}

async function beginVisit(box: TestBox): Promise<{ browser: ApiBrowser; login: string }> {
  const browser = new ApiBrowser(box);
  assert.equal(outcomeOf(await browser.send("POST", "visits")), "done");
  return { browser, login: (await browser.send("GET", "session")).json.login };
}

async function listVisitors(operator: ApiBrowser): Promise<{ logins: string[]; owed: number }> {
  const answer = await operator.send("GET", "visitors");
  assert.equal(outcomeOf(answer), "done");
  const logins = answer.json.visitors.map(({ login }: { login: string }) => login).sort();
  return { logins, owed: answer.json.owed };
}

test("a cashier sees all visitors, and a site's administrator sees and refunds only that site's", async (t) => {
  const { box, printer } = await startHall(t);
  const { client } = box;
  await box.quoin("settings", "set", "visits.open=true");
  for (const [name, site] of [
    ["hall", "north"],
    ["annex", "south"],
  ] as const)
    await client.call("PUT /api/v1/printers/{printer}", {
      params: { printer: name },
      body: { uri: printer.uri, site },
    });
  await client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "school" },
    body: { mode: "pull", printers: ["hall", "annex"] },
  });
  const north = await signInWithRole(box, "nadia", "administrator", "north");
  const south = await signInWithRole(box, "simon", "administrator", "south");
  const cashier = await signInWithRole(box, "carla", "cashier");

  const [prints, chooses, idle] = [await beginVisit(box), await beginVisit(box), await beginVisit(box)];
  assert.equal(outcomeOf(await chooses.browser.send("PATCH", "me/visit", { printer: "annex" })), "done");
  const params = { login: prints.login };
  await client.call("POST /api/v1/users/{login}/top-ups", {
    params,
    once: "cash-of-visitor",
    body: { amount: money(10_000), reason: "cash" },
  });
  assert.equal(
    outcomeOf(
      await prints.browser.send("POST", "me/documents?title=Ticket.pdf", buildCalibrationPdf("Ticket")),
    ),
    "done",
  );
  const [job] = await waitForPricedJobs(box, 1);
  await client.call("POST /api/v1/jobs/{job}/release", {
    params: { job: job?.id ?? "" },
    once: "release-of-visitor",
    body: { printer: "hall" },
  });
  await until("the print", async () => (await fetchEndedJobs(box))[0]);
  const { id } = await client.call("GET /api/v1/users/{login}", { params });
  await client.call("DELETE /api/v1/users/{login}", { params });

  const all = [prints, chooses, idle].map(({ login }) => login).sort();
  assert.deepEqual(await listVisitors(cashier), { logins: all, owed: 7_000 });
  assert.equal((await cashier.send("GET", `users/${id}`)).status, 403);
  assert.deepEqual(await listVisitors(north), { logins: [prints.login], owed: 7_000 });
  assert.deepEqual(await listVisitors(south), { logins: [chooses.login], owed: 0 });
  assert.equal((await south.send("GET", `users/${id}`)).status, 404);
  const payOut = { people: [{ id, amount: 7_000 }], reference: "cash" };
  await south.send("POST", "pay-outs", payOut);
  assert.equal((await listVisitors(cashier)).owed, 7_000, "another site's administrator pays nothing out");
  assert.equal((await north.send("POST", "pay-outs", payOut)).json.paid, 1);
  assert.equal((await listVisitors(north)).owed, 0);
});
