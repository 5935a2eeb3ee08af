// Tests the readings of printers that tell their counters over IPP.
import assert from "node:assert/strict";
import { test } from "node:test";
import { dayMs } from "#domain/time-units.ts";
import { withIppFallback } from "#features/meters/ipp-fallback.ts";
import { collection, integer, text } from "#ipp-protocol/build.ts";
import type { Attribute } from "#ipp-protocol/message.ts";
import { PrinterMonitor } from "#printing/printers/printer-monitor.ts";
import { byBox, hall, operator } from "#test/daemon/state/school.ts";
import { box } from "#test/daemon/state/world.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";

const total = (count: number): Attribute => integer("printer-impressions-completed", count);
const parts = collection("printer-impressions-completed-col", [
  integer("monochrome", 70),
  integer("full-color", 30),
]);

test("a printer's page counter is read over IPP once SNMP has given no reading for a week, but never from a CUPS server", async (t) => {
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  const clock = new ManualClock(Date.UTC(2026, 2, 1, 8));
  const { deps, world } = fakeBox(clock);
  const { accounting, random, log } = deps;
  world.now = clock.now();
  world.must({ name: "set-printer", by: operator, printer: hall, uri: printer.uri });
  const trust = { accept: async () => true, forget: async () => undefined };
  const monitor = new PrinterMonitor({ accounting, random, log, clock, box, trust });
  const readMeter = withIppFallback(async () => undefined, deps, monitor);
  const read = async (...attributes: Attribute[]) => {
    printer.say([total(1)], 100);
    await monitor.pollNow(hall);
    printer.say(attributes, 100);
    const values = await readMeter({ name: hall, title: hall, host: "127.0.0.1" }, t.signal);
    return values && [values.total, values.color, values.serial];
  };
  assert.deepEqual(await read(total(100), parts, text("printer-device-id", "MFG:A;SN:X17;")), [
    100,
    30,
    "X17",
  ]);
  assert.deepEqual(await read(total(120), parts, text("printer-serial-number", "X18")), [
    120,
    undefined,
    "X18",
  ]);
  for (const attributes of [[], [total(-1)], [total(100), text("cups-version", "2.4.2")]])
    assert.equal(await read(...attributes), undefined);

  const reading = {
    printer: hall,
    day: "2026-03-01",
    at: clock.now(),
    total: 9,
    source: "standard",
    supplies: [],
  };
  world.must({ name: "record-meter", by: byBox, box, reading });
  clock.advance(7 * dayMs);
  assert.equal(await read(total(100)), undefined);
  clock.advance(dayMs);
  assert.equal((await read(total(100)))?.[0], 100);
});
