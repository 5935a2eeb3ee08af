// Tests that the last pages of an interrupted job never count as the next job's, at a printer that has only a counter.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { PrinterDevice } from "#printing/printers/drivers/driver-interface.ts";
import { createLpdPrinter } from "#printing/printers/drivers/lpd/lpd.ts";
import { createRawPrinter } from "#printing/printers/drivers/raw/raw.ts";
import { withPassingTroubleWaitedOut } from "#printing/printers/passing-trouble.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import { startLpdServer } from "#test/fakes/printers/lpd-server.ts";
import { startPjlPrinter } from "#test/fakes/printers/pjl-printer.ts";
import { buildPrintOrder, createRecordingWatcher } from "./driver-fixture.ts";

const host = "127.0.0.1";

/** A job of five pages jams after two, and the box gives it up. `startDriver` stands for a restart of the box. */
async function leaveJammedJob(t: TestContext, protocol: "socket" | "lpd") {
  const printer = await startPjlPrinter({ pages: 5, pageMs: 5, omittedStatus: ["JOB", "PAGE"] });
  const server = await startLpdServer({ arrived: (document) => printer.feed(document) });
  t.after(() => Promise.all([printer.close(), server.close()]));
  const clock = createFastClock(20);
  const startDriver = (): PrinterDevice =>
    withPassingTroubleWaitedOut(
      protocol === "socket"
        ? createRawPrinter({ host, port: printer.port }, { clock })
        : createLpdPrinter({ host, port: server.port }, "lp", { clock, pjlPort: printer.port }),
      { clock },
    );
  const device = startDriver();
  const following = createRecordingWatcher();
  printer.jam(2);
  const printing = device.print(buildPrintOrder(5), following);
  await following.until(({ state }) => state === "stopped");
  following.stop();
  assert.partialDeepStrictEqual(await printing, { impressions: 2, keeps: true });
  printer.vanish(); // so that it lets go of that job's connection
  await printer.comeBack();
  return { printer, device, startDriver };
}

for (const protocol of ["socket", "lpd"] as const)
  for (const restarts of [false, true])
    test(`over ${protocol}, the job after a long jam${restarts ? " and a restart" : ""} waits for the jammed one's last pages`, {
      timeout: 25_000,
    }, async (t) => {
      const { printer, device, startDriver } = await leaveJammedJob(t, protocol);
      const order = buildPrintOrder(5, { reference: "next.box.1.1" });
      const following = createRecordingWatcher();
      const printing = (restarts ? startDriver() : device).print(order, following);
      await following.until(({ state }) => state === "waiting");
      assert.equal(order.pulled, 0);
      printer.resume();
      assert.deepEqual([(await printing).impressions, printer.paper.length], [5, 10]);
    });
