// Tests scan destinations. A stored password is sent only to the file server that it was entered for.
import assert from "node:assert/strict";
import { test } from "node:test";
import { requestApi, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

test("a stored password is never sent to a different file server", async () => {
  await using it = await startFurnishedApi();
  const put = (folder: object) => requestApi(it.web, "PUT", "/api/v1/scanning", { body: { folder } });
  assert.equal((await put({ path: "//files/scans/{login}", user: "scan", password: "secret" })).status, 200);
  assert.equal((await put({ path: "//files/other/{login}" })).json.folder.password, true);
  assert.equal((await put({ path: "//elsewhere/scans" })).status, 400);
  assert.equal((await put({ path: "//files:1445/scans" })).status, 400);
  assert.equal((await put({ path: "//elsewhere/scans", password: "another" })).status, 200);
});
