// Tests a terminal that is shown on a monitor. On a new box, the monitor shows the box's address and setup
// code. After setup it shows the terminal's screens, and does so again after a restart.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { type TestContext, test } from "node:test";
import { boxProgram } from "#test/runner/box-program.ts";
import { ownSocketDirectory } from "../support/box-pair.ts";
import { startBoxProcess, type TestBox } from "../support/box-process.ts";
import { until } from "../support/boxes.ts";
import { startHallInOwnProcess } from "../support/hall.ts";

/** Starts a monitor, and returns a function that reads its current text. */
function startMonitor(t: TestContext, box: TestBox): () => string {
  const data = ownSocketDirectory(box);
  const child = spawn(process.execPath, [boxProgram(), "display", "--data", data, "--language", "en"], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  t.after(() => child.kill("SIGKILL"));
  let text = "";
  child.stdout.setEncoding("utf8").on("data", (more: string) => {
    text = (text + more).split("\u001b[2J").at(-1) ?? "";
  });
  return () => text;
}

test("a new box's monitor shows its address and setup code, and later each terminal screen", async (t) => {
  const { box } = await startHallInOwnProcess(t, {
    box: { config: "version: 1\ndevices: { simulated: true }\n" },
  });
  const shown = startMonitor(t, box);
  await until(
    async () => /\/admin/.test(shown()) && /[A-Z0-9]{5}-[A-Z0-9]{5}/.test(shown()),
    "address and code are shown",
  );
  const params = { terminal: "hall" };
  await box.client.call("PUT /api/v1/terminals/{terminal}", {
    params,
    body: { printers: ["hall"] },
  });
  await box.client.call("POST /api/v1/terminals/{terminal}/devices", {
    params,
    body: { driver: "simulated-reader" },
  });
  await until(async () => /card/i.test(shown()), "the terminal asks for a card");
  assert.ok(shown().endsWith(box.ready.http), "a technician reads the address at the foot");
  await box.quoin("sim", "card", "C0FFEE", "--terminal", "hall");
  await until(async () => shown().includes("Amélie"), "she is greeted");
  await box.stop();
  await until(async () => shown().includes("One moment"), "the box is away");
  const again = await startBoxProcess({
    data: box.data,
    config: "version: 1\ndevices: { simulated: true }\n",
  });
  t.after(() => again.stop());
  await until(async () => /card/i.test(shown()), "it asks for a card again");
  assert.ok(!shown().includes("Amélie"));
});
