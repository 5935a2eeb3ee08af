// Tests that what a site's administrator sets up gives them no right, money or name from outside that site.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import type { QueueName } from "#domain/ids.ts";
import type { CopierPoint } from "#features/copiers/copier-controller.ts";
import { partial } from "#test/fakes/partial.ts";
import { requestApi, signInBrowser, startTestApi } from "../api-fixture.ts";
import { furnishSchool, mustRequest } from "../lesser-roles/school.ts";

const served = await startTestApi();
after(() => served[Symbol.asyncDispose]());
const { caller, ids } = await furnishSchool(served, {
  name: "actor",
  powers: [],
  isLimited: true,
  roles: ["administrator"],
  scope: { sites: ["north"] },
});
const south = await signInBrowser(served, "southern-sue", ["administrator"], { sites: ["south"] });
const asOwner = (line: string, body?: object) => mustRequest(served.socket, line, body);
const asNorth = (line: string, body?: object) => mustRequest(caller, line, body);

async function assertRefused(
  line: string,
  body?: object,
  sentence = /whole place/,
  endpoint = caller,
): Promise<void> {
  const [method = "", path = ""] = line.split(" ");
  const { status, text } = await requestApi(endpoint, method, `/api/v1/${path}`, { body });
  assert.equal(status, 403, `${line} ${JSON.stringify(body)}: ${text}`);
  assert.match(text, sentence, line);
}

test("what belongs to the whole place is refused with a sentence that says so", async () => {
  await assertRefused("PUT transfers", { open: false });
  await assertRefused("PUT prices/default", { mono: 0 });
  await assertRefused("DELETE queues/main");
  assert.equal((await asNorth("GET queues")).queues[0].shared, true);
  assert.equal((await asOwner("GET queues")).queues[0].shared, undefined);
});

test("a site's queue takes neither the documents nor the names of other sites", async () => {
  const queue = { mode: "pull", printers: ["hall"] };
  await asNorth("PUT queues/own", queue);
  await assertRefused("PUT queues/own", { ...queue, makeDefault: true });
  await assertRefused("PUT queues/own", { ...queue, trustedComputers: ["192.0.2.7"] });
  await assertRefused("PUT queues/MAIN", queue);
  served.box.hold("Essay", ids["southern-sam"], { queue: "own" as QueueName });
  await assertRefused("PUT queues/own", { ...queue, mode: "tracked" }, /wait in this queue/);
  await assertRefused("DELETE queues/own", undefined, /wait in this queue/);
});

test("a terminal or a copier that also serves others cannot be taken over", async () => {
  await asOwner("PUT terminals/both", { printers: ["hall", "southern-laser"] });
  await asOwner("PUT copiers/far", { address: "far.example", printer: "southern-laser" });
  await asOwner("PUT copiers/common", { address: "common.example", terminal: "both" });
  await assertRefused("PUT terminals/both", { printers: ["hall"] });
  await assertRefused("POST terminals/both/screens");
  await assertRefused("PUT copiers/far", { printer: "hall" });
  await assertRefused("PUT copiers/twin", { printer: "hall", address: "far.example" });
  await assertRefused("PUT copiers/twin", { printer: "hall", address: "near.example", terminal: "both" });
  const trial = async () => ({ at: 0, made: 3, counted: 3 });
  Object.assign(served.box.deps.copiers, { running: async () => ({ trial }) });
  await assertRefused("POST copiers/common/trial", {});
  await asNorth("PUT copiers/near", { printer: "hall", address: "near.example" });
  const own: unknown[] = [];
  const pages = {
    duringOwn: (_: string, print: () => Promise<unknown>) => print(),
    reportOwn: async (_: string, paper: unknown) => own.push(paper),
  };
  Object.assign(served.box.deps, { pages });
  assert.equal((await asNorth("POST copiers/near/trial", {})).trial.counted, 3);
  assert.deepEqual(
    own,
    [{ sides: 3, sheets: 3, large: 0, duplex: false }],
    "the trial's copies are not pages printed without Quoin",
  );
});

test("a counter file is read only if all its codes are those of the site's people", async () => {
  const point = partial<CopierPoint>({
    listCodes: async () => undefined,
    readCodes: async () => 4,
    record: partial<CopierPoint["record"]>({ codes: {} }),
  });
  Object.assign(served.box.deps.copiers, { running: async () => point });
  await asNorth("PUT copiers/coded", { printer: "hall", address: "coded.example", interface: "codes" });
  await asOwner("GET copiers/coded/codes");
  for (const [person, status] of [
    [south, 403],
    [caller, 200],
  ] as const) {
    const { code } = await mustRequest(person, "GET me/copier-code");
    const answer = await requestApi(caller, "POST", "/api/v1/copiers/coded/codes", {
      raw: `User,Copier Black & White\n${code},4\n99,7\n`,
      headers: { "content-type": "application/octet-stream" },
    });
    assert.equal(answer.status, status, answer.text);
  }
});

test("devices are changed only at the site's own terminals, and taken from no other", async () => {
  const { deps } = served.box;
  let written = [{ name: "both", devices: [{ driver: "network-line", address: "192.0.2.1:4001" }] }];
  const change = async ({ values }: { values: { terminals: string } }) => {
    written = JSON.parse(values.terminals);
  };
  Object.assign(deps, {
    settings: { config: deps.config, list: () => [], writtenValue: () => written, change },
  });
  await assertRefused("POST terminals/both/devices", { address: "192.0.2.2:4001" });
  await assertRefused("PATCH terminals/both/devices/network-line", { profile: null });
  await assertRefused("DELETE terminals/both/devices/network-line");
  await assertRefused("POST terminals/both/coin-trial");
  await assertRefused("POST terminals/both/devices", { kind: "cash" });
  await assertRefused("PATCH terminals/both/devices/cctalk", { options: {} });
  await assertRefused("POST terminals/hall/devices", { kind: "cash", driver: "simulated-coins" });
  await assertRefused("POST terminals/hall/devices", { address: "192.0.2.1:4001" });
  await assertRefused("POST terminals/hall/devices", {
    driver: "cctalk",
    vendorId: "0403",
    productId: "6001",
  });
  await asNorth("POST terminals/hall/devices", { address: "192.0.2.2:4001" });
  await asNorth("PATCH terminals/hall/devices/network-line", { profile: null });
  await asNorth("DELETE terminals/hall/devices/network-line");
  assert.deepEqual(
    written.map(({ devices }) => devices.length),
    [1],
  );
});

test("a till at a shared box belongs to the site that added it, also after its removal", async () => {
  await assertRefused("PUT tills/desk", { paysOut: false });
  await assertRefused("PUT tills/coins-southern-door", { automatic: true });
  await assertRefused("PUT tills/own", { mostADay: 9_000_000 });
  await asNorth("PUT tills/own", {});
  assert.doesNotMatch(JSON.stringify(await mustRequest(south, "GET tills")), /"own"/);
  await asNorth("DELETE tills/own");
  await assertRefused("PUT tills/own", {}, /whole place/, south);
  await asNorth("PUT tills/own", {});
});

test("a price profile is a site's until another site uses it", async () => {
  await asNorth("PUT prices/cheap", { mono: 100, color: 200 });
  await asNorth("PUT prices/cheap", { mono: 150 });
  await assertRefused("DELETE prices/cheap", undefined, /whole place/, south);
  await asOwner("PUT copiers/far", { price: "cheap" });
  await assertRefused("PUT prices/cheap", { mono: 0 });
});

test("a site's group reaches no outsider, no right Admin and no purse of others", async () => {
  await asOwner("PATCH users/southern-sam", { groups: ["Élèves"] });
  await asOwner("PUT rights/wardens", { ticks: { admin: true } });
  await asOwner("PUT payers/group/staff", { pays: "establishment" });
  await assertRefused("PUT groups/eleves", {});
  await asNorth("PUT groups/6A", { parents: ["Élèves"] });
  await asNorth("PUT quotas/group/6A", { pages: 10 });
  await assertRefused("PUT groups/6A", { department: "letters" });
  for (const parent of ["wardens", "staff"]) {
    await assertRefused("PUT groups/6A", { parents: [parent] }, /can't give/);
    await assertRefused(`PUT groups/${parent}`, { department: "maths" }, /can't give/);
  }
  await assertRefused("PUT payers/group/6A", { pays: "establishment" }, /can't grant/);
  await asOwner("PUT groups/later", { parents: ["6A"] });
  await assertRefused("PUT grants/6A", { amount: 100 });
});

test("a site funds its own activity, and gets no hold on a budget that others opened", async () => {
  await asNorth("PUT activities/chess", {});
  await asNorth("PATCH budgets/activity/chess", { pays: true });
  await asNorth("POST budgets/activity/chess/allocations", { amount: 100, reason: "start" });
  await asNorth("PATCH users/nora", { activities: ["chess"] });
  assert.deepEqual((await mustRequest(south, "GET budgets")).budgets, []);
  await asOwner("PATCH users/ally", { activities: ["choir"] });
  await asOwner("PATCH budgets/activity/choir", { pays: true });
  await assertRefused("PUT activities/choir", { manager: "actor" });
  await assertRefused("PUT activities/CHOIR", { manager: "actor" });
  await asOwner("DELETE budgets/activity/choir");
  await assertRefused("PATCH budgets/activity/choir", { pays: true });
});

test("a right that a site sets changes nothing at other printers", async () => {
  await assertRefused("PUT rights/6B", { ticks: { free: true } });
  await assertRefused("PUT rights/6B", { printer: "hall", ticks: { admin: true } });
  await asOwner("PUT rights/*", { ticks: { "print-color": false } });
  await assertRefused("PUT rights/6B", { printer: "hall", ticks: { print: true } });
  await asNorth("PUT rights/6B", { printer: "hall", ticks: { fax: "never" } });
});

test("a site's rules leave the others in their places, and reveal nothing about strangers", async () => {
  const action = { do: "two-sided" };
  const own = { id: "own", when: { printers: ["hall"] }, action };
  await asOwner("PUT rules", { rules: [own, { id: "sam", when: { logins: ["southern-sam"] }, action }] });
  await asNorth("PUT rules", { rules: [own, { ...own, id: "new" }] });
  assert.deepEqual(
    (await asOwner("GET rules")).now.rules.map(({ id }: { id: string }) => id),
    ["own", "sam", "new"],
  );
  for (const line of ["GET rules", "GET limits/overview"])
    assert.doesNotMatch(JSON.stringify(await asNorth(line)), /southern/);
  for (const change of [
    { id: "sam" },
    { when: {} },
    { action: { do: "mail", to: "actor@school.example" } },
    { action: { do: "approve", approver: { kind: "person", name: "actor" } } },
    { when: { logins: ["nora"] }, action: { do: "price", permille: 0 } },
    { when: { logins: ["nora"] }, action: { do: "activity", activity: "choir" } },
  ])
    await assertRefused("PUT rules", { rules: [{ ...own, ...change }] }, /This rule reaches/);
});

test("the overview counts only the printers that a site's administrator sees", async () => {
  const { cards, printers } = await asNorth("GET limits/overview");
  assert.deepEqual([cards.at(-1).openPrinters, printers.length], [1, 1]);
});

test("another spelling of a login or a group reaches nothing outside", async () => {
  await asNorth("POST users", { login: "sóuthern-sam", name: "Sam", site: "north" });
  const action = { do: "mail", to: "actor@school.example" };
  const naming = (login: string) => ({ rules: [{ id: "twin", when: { logins: [login] }, action }] });
  // The first is tied to the id of their own Sam. Nobody has the second, which would be matched by its letters.
  await asNorth("PUT rules", naming("sóuthern-sam"));
  await assertRefused("PUT rules", naming("sôuthern-sam"), /This rule reaches/);
  await asNorth("PUT rules", { rules: [] });
  await asNorth("PUT groups/aides", {});
  await asOwner("PUT groups/aides", { parents: ["wardens"] });
  await assertRefused("PUT groups/Aides", { department: "maths" }, /can't give/);
});

test("a site does not move a copier whose scanner would follow it", async () => {
  await asOwner("PUT scanning/scanners/near", {});
  await assertRefused("PUT copiers/near", { address: "elsewhere.example" });
  await asNorth("PUT copiers/near", { title: "Near" });
});

test("a site does not take over an activity that outsiders use by having every activity", async () => {
  await asOwner("PUT activities/trip", {});
  await asOwner("PATCH users/ally", { activities: ["trip"] });
  await asOwner("PATCH users/southern-sam", { activities: ["*"] });
  await assertRefused("PUT activities/trip", { manager: "actor" });
  await asNorth("PUT activities/chess", { title: "Chess" });
  await asNorth("PUT activities/go", {});
});
