// Tests on a real box that a leaver and the newcomer who gets their login stay two people.
import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { mainBoxOf, printJob, until } from "../support/box-process.ts";
import { fetchUser, startHall, tapCard, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

/** John Smith gets a card and a delegation, sends a document and leaves. Jane Smith then gets his address. */
async function replaceJohn(t: TestContext) {
  const { box } = await startHall(t);
  const call = box.client.call.bind(box.client);
  await call("PUT /api/v1/sources/{source}", { params: { source: "entra" }, body: { scim: {} } });
  const client = {
    url: mainBoxOf(box).ready.http,
    token: String((await box.quoin("sources", "scim", "entra", "--new-token"))["token"]),
  };
  // The box would apply a push by itself, but only after a pause. A run of its own may be under way.
  const apply = () => box.quoin("sources", "run", "entra").catch(() => undefined);
  const hire = async (displayName: string) => {
    const body = { userName: "jsmith@office.example", displayName };
    const { json } = await requestApi(client, "POST", "/scim/v2/Users", { body });
    const { id } = await until("the account", async () => {
      await apply();
      const user = await fetchUser(box, "jsmith").catch(() => undefined);
      return user?.closed ? undefined : user;
    });
    return { id, pushed: String(json.id) };
  };
  const john = await hire("John Smith");
  await call("POST /api/v1/users/{login}/cards", {
    params: { login: "jsmith" },
    body: { number: "0BADCAFE" },
  });
  await call("PUT /api/v1/users/{login}/delegations/{to}", {
    params: { login: "amelie", to: "jsmith" },
    body: {},
  });
  await printJob(box.ready.ipp, buildCalibrationPdf("Memo"), "jsmith", "Memo");
  await waitForPricedJobs(box, 1);
  await tapCard(box, "0BADCAFE");
  await requestApi(client, "DELETE", `/scim/v2/Users/${john.pushed}`);
  await until("John's leaving", async () => {
    await apply();
    return (await fetchUser(box, john.id)).closed ? true : undefined;
  });
  const jane = await hire("Jane Smith");
  const listChanges = async (about?: string) =>
    (await call("GET /api/v1/audit/changes", { query: about ? { about } : {} })).entries;
  await until("Jane in the ledger", async () => (await listChanges(jane.id))[0]);
  await waitForEndedJobs(box);
  const download = async (id: string): Promise<string> =>
    (await requestApi({ socketPath: join(box.data, "quoin.sock") }, "GET", `/api/v1/users/${id}/data`)).text;
  return { box, call, john, jane, listChanges, download };
}

test("a leaver's changes, sign-ins, jobs and data stay theirs when a newcomer gets the login", async (t) => {
  const { call, john, jane, listChanges, download } = await replaceJohn(t);
  const naming = async (name: string): Promise<string[]> =>
    (await listChanges()).filter(({ sentence }) => sentence.includes(name)).map(({ act }) => act);
  const johnsActs = [
    "user closed",
    "job deleted",
    "user left",
    "delegation given",
    "card added",
    "user added",
  ];
  assert.deepEqual([await naming("John Smith"), await naming("Jane Smith")], [johnsActs, ["user added"]]);
  const actsAbout = async (about: string) => (await listChanges(about)).map(({ act }) => act);
  assert.deepEqual([await actsAbout(john.id), await actsAbout("jsmith")], [johnsActs, ["user added"]]);

  const signIns = async (by: string) => (await call("GET /api/v1/audit/sign-ins", { query: { by } })).entries;
  assert.match(
    (await until("John's sign-in", async () => (await signIns(john.id))[0])).sentence,
    /John Smith/,
  );
  assert.deepEqual(await signIns("jsmith"), []);

  const [job] = (await call("GET /api/v1/jobs", { query: { ended: "true" } })).jobs;
  assert.deepEqual([job?.userName, job?.userId], ["John Smith", john.id]);
  const { users } = await call("GET /api/v1/users", { query: { left: true, search: "smith" } });
  assert.deepEqual(
    users.map(({ id, balance }) => [id, balance]),
    [[john.id, 0]],
  );
  assert.deepEqual(
    (await call("GET /api/v1/users/{login}/delegations", { params: { login: "amelie" } })).given,
    [],
  );

  assert.doesNotMatch(await download(jane.id), /card added|user closed|John/);
  const johnsData = await download(john.id);
  assert.deepEqual([/card added/.test(johnsData), johnsData.match(/user added/g)?.length], [true, 1]);
});

for (const erased of ["john", "jane"] as const)
  test(`erasing ${erased} takes the shared login out of that person's audit rows alone`, async (t) => {
    const { box, listChanges, ...site } = await replaceJohn(t);
    await box.quoin("privacy", "erase", site[erased].id, "--yes");
    const logins = await until("the erasure of the ledger", async () => {
      const added = (await listChanges()).filter(({ act }) => act === "user added").slice(0, 2);
      return added.some(({ about }) => about === "") ? added.map(({ about }) => about) : undefined;
    });
    assert.deepEqual(logins, erased === "john" ? ["jsmith", ""] : ["", "jsmith"]);
    const other = await fetchUser(box, site[erased === "john" ? "jane" : "john"].id);
    assert.deepEqual([other.login, other.name], ["jsmith", erased === "john" ? "Jane Smith" : "John Smith"]);
  });
