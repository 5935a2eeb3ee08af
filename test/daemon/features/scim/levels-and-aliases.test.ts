// Tests a SCIM source in a cluster that is not upgraded yet, and the aliases that it gives.
import assert from "node:assert/strict";
import { test } from "node:test";
import { keys } from "#state/storage/keys.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { ask, startWithTwoAdministrators } from "#test/daemon/http/safeguards-fixture.ts";
import { startScim } from "./scim-fixture.ts";

test("setting up SCIM provisioning is refused with an explanation while the cluster has boxes too old for it", async () => {
  await using site = await startWithTwoAdministrators();
  const { world } = site.it.box;
  world.apply(new Map([[keys.meta, { ...(world.get(keys.meta) as object), level: 2 }]]));
  assert.equal((await ask(site.boss, "PUT /sources/cloud", { scim: {} })).json.code, "upgrade-under-way");
  assert.equal((await ask(site.boss, "GET /sources/cloud")).status, 404);
});

test("removing by hand a login alias that came from a user directory reports that the directory manages it", async () => {
  await using site = await startScim();
  await site.addUser("nora");
  await site.apply();
  const { stdout } = await runQuoinInProcess([
    "user",
    "change",
    "nora",
    "--logins",
    "N.K",
    "--data",
    site.it.data,
  ]);
  assert.match(stdout, /a directory gives them: nora@school\.example\. Remove them there/);
});
