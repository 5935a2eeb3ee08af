// Tests when the director's role can be given, and by whom.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type Endpoint,
  requestApi,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";

const changeAmelie = (caller: Endpoint, body: object) =>
  requestApi(caller, "PATCH", "/api/v1/users/amelie", { body });
const roles = ["director"];

test("a site's administrator appoints a director for that site only", async () => {
  await using it = await startFurnishedApi();
  await signInBrowser(it, "amelie");
  await changeAmelie(it.socket, { site: "lyon" });
  const scope = { sites: ["lyon"] };
  const local = await signInBrowser(it, "lydia", ["administrator"], scope);
  assert.equal((await changeAmelie(local, { roles })).status, 403);
  assert.deepEqual((await changeAmelie(local, { roles, scope })).json.roles, roles);
});
