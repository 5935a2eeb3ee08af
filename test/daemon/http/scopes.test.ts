// Tests operators who are limited to a scope, such as one site. To them, the users, jobs and money outside
// that scope appear not to exist.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { QueueName, UserId } from "#domain/ids.ts";
import { buildDocumentFacts, byBox, jobOf } from "../state/school.ts";
import {
  type ApiAnswer,
  type Endpoint,
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
} from "./api-fixture.ts";

const by = { kind: "operator", name: "cli" } as const;

/** Sets up Lea in Lyon and Tom in Paris, each with five euros and a held job. */
async function startTwoSites(): Promise<ServedBox> {
  const it = await startFurnishedApi();
  for (const [n, [login, site, department]] of Object.entries([
    ["lea", "lyon", "maths"],
    ["tom", "paris", "letters"],
  ])) {
    const user = `u-${login}` as UserId;
    it.box.world.must({
      name: "add-user",
      by,
      user,
      login: login ?? "",
      displayName: login ?? "",
      limited: true,
      site: site ?? "",
      department: department ?? "",
    });
    const header = { "idempotency-key": `top-up-of-${login}` };
    await requestApi(it.web, "POST", `/api/v1/users/${login}/top-ups`, {
      body: { amount: 50_000, reason: "cash" },
      headers: header,
    });
    const job = {
      ...jobOf(`j${Number(n) + 1}`, buildDocumentFacts(1), "proven", user),
      queue: "main" as QueueName,
    };
    it.box.world.must({ name: "accept-job", by: byBox, job });
  }
  return it;
}

const logins = ({ json }: ApiAnswer): string[] => json.users.map(({ login }: { login: string }) => login);

async function assertSeesLyonOnly(endpoint: Endpoint): Promise<void> {
  assert.deepEqual(logins(await requestApi(endpoint, "GET", "/api/v1/users")), ["lea"]);
  assert.deepEqual(logins(await requestApi(endpoint, "GET", "/api/v1/users?search=tom")), []);
  assert.equal((await requestApi(endpoint, "GET", "/api/v1/users/lea")).json.login, "lea");
  for (const path of ["users/tom", "users/tom/timeline", "ledger/statements/tom", "jobs/2"])
    assert.equal((await requestApi(endpoint, "GET", `/api/v1/${path}`)).status, 404, path);
  const jobs = (await requestApi(endpoint, "GET", "/api/v1/jobs")).json.jobs as { id: string }[];
  assert.deepEqual(
    jobs.map(({ id }) => id),
    ["j1"],
  );
  const entries = (await requestApi(endpoint, "GET", "/api/v1/ledger/entries")).json.entries as {
    login: string;
  }[];
  assert.deepEqual(
    entries.map(({ login }) => login),
    ["lea"],
  );
  const { days } = (await requestApi(endpoint, "GET", "/api/v1/overview")).json;
  assert.equal(days.at(-1).paidIn, 50_000, "nor what was paid in elsewhere");
}

test("a site's manager can see and change only that site's data", async () => {
  await using it = await startTwoSites();
  const endpoint = await signInBrowser(it, "paul", ["administrator"], { sites: ["lyon"] });
  await assertSeesLyonOnly(endpoint);
  const credit = { body: { amount: 100, reason: "cash" } };
  const pay = (login: string): Promise<ApiAnswer> =>
    requestApi(endpoint, "POST", `/api/v1/users/${login}/top-ups`, {
      ...credit,
      headers: { "idempotency-key": `once-for-${login}` },
    });
  assert.equal((await pay("lea")).status, 200);
  assert.equal((await pay("tom")).status, 404);
  assert.equal((await requestApi(endpoint, "DELETE", "/api/v1/jobs/2")).status, 404);
  const added = await requestApi(endpoint, "POST", "/api/v1/users", { body: { login: "eve" } });
  assert.equal(added.json.site, "lyon", "whom they add is there");
  assert.equal(
    (await requestApi(endpoint, "PUT", "/api/v1/prices/default", { body: { mono: 1 } })).status,
    403,
  );
});

test("a department's head sees its people only while named as its head", async () => {
  await using it = await startTwoSites();
  const endpoint = await signInBrowser(it, "hanna", ["department-head"]);
  assert.deepEqual(logins(await requestApi(endpoint, "GET", "/api/v1/users")), []);
  const manager = "u-hanna" as UserId;
  it.box.world.must({ name: "set-unit", by, unit: { kind: "department", name: "maths", manager } });
  await assertSeesLyonOnly(endpoint);
  assert.equal(
    (await requestApi(endpoint, "PATCH", "/api/v1/users/lea", { body: { name: "Léa" } })).status,
    403,
  );
});

test("the session response lists its user's permissions", async () => {
  await using it = await startFurnishedApi();
  const permissions = async (login: string, roles: Parameters<typeof signInBrowser>[2]): Promise<string[]> =>
    (await requestApi(await signInBrowser(it, login, roles), "GET", "/api/v1/session")).json.permissions;
  assert.deepEqual(await permissions("amelie", []), []);
  const cashier = await permissions("carl", ["cashier"]);
  assert.ok(cashier.includes("money.add") && !cashier.includes("people.change"));
  assert.ok((await permissions("bernard", ["administrator"])).includes("cluster.change"));
  assert.deepEqual(await permissions("api", ["cashier"]), cashier, "a login is no program's");
});

test("a delegate can access the delegating user's documents in the portal until the delegation ends", async () => {
  await using it = await startTwoSites();
  const lea = await signInBrowser(it, "lea");
  const tom = await signInBrowser(it, "tom");
  const shared = async (): Promise<{ id: string; owner: string }[]> =>
    (await requestApi(tom, "GET", "/api/v1/me/shared-jobs")).json.jobs;
  assert.deepEqual(await shared(), []);
  const until = new Date(it.box.deps.clock.now() + 86_400_000).toISOString().slice(0, 10);
  const given = await requestApi(lea, "PUT", "/api/v1/me/delegations/tom", { body: { until } });
  assert.deepEqual(
    [given.json.given.map(({ login }: { login: string }) => login), given.json.received],
    [["tom"], []],
    given.text,
  );
  assert.deepEqual(
    (await shared()).map(({ id, owner }) => [id, owner]),
    [["j1", "lea"]],
  );
  await requestApi(lea, "PATCH", "/api/v1/me/jobs/1", { body: { confidential: true } });
  assert.deepEqual(await shared(), [], "what she keeps to herself");
  await requestApi(lea, "PATCH", "/api/v1/me/jobs/1", { body: { confidential: false } });
  assert.equal((await requestApi(lea, "DELETE", "/api/v1/me/delegations/tom")).status, 200);
  assert.deepEqual(await shared(), []);
  assert.equal(
    (await requestApi(tom, "PUT", "/api/v1/me/delegations/nobody", { body: { until } })).status,
    404,
  );
});

test("a technician sees the report about printers and no report about people, a department's head the other way round", async () => {
  await using it = await startFurnishedApi();
  const seen = async (endpoint: Endpoint): Promise<readonly number[]> =>
    Promise.all(
      ["operations", "alerts", "operations/file?as=csv", "users"].map(
        async (path) => (await requestApi(endpoint, "GET", `/api/v1/reports/${path}`)).status,
      ),
    );
  assert.deepEqual(await seen(await signInBrowser(it, "tech", ["technician"])), [200, 200, 200, 403]);
  assert.deepEqual(await seen(await signInBrowser(it, "head", ["department-head"])), [403, 403, 403, 200]);
});
