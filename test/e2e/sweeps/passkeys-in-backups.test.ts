// Tests what a backup, a restore on another machine and an erasure do to passkeys, with real boxes.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { password } from "#test/daemon/http/api-fixture.ts";
import { boxProgram } from "#test/runner/box-program.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { newDirectory, removeDirectory, type TestBox } from "../support/box-process.ts";
import { ApiBrowser, outcomeOf } from "../support/browser/api-browser.ts";
import { addAdministrator } from "../support/browser/console.ts";
import { listFilesWith } from "../support/file-search.ts";
import { restartBoxProcess } from "../support/hall.ts";
import { createJumpingClock } from "../support/jumping-clock.ts";

const config = "version: 1\nnames: [localhost]\n";
const params = { login: "zoe" };

async function addZoe({ client }: TestBox): Promise<void> {
  await client.call("POST /api/v1/users", { body: { ...params, name: "Zoé" } });
  await client.call("PUT /api/v1/users/{login}/password", { params, body: { password } });
  await client.call("PATCH /api/v1/users/{login}", { params, body: { roles: ["auditor"] } });
}

async function restore(backup: string, data: string): Promise<void> {
  await promisify(execFile)(process.execPath, [boxProgram(), "restore", backup, "--data", data]);
}

test("passkeys outlast a restore on another machine; an erased person's are gone, also after a restore", {
  skip: needs("faketime"),
  timeout: 480_000,
}, async (t) => {
  const folders = await Promise.all([newDirectory(), newDirectory(), newDirectory()]);
  const [data, elsewhere, backups] = folders;
  t.after(() => Promise.all(folders.map(removeDirectory)));
  const clock = await createJumpingClock(t);
  let box = await restartBoxProcess(t, data, { config, env: clock.env });
  await addAdministrator(box);
  await addZoe(box);
  const [odile, zoe] = [new ApiBrowser(box), new ApiBrowser(box)];
  await odile.signIn("odile");
  await zoe.signIn("zoe");
  const { key, recovery } = await odile.addPasskey();
  const hers = await zoe.addPasskey("Quartz tablet");
  assert.equal(await new ApiBrowser(box).signInWithPasskey("odile", key, 5), "done");
  const backup = join(backups, "box.backup");
  await box.quoin("backup", backup);
  const later = await odile.addPasskey("Later");

  await restore(backup, elsewhere);
  const other = await restartBoxProcess(t, elsewhere, { config });
  assert.equal(await new ApiBrowser(other).signInWithPasskey("odile", key, 5), "passkey-refused");
  assert.equal(await new ApiBrowser(other).signInWithPasskey("odile", later.key), "passkey-refused");
  const restored = new ApiBrowser(other);
  assert.equal(await restored.signInWithPasskey("odile", key, 6), "done");
  assert.equal(await restored.proveWithPasskey(key, 7), "done");
  assert.equal(await new ApiBrowser(other).signIn("odile", { code: recovery[0] }), "done");
  await other.stop();

  // What a restore has set aside is kept as long as backups are.
  const listTraces = (): string[] =>
    listFilesWith(data, [hers.key.id, "Quartz tablet"]).filter((path) => !path.startsWith("replaced-"));
  // The clean-up runs two minutes after an erasure, and five minutes after a start.
  const assertErasedAfter = async (minutes: number): Promise<void> => {
    await clock.forward(box, minutes * 60);
    await untilEqual("her passkey to go", () => listTraces().length, 0);
  };
  assert.notDeepEqual(listTraces(), []);
  const waiting = new ApiBrowser(box);
  const answer = await waiting.answerChallenge("zoe", hers.key);
  await box.client.call("DELETE /api/v1/users/{login}/data", { params });
  assert.equal(await waiting.signIn("zoe", answer), "sign-in-failed");
  assert.notEqual(outcomeOf(await zoe.send("GET", "me/passkeys")), "done");
  await assertErasedAfter(3);

  await clock.forward(box, 3600);
  await box.stop();
  await restore(backup, data);
  box = await restartBoxProcess(t, data, { config, env: clock.env });
  assert.equal(await new ApiBrowser(box).signIn("zoe"), "sign-in-failed");
  await assertErasedAfter(6);
  await addZoe(box);
  const namesake = new ApiBrowser(box);
  assert.equal(await namesake.signIn("zoe"), "done");
  assert.deepEqual((await namesake.send("GET", "me/passkeys")).json.passkeys, []);
});
