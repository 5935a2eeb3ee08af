// Tests the aliases that a SCIM source gives.
import assert from "node:assert/strict";
import { test } from "node:test";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { startScim } from "./scim-fixture.ts";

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
