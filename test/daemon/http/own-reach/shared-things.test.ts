// Tests what the administrator of one site, and a budget's head, can do with what all sites share.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { testStart } from "#test/fakes/clock.ts";
import { type Endpoint, requestApi, signInBrowser, startTestApi } from "../api-fixture.ts";
import { furnishSchool, mustRequest } from "../lesser-roles/school.ts";

const served = await startTestApi();
after(() => served[Symbol.asyncDispose]());
const scope = { sites: ["north"] };
const { caller, ids } = await furnishSchool(served, {
  name: "actor",
  powers: [],
  isLimited: true,
  roles: ["administrator"],
  scope,
});
const asOwner = (line: string, body?: object) => mustRequest(served.socket, line, body);

let requestCount = 0;
function ask(endpoint: Endpoint, line: string, body?: object | string) {
  const [method = "", path = ""] = line.split(" ");
  const options =
    typeof body === "string"
      ? { raw: body, headers: { "content-type": "text/csv" } }
      : { body, headers: { "idempotency-key": `shared-things-${++requestCount}` } };
  return requestApi(endpoint, method, `/api/v1/${path}`, options);
}

test("a site's administrator adds their printer to a pull queue, and changes nothing else of it", async () => {
  await asOwner("PUT printers/annex", { uri: "folder:/srv/annex", site: "north" });
  const body = { mode: "pull", printers: ["hall", "annex"] };
  const technician = await signInBrowser(served, "tech", ["technician"], scope);
  assert.equal((await ask(technician, "PUT queues/main", body)).status, 403);
  assert.deepEqual((await mustRequest(caller, "PUT queues/main", body)).printers, body.printers);
  for (const more of [{ mode: "direct" }, { closed: true }, { makeDefault: true }])
    assert.equal((await ask(caller, "PUT queues/main", { ...body, ...more })).status, 403);
  assert.equal((await ask(caller, "PUT queues/main", { ...body, printers: ["southern-laser"] })).status, 404);
  assert.deepEqual((await asOwner("GET queues")).queues[0].printers, ["hall", "southern-laser", "annex"]);
});

test("a site's administrator sets no quota of others, no site's boxes, and no payer that they cannot fund", async () => {
  for (const [line, body] of [
    ["PUT quotas/group/north", { pages: 10 }],
    ["PUT quotas/user/root", { pages: 1 }],
    ["PUT sites/north", { boxes: [] }],
    ["PUT payers/user/nora", { pays: "establishment" }],
  ] as const)
    assert.equal((await ask(caller, line, body)).status, 403, line);
  assert.equal((await mustRequest(caller, "GET users/root")).hasMoreRights, true);
});

test("a site's voucher credits only the people of that site", async () => {
  const { codes } = await mustRequest(caller, "POST vouchers", { title: "Fair", amount: 10_000, count: 1 });
  const refused = await ask(served.socket, "POST users/southern-sam/vouchers", { code: codes[0] });
  assert.match(refused.text, /another site/);
  await asOwner("POST users/nora/vouchers", { code: codes[0] });
});

test("a site's list neither finds a namesake of another site nor makes anybody there leave", async () => {
  const { login } = await mustRequest(caller, "GET user-proposal?first=Paul&last=Martin");
  const before = await asOwner("POST users", {
    login,
    name: "Paul Martin",
    site: "south",
    groups: ["pupils"],
  });
  const leave = testStart + 7 * 86_400_000;
  const { json } = await ask(
    caller,
    `POST school-year?group=pupils&leave=${leave}`,
    "Nom;Prénom\nMartin;Paul\n",
  );
  assert.partialDeepStrictEqual(json, { added: 1, changed: 0, left: 0 });
  assert.equal((await asOwner(`GET users/${json.logins[0]}`)).site, "north");
  assert.equal((await asOwner(`GET users/${login}`)).version, before.version);
});

test("a budget's head learns no stranger's name, nor whether a login exists at another site", async () => {
  await asOwner("POST users", { login: "zoe", name: "Zoé Stranger", site: "north", department: "arts" });
  await asOwner("PUT activities/club", { manager: "nora" });
  await asOwner("PATCH budgets/activity/club", { pays: false });
  const head = await signInBrowser(served, "nora");
  const budget = "me/budgets/activity/club";
  const answerFor = async (method: string, login: string): Promise<string> =>
    (await ask(head, `${method} ${budget}/members/${login}`)).text.replaceAll(login, "");
  assert.equal(await answerFor("PUT", "southern-sam"), await answerFor("PUT", "unheard-of"));
  assert.equal(await answerFor("DELETE", "zoe"), await answerFor("DELETE", "unheard-of"));
  assert.deepEqual(await mustRequest(head, `PUT ${budget}/members/zoe`), { done: true });
  assert.deepEqual((await mustRequest(head, `GET ${budget}/use`)).members, [{ login: "zoe", name: "zoe" }]);
  assert.deepEqual((await mustRequest(head, `GET ${budget}/use?search=stranger`)).members, []);
  await mustRequest(head, `DELETE ${budget}/members/zoe`);
  // Where a new member would need approval, that refusal tells nothing either.
  await asOwner("PATCH budgets/activity/club", { unlimited: true });
  served.box.world.apply(new Map([["/q/approval-rule", { amount: 1_000_000 }]]));
  assert.match(await answerFor("PUT", "zoe"), /needs approval/);
  assert.equal(await answerFor("PUT", "zoe"), await answerFor("PUT", "unheard-of"));
  served.box.world.apply(new Map([["/q/approval-rule", undefined]]));
});

test("a site's administrator lists and answers only the print approvals of that site", async () => {
  const action = { do: "approve", approver: { kind: "person", name: "root" } };
  await asOwner("PUT rules", { rules: [{ id: "all", when: {}, action }] });
  for (const [login, listed, status] of [
    ["southern-sam", 0, 404],
    ["nora", 1, 200],
  ] as const) {
    const { id } = served.box.hold("Poster", ids[login]);
    await mustRequest(await signInBrowser(served, login), `POST me/jobs/${id}/approval`, { printer: "hall" });
    assert.equal((await mustRequest(caller, "GET print-approvals")).requests.length, listed);
    assert.equal(
      (await ask(caller, `POST print-approvals/${id}`, { number: 1, approves: true })).status,
      status,
    );
  }
});

test("one site's imports do not end the undoing of anybody else's", async () => {
  await ask(served.socket, "POST imports", "login\nnewcomer\n");
  const [{ id }] = (await asOwner("GET imports")).imports;
  for (let n = 0; n < 6; n++) {
    await ask(caller, "POST imports", `login\nnewcomer${n}\n`);
  }
  assert.equal((await mustRequest(caller, "GET imports")).imports.length, 5);
  await asOwner(`DELETE imports/${id}`);
});

test("an import names a card's holder to a site's administrator only if the holder is of that site", async () => {
  const head = "login,name,site,card";
  await ask(
    served.socket,
    "POST imports",
    `${head}\nnear,Ned Near,north,0A0A0A01\nfar,Fay Far,south,0A0A0A02\n`,
  );
  for (const route of ["POST imports/preview", "POST imports"]) {
    const { text } = await ask(caller, route, `${head}\none,One,north,0A0A0A01\ntwo,Two,north,0A0A0A02\n`);
    assert.match(text, /Ned Near/);
    assert.doesNotMatch(text, /Fay Far|\(far\)/);
  }
});
