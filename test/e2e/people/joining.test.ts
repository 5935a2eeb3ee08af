// Tests on a real box that a person with two accounts has one afterwards, with the money, card and history of both.
import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { addPerson, printJob, until } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import {
  fetchUser,
  releaseWithCard,
  returnToIdleScreen,
  startHall,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";

const card = "04A1B2";

/** As "hugo", Hugo Petit has printed one document and has another waiting. His second account is "hpetit". */
async function startWithTwoAccounts(t: TestContext) {
  const { box } = await startHall(t);
  await addPerson(box, { login: "hugo", name: "Hugo Petit", card });
  await box.client.call("POST /api/v1/users", { body: { login: "hpetit", name: "Hugo Petit" } });
  await printJob(box.ready.ipp, buildCalibrationPdf("First"), "hugo", "First");
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box, card);
  await waitForEndedJobs(box);
  // Otherwise his next tap may come so soon that it counts as the same one.
  await returnToIdleScreen(box);
  await printJob(box.ready.ipp, buildCalibrationPdf("Second"), "hugo", "Second");
  await waitForPricedJobs(box, 1);
  return { box, old: await fetchUser(box, "hugo") };
}

test("after `quoin user join`, the card prints what waited, and history, export and erasure cover both", async (t) => {
  const { box, old } = await startWithTwoAccounts(t);
  const call = box.client.call.bind(box.client);
  const socket = { socketPath: join(box.data, "quoin.sock") };
  const { json: preview } = await requestApi(socket, "POST", "/api/v1/previews/users/hugo/join", {
    headers: { "accept-language": "en" },
    body: { into: "hpetit" },
  });
  assert.partialDeepStrictEqual(preview, {
    harms: [],
    lines: [
      { sentence: "1 account is joined to another", summary: "Hugo Petit: hugo → hpetit" },
      { sentence: "1 waiting document goes with it" },
      { sentence: "2 people's credit changes" },
    ],
  });
  assert.partialDeepStrictEqual(await box.quoin("user", "join", "hugo", "hpetit"), {
    own: old.own,
    cards: 1,
  });
  assert.equal((await fetchUser(box, old.id)).login, "hpetit");
  assert.deepEqual((await call("GET /api/v1/users", { query: { left: true } })).users, []);

  await releaseWithCard(box, card);
  const listTitles = async () =>
    (await call("GET /api/v1/jobs", { query: { ended: "true", user: "hpetit" } })).jobs.map(
      ({ title }) => title,
    );
  await until("the second print", async () => (await listTitles()).includes("Second") || undefined);
  assert.deepEqual(await listTitles(), ["Second", "First"]);
  const params = { login: "hpetit" };
  const { balance } = await fetchUser(box, "hpetit");
  const { rows } = await call("GET /api/v1/ledger/statements/{login}", { params, query: {} });
  assert.deepEqual(
    rows.map(({ kind }) => kind),
    ["charge", "adjustment", "adjustment", "charge", "top-up"],
  );
  const { entries } = await call("GET /api/v1/users/{login}/timeline", { params, query: {} });
  assert.equal(entries.filter(({ state }) => state === "printed").length, 2);
  assert.match((await requestApi(socket, "GET", "/api/v1/users/hpetit/data")).text, /First.*Second/s);

  const paidOut = await requestApi(socket, "POST", "/api/v1/users/hpetit/adjustments", {
    headers: { "idempotency-key": "paid-out" },
    body: { amount: -balance, reason: "paid out" },
  });
  assert.equal(paidOut.status, 200, paidOut.text);
  await box.quoin("privacy", "erase", "hpetit", "--yes");
  const readLedger = async () => (await requestApi(socket, "GET", "/api/v1/ledger/rows")).text;
  await until("the erasure of the ledger", async () => !(await readLedger()).includes("hpetit") || undefined);
  assert.match(await readLedger(), /users joined/);
  assert.doesNotMatch(await readLedger(), /hugo|First|Second/i);
});

test("the console joins two accounts after showing what that changes", {
  skip: needs("window"),
  timeout,
}, async (t) => {
  const { box, old } = await startWithTwoAccounts(t);
  const { page, picture } = await openConsole(t, box, {}, "/admin/accounts/hugo");
  await page
    .getByRole("button", { name: say("fr", "page.more-acts") })
    .first()
    .click();
  await page.getByRole("menuitem", { name: say("fr", "admin.join") }).click();
  await page.getByPlaceholder(say("fr", "admin.person.search")).fill("hpetit");
  await page.getByRole("option", { name: "Hugo Petit (hpetit)" }).click();
  await page.getByText("1 compte est fusionné avec un autre").waitFor();
  await picture("join-accounts");
  await page.getByRole("button", { name: say("fr", "admin.join.act") }).click();
  await untilEqual("the account that stays", async () => (await fetchUser(box, "hugo")).login, "hpetit");
  assert.equal((await fetchUser(box, "hugo")).own, old.own);
});
