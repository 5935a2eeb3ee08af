// Tests that a role which is limited to a site holds for tills, terminals and the status too, and that
// auditors read tills.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type ApiAnswer, type Endpoint, requestApi, signInBrowser, startTestApi } from "./api-fixture.ts";
import type { LesserCaller } from "./lesser-roles/callers.ts";
import { furnishSchool, mustRequest } from "./lesser-roles/school.ts";

const north = { sites: ["north"] };
const administratorOfNorth: LesserCaller = {
  name: "",
  powers: [],
  isLimited: true,
  roles: ["administrator"],
  scope: north,
};

let requests = 0;
const post = (endpoint: Endpoint, path: string, body: object): Promise<ApiAnswer> =>
  requestApi(endpoint, "POST", `/api/v1/${path}`, {
    body,
    headers: { "idempotency-key": `request-${++requests}` },
  });

const namesOf = (things: readonly { name: string }[]): string[] => things.map(({ name }) => name);

test("a site's administrator can neither read nor reverse another site's payments at a shared till", async () => {
  await using served = await startTestApi();
  const { caller } = await furnishSchool(served, administratorOfNorth);
  await mustRequest(caller, "POST tills/annex/payments", { login: "nora", amount: 700 });
  const { lines } = await mustRequest(caller, "GET tills/annex/lines");
  assert.deepEqual(
    lines.flatMap(({ login }: { login?: string }) => login ?? []),
    ["nora"],
  );
  const [annex] = (await mustRequest(caller, "GET tills")).tills;
  assert.deepEqual(namesOf(annex.receipts), ["nora"]);
  assert.equal((await requestApi(caller, "GET", "/api/v1/tills/annex/receipts?receipt=annex-1")).status, 404);
  const [theirs] = (await mustRequest(served.socket, "GET tills/annex/receipts?receipt=annex-1")).receipts;
  for (const path of ["reversals", "receipts"])
    assert.equal((await post(caller, `tills/annex/${path}`, { payment: theirs.id })).status, 404, path);
  assert.equal((await post(caller, "tills/annex/count", { cash: 0 })).json.code, "till-open");
  assert.equal((await post(caller, "tills/annex/deposits", { cash: 100 })).json.code, "till-open");
  await mustRequest(caller, "POST tills/annex/reversals", { payment: annex.receipts[0].id });
});

test("a site's administrator cannot see a till at another site's box", async () => {
  await using served = await startTestApi();
  const { caller } = await furnishSchool(served, administratorOfNorth);
  await mustRequest(served.socket, "PUT sites/south", { boxes: [served.box.deps.box] });
  assert.deepEqual((await mustRequest(caller, "GET tills")).tills, []);
  assert.equal((await post(caller, "tills/desk/opening", { float: 0 })).status, 404);
  assert.equal((await post(caller, "tills/annex/payments", { login: "nora", amount: 700 })).status, 404);
});

test("a site's operator sees and uses the printers, terminals and orders of that site only", async () => {
  await using served = await startTestApi();
  const { caller, ids } = await furnishSchool(served, { ...administratorOfNorth, roles: ["operator"] });
  for (const name of ["hall", "southern-laser"])
    served.box.conditions.set(name, { name, state: "idle", reasons: [] });
  const status = await mustRequest(caller, "GET status");
  assert.deepEqual([namesOf(status.printers), status.jobs.orders], [["hall"], 3]);
  assert.deepEqual(namesOf((await mustRequest(caller, "GET terminals")).terminals), ["hall"]);
  assert.deepEqual((await mustRequest(caller, "GET queues")).queues[0].printers, ["hall"]);
  assert.equal((await post(caller, "terminals/southern-door/card-readings", {})).status, 404);
  const { id } = served.box.hold("Essay", ids.nora);
  assert.equal((await post(caller, `jobs/${id}/release`, { printer: "southern-laser" })).status, 404);
  await mustRequest(caller, `POST jobs/${id}/release`, { printer: "hall" });
});

test("an auditor can read tills, closings and discrepancies, but change nothing", async () => {
  await using served = await startTestApi();
  await furnishSchool(served, administratorOfNorth);
  await mustRequest(served.socket, "POST tills/annex/count", { cash: 115_000 });
  const auditor = await signInBrowser(served, "audrey", ["auditor"]);
  assert.deepEqual(namesOf((await mustRequest(auditor, "GET tills")).tills), ["annex", "desk"]);
  const differencesOf = async (till: string): Promise<number[]> =>
    (await mustRequest(auditor, `GET tills/${till}/lines?closings=true`)).lines.map(
      ({ difference }: { difference: number }) => difference,
    );
  assert.deepEqual([await differencesOf("annex"), await differencesOf("desk")], [[-5_000], [0]]);
  assert.equal((await post(auditor, "tills/desk/opening", { float: 0 })).status, 403);
});

test("scans of another site's people and scanners are hidden, and a technician reads no scan's name", async () => {
  await using served = await startTestApi();
  const { caller, ids } = await furnishSchool(served, administratorOfNorth);
  await mustRequest(served.socket, "PUT scanning/scanners/near", { terminal: "hall" });
  await mustRequest(served.socket, "PUT scanning/scanners/far", { terminal: "southern-door" });
  const scans = [
    { name: "nora.pdf", scanner: "far", owner: ids.nora },
    { name: "sam.pdf", scanner: "near", owner: ids["southern-sam"] },
    { name: "near.pdf", scanner: "near" },
    { name: "far.pdf", scanner: "far" },
  ].map((scan, n) => ({ ...scan, id: `01900000-0000-7000-8000-00000000000${n}`, at: 0, bytes: 1 }));
  const assigned: string[] = [];
  const assign = async (id: string) => scans[assigned.push(id)];
  Object.assign(served.box.deps, { scans: { ...served.box.deps.scans, all: () => scans, assign } });
  const seen = (await mustRequest(caller, "GET scans")).scans as { name: string; scanner: string }[];
  assert.deepEqual(
    seen.map(({ name, scanner }) => `${scanner} ${name}`),
    ["far nora.pdf", "near •••"],
  );
  assert.deepEqual(namesOf((await mustRequest(caller, "GET scanning")).scanners), ["near"]);
  const claim = await requestApi(caller, "PUT", `/api/v1/scans/${scans[3]?.id}/owner`, {
    body: { login: "ally" },
  });
  assert.deepEqual([claim.status, assigned], [404, []]);
  const technician = await signInBrowser(served, "theo", ["technician"]);
  assert.deepEqual(new Set(namesOf((await mustRequest(technician, "GET scans")).scans)), new Set(["•••"]));
});
