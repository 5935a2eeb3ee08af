// Tests the self-test that a newly updated system runs, with the real inspectors and converters and with
// broken ones.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { startTrialSelfTest } from "#features/updates/trial-self-test.ts";
import type { UpdateState } from "#features/updates/updater-requests.ts";
import { createInspection, type Inspection } from "#printing/documents/inspect/inspector-pool.ts";
import { runDocumentSelfTest } from "#printing/documents/self-test.ts";
import { systemClock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import { findSandbox } from "#runtime/sandbox.ts";
import { createTestConversion } from "#test/daemon/printing/documents/convert/conversion-fixture.ts";
import { until } from "#test/e2e/support/box-process.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";

const log = createLog({ level: "error" });
const updateIs = (state: UpdateState["state"]) => ({ state: async () => ({ state, at: 1 }) });

function inspectionFor(
  t: TestContext,
  more: Partial<Parameters<typeof createInspection>[0]> = {},
): Inspection {
  const inspection = createInspection({ clock: systemClock, log, ...more });
  t.after(() => inspection.close());
  return inspection;
}

function verdictOn(run: () => Promise<void>): Promise<string> {
  const look = startTrialSelfTest({ updates: updateIs("trying"), selfTest: run, log });
  return until("the end of the self-test", async () => {
    const state = await look();
    return state === "running" ? undefined : state;
  });
}

test("the self-test passes on a full disk, but fails with a broken document converter or page counter", {
  skip: needs("gs"),
}, async (t) => {
  const inspection = inspectionFor(t);
  const conversion = await createTestConversion(t);
  assert.equal(await verdictOn(() => runDocumentSelfTest(inspection, conversion)), "passed");
  const full = await createTestConversion(t, { keepFreeBytes: Number.MAX_SAFE_INTEGER });
  assert.equal(await verdictOn(() => runDocumentSelfTest(inspection, full)), "passed");
  const unconfinable = inspectionFor(t, { sandbox: { ...(await findSandbox()), prlimit: "/usr/bin/false" } });
  await assert.rejects(runDocumentSelfTest(unconfinable, conversion), /application\/pdf was refused/);
  const broken = await createTestConversion(t, { inspection: unconfinable });
  await assert.rejects(runDocumentSelfTest(inspection, broken), /the sides were not made/);
});

test("the box runs its self-test by itself only during a software update's trial period, and repeats it until it passes", async () => {
  let runs = 0;
  let isBroken = true;
  const run = async (): Promise<void> => {
    runs++;
    if (isBroken) throw new Error("broken");
  };
  assert.equal(await startTrialSelfTest({ updates: updateIs("installed"), selfTest: run, log })(), undefined);
  assert.equal(runs, 0);
  const look = startTrialSelfTest({ updates: updateIs("trying"), selfTest: run, log });
  await untilEqual("the first run", () => runs, 1);
  assert.equal(await look(), "failed");
  isBroken = false;
  await untilEqual("a run that passes", () => look(), "passed");
  const before = runs;
  await look();
  assert.equal(runs, before);
});
