// Tests offers to move a job to a cheaper printer. A user's computer requests such an offer with the
// computer's own access key. The moved job keeps its options, and the access key gives access to no other
// job.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId, UserId } from "#domain/ids.ts";
import { requestApi, type ServedBox, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

async function setUpOffice() {
  const it = await startFurnishedApi();
  const put = (path: string, body: unknown) => requestApi(it.web, "PUT", `/api/v1/${path}`, { body });
  for (const response of [
    await put("prices/dear", { mono: 5_000, color: 9_000 }),
    await put("printers/desk", { uri: "counted:/pc-1/Laser", price: "dear" }),
    await put("queues/main", { mode: "pull", printers: ["hall", "desk"] }),
  ])
    assert.equal(response.status, 200, response.text);
  const made = await requestApi(it.web, "POST", "/api/v1/api-keys", {
    body: { name: "pc-1", scopes: ["counting"] },
  });
  const key = { url: it.api.addresses.http, token: made.json.token as string };
  return { it, key };
}

const offerOf = (key: ServedBox["web"], options = "") =>
  requestApi(
    key,
    "POST",
    `/api/v1/print-offers?server=pc-1&printer=Laser&login=ann&title=Course&copies=30&sides=two-sided-long-edge&options=${options}`,
    {
      raw: "document",
      headers: { "content-type": "application/octet-stream" },
    },
  );

test("a job moved to a cheaper printer keeps its copies and duplex options", async () => {
  const { it, key } = await setUpOffice();
  await using _it = it;
  const { job } = (await offerOf(key)).json;
  const { ticket } = it.box.deps.accounting.query({ name: "job", id: job }) ?? {};
  assert.deepEqual([ticket?.copies, ticket?.sides], [30, "two-sided-long-edge"]);
  assert.equal((await requestApi(key, "GET", `/api/v1/print-offers/${job}`)).json.state, "waiting");
  assert.equal((await requestApi(key, "DELETE", `/api/v1/print-offers/${job}`)).json.state, "declined");
});

test("a workstation's API key cannot delete a user's job", async () => {
  const { it, key } = await setUpOffice();
  await using _it = it;
  const ann = it.box.deps.accounting.query({ name: "user-by-login", login: "ann" })?.id as UserId;
  const { id } = it.box.hold("Letter", ann);
  assert.equal((await requestApi(key, "DELETE", `/api/v1/print-offers/${id}`)).status, 404);
  assert.ok(it.box.deps.accounting.query({ name: "job", id: id as JobId }));
});

test("no cheaper printer is offered for a job whose options cannot be carried over", async () => {
  const { it, key } = await setUpOffice();
  await using _it = it;
  for (const options of ["page-set=odd", "number-up=3"])
    assert.deepEqual((await offerOf(key, options)).json, {}, options);
  assert.deepEqual(it.box.deps.accounting.query({ name: "jobs", held: true }), []);
});

test("a workstation's API key cannot list printers, queues or people, or delete anything", async () => {
  const { it, key } = await setUpOffice();
  await using _it = it;
  for (const path of ["printers", "queues", "users", "jobs", "status"])
    assert.equal((await requestApi(key, "GET", `/api/v1/${path}`)).status, 403);
  for (const path of ["printers/desk", "queues/main"])
    assert.equal((await requestApi(key, "DELETE", `/api/v1/${path}`)).status, 403);
});

test("somebody who prints for free is offered no cheaper printer", async () => {
  const { it, key } = await setUpOffice();
  await using _it = it;
  const saved = await requestApi(it.web, "PUT", "/api/v1/rights/*", { body: { ticks: { free: true } } });
  assert.equal(saved.status, 200, saved.text);
  assert.deepEqual((await offerOf(key)).json, {});
});
