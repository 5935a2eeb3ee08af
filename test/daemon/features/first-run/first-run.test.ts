// Tests the progress of the setup assistant, which survives restarts and never goes backwards. A box shows
// the assistant only if the first administrator was set up on that same box.
import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { openFirstRun } from "#features/first-run/first-run.ts";

test("the setup assistant resumes at the furthest step reached after a restart, and does not reopen once finished", async (t) => {
  const data = await mkdtemp(join(tmpdir(), "quoin-first-run-"));
  t.after(() => rm(data, { recursive: true, force: true }));
  const open = () => openFirstRun(data);
  const run = await open();
  assert.equal(run.state(), undefined, "a box nobody claimed, or one that was restored");
  await run.reached({ step: "ready" });
  assert.equal(run.state(), undefined);
  await run.begin();
  await run.reached({ step: "calibration", printer: "hall" });
  await run.reached({ step: "network" });
  assert.deepEqual(run.state(), { step: "calibration", printer: "hall" }, "looking back loses nothing");
  await Promise.all([run.reached({ step: "prices" }), run.reached({ step: "person" })]);
  assert.deepEqual((await open()).state(), { step: "prices", printer: "hall" });
  await (await open()).end();
  assert.equal((await open()).state(), undefined);
  await writeFile(join(data, "first-run.json"), '{"step":"nowhere"}');
  assert.equal((await open()).state(), undefined, "a damaged note asks for no first run");
});

test("the setup assistant forgets the user that it created once they are erased", async (t) => {
  const data = await mkdtemp(join(tmpdir(), "quoin-first-run-"));
  t.after(() => rm(data, { recursive: true, force: true }));
  const run = await openFirstRun(data);
  await run.begin();
  await run.reached({ step: "ready", person: "zoe" });
  await run.forgetLogins((login) => login === "paul");
  assert.equal(run.state()?.person, "zoe");
  await run.forgetLogins((login) => login === "zoe");
  assert.deepEqual((await openFirstRun(data)).state(), { step: "ready" });
});
