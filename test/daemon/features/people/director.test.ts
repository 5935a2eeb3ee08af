// Tests when the director's role can be given, and by whom.
import assert from "node:assert/strict";
import { test } from "node:test";
import { keys } from "#state/storage/keys.ts";
import {
  type Endpoint,
  requestApi,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";

const changeAmelie = (caller: Endpoint, body: object) =>
  requestApi(caller, "PATCH", "/api/v1/users/amelie", { body });
const roles = ["director"];

test("a cluster with an older box refuses the director's role, and reports mailed to it", async () => {
  await using it = await startFurnishedApi();
  await signInBrowser(it, "amelie");
  const { world } = it.box;
  world.apply(new Map([[keys.meta, { ...(world.get(keys.meta) as object), level: 3 }]]));
  assert.equal((await changeAmelie(it.socket, { roles })).json.code, "upgrade-under-way");
  assert.equal((await changeAmelie(it.socket, { roles: ["auditor"] })).status, 200);
  const body = { report: "costs", span: "month", as: "pdf", to: roles };
  const mail = await requestApi(it.socket, "POST", "/api/v1/report-mails", { body });
  assert.equal(mail.json.code, "upgrade-under-way");
});

test("a site's administrator appoints a director for that site only", async () => {
  await using it = await startFurnishedApi();
  await signInBrowser(it, "amelie");
  await changeAmelie(it.socket, { site: "lyon" });
  const scope = { sites: ["lyon"] };
  const local = await signInBrowser(it, "lydia", ["administrator"], scope);
  assert.equal((await changeAmelie(local, { roles })).status, 403);
  assert.deepEqual((await changeAmelie(local, { roles, scope })).json.roles, roles);
});
