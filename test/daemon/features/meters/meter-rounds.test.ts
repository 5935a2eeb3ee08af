// Tests when devices are read, what the ledger keeps of it, and the report for a lessor.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { defined } from "#domain/defined.ts";
import type { CopierName, PrinterName } from "#domain/ids.ts";
import type { DeviceIdentity } from "#domain/printers/device-identity.ts";
import { isReadingOf, type MeterReading } from "#domain/printers/meter-reading.ts";
import { isRefusal } from "#domain/refusal.ts";
import { dayMs, minuteMs } from "#domain/time-units.ts";
import { MeterRounds } from "#features/meters/meter-rounds.ts";
import { buildReportTable } from "#features/reports/build-report.ts";
import { listReadings, readMeterReadings } from "#features/reports/meter-readings.ts";
import { meterReading } from "#http/schemas/meter-reading.ts";
import { reportToCsv } from "#test/daemon/features/reports/whole-files.ts";
import { byBox, operator } from "#test/daemon/state/school.ts";
import { box } from "#test/daemon/state/world.ts";
import { newDirectory, removeDirectory } from "#test/e2e/support/box-process.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { readingOf, yellowAt } from "./readings-fixture.ts";

async function createSite(t: TestContext) {
  const clock = new ManualClock(Date.UTC(2026, 2, 1, 8));
  const { deps, world } = fakeBox(clock);
  const data = await newDirectory();
  t.after(() => removeDirectory(data));
  const device = { total: 100, isOn: true, questions: 0 };
  const label: { serial?: string } = {};
  const read = async () => {
    device.questions++;
    return device.isOn
      ? { ...label, total: device.total, source: "standard", supplies: yellowAt(5) }
      : undefined;
  };
  const site = {
    deps,
    world,
    device,
    label,
    addPrinter: (name: string, host: string) =>
      world.must({
        name: "set-printer",
        by: operator,
        printer: name as PrinterName,
        uri: `ipp://${host}/${name}`,
      }),
    startBox: (parts: Partial<typeof deps> = {}) => new MeterRounds({ ...deps, data, read, ...parts }),
    pass(ms: number): void {
      clock.advance(ms);
      world.now = clock.now();
    },
    record: (reading: MeterReading) =>
      deps.accounting.execute({ name: "record-meter", by: byBox, box, reading }),
    rows: () =>
      world.rows.flatMap((row) =>
        row.kind === "meter" ? `${row.reading.printer} ${row.reading.day} ${row.reading.total}` : [],
      ),
  };
  site.pass(0);
  site.addPrinter("hall", "192.0.2.5");
  return site;
}

test("two boxes reading the same meter store one reading a day", async (t) => {
  const { startBox, pass, rows, device } = await createSite(t);
  const boxes = [startBox(), startBox()];
  for (const ms of [0, minuteMs, dayMs, minuteMs]) {
    pass(ms);
    await Promise.all(boxes.map((each) => each.run()));
    device.total += 10;
  }
  const { questions } = device;
  await startBox().run();
  assert.deepEqual(rows(), ["hall 2026-03-01 100", "hall 2026-03-02 120"]);
  assert.ok(questions <= 4);
  assert.equal(device.questions, questions);
});

for (const change of ["swapped", "reset", "removed"] as const)
  test(`a machine that is ${change} in the afternoon has the morning's pages in its closing reading`, async (t) => {
    const { startBox, pass, rows, device, label, deps, world } = await createSite(t);
    const rounds = startBox();
    label.serial = "OLD";
    await rounds.run();
    device.total = 340;
    pass(5 * minuteMs);
    await rounds.run();
    assert.deepEqual(rows(), ["hall 2026-03-01 100"]);
    device.total = change === "reset" ? 0 : 7_000;
    if (change === "swapped") label.serial = "NEW";
    if (change === "removed")
      world.must({ name: "remove-printer", by: operator, printer: "hall" as PrinterName });
    pass(dayMs);
    await startBox().run(); // after a restart
    await startBox().run();
    const next = change === "removed" ? [] : [`hall 2026-03-02 ${device.total}`];
    assert.deepEqual(rows(), ["hall 2026-03-01 100", "hall 2026-03-01 340", ...next]);
    const recent = deps.accounting.query({ name: "meter", printer: "hall" })?.recent ?? [];
    assert.deepEqual(
      recent.map(({ total }) => total),
      change === "removed" ? [] : [340, device.total],
    );
  });

test("meter reading backs off while a device is off, and resumes when it returns", async (t) => {
  const { startBox, pass, rows, device } = await createSite(t);
  const rounds = startBox();
  device.isOn = false;
  for (let minute = 0; minute < 60; minute++) {
    await rounds.run();
    pass(minuteMs);
  }
  assert.deepEqual([rows(), device.questions], [[], 11]);
  device.isOn = true;
  pass(10 * minuteMs);
  await rounds.run();
  assert.deepEqual(rows(), ["hall 2026-03-01 100"]);
});

test("an offline box keeps its meter readings across restarts and records them on reconnection", async (t) => {
  const { startBox, pass, rows, device, deps } = await createSite(t);
  for (const ms of [minuteMs, dayMs, dayMs]) {
    await startBox({ cutOff: { ...deps.cutOff, since: () => 1 } }).run();
    pass(ms);
    device.total += 10;
  }
  assert.deepEqual(rows(), []);
  await startBox().run();
  assert.deepEqual(rows(), ["hall 2026-03-01 100", "hall 2026-03-02 120", "hall 2026-03-03 130"]);
});

test("a copier's page counter is recorded only once a day if it is also registered as a printer at the same address", async (t) => {
  const { startBox, rows, world } = await createSite(t);
  for (const [name, address] of [
    ["same", "192.0.2.5"],
    ["alone", "192.0.2.6"],
  ] as const)
    world.must({
      name: "set-copier",
      by: operator,
      copier: { name: name as CopierName, address, interface: "none" },
    });
  await startBox().run();
  assert.deepEqual(rows(), ["hall 2026-03-01 100", "copier:alone 2026-03-01 100"]);
});

test("a meter reading given a future date by a wrong clock is replaced by the real reading of that day", async (t) => {
  const { record, world, deps } = await createSite(t);
  for (const [day, total] of [
    [9, 100],
    [1, 110],
    [9, 500],
  ] as const) {
    const reading = readingOf(day, { total });
    world.now = reading.at + total;
    assert.deepEqual(await record(reading), { recorded: true });
  }
  const readings = await readMeterReadings(deps, "hall", { from: "2026-03-01", to: "2026-03-31" });
  assert.deepEqual(
    readings.map(({ total }) => total),
    [110, 500],
  );
});

test("an impossible reading of a printer's page counter is refused", async (t) => {
  const { record, rows } = await createSite(t);
  const wrongs = [
    { total: -1 },
    { color: 0.5 },
    { day: "2020-01-01" },
    { printer: "none" },
    { serial: "x".repeat(20_000) },
  ];
  for (const reading of [readingOf(3, {}), ...wrongs.map((wrong) => readingOf(0, wrong))])
    assert.ok(isRefusal(await record(reading)));
  assert.deepEqual(rows(), []);
});

test("the lessor's meter report lists each device once, and flags replaced boards and missing readings", async (t) => {
  const { record, pass, addPrinter, deps, world } = await createSite(t);
  addPrinter("hall-raw", "192.0.2.5");
  addPrinter("mute", "192.0.2.7");
  pass(10 * dayMs);
  for (const printer of ["hall", "hall-raw"])
    for (const [day, total] of [900, 950, 3, 10].entries())
      await record(readingOf(day, { printer, total, serial: day < 2 ? "A1" : "=B2" }));
  const table = await buildReportTable(deps, "meters", { from: "2026-03-01", to: "2026-03-06" }, "en");
  assert.ok(!isRefusal(table));
  assert.deepEqual(
    table.rows.map(({ key }) => key),
    ["hall", "hall 2026-03-02"],
  );
  assert.match(reportToCsv(table, "en"), /\nhall,2026-03-04,10,,,,,7,2026-03-03,"?'=B2"?,new serial number/);
  assert.deepEqual(table.notes, [
    "hall: new serial number. Pages between 2 March 2026 and 3 March 2026 are unknown.",
    "hall: last read on 4 March 2026.",
    "No reading: mute.",
  ]);
  world.must({ name: "remove-printer", by: operator, printer: "hall-raw" as PrinterName });
  const removed = await listReadings(deps, { printer: "hall-raw", limit: 3 });
  assert.ok(!isRefusal(removed) && removed.more);
  assert.deepEqual(
    removed.readings.map((each) => each.break ?? each.pages),
    [50, "replaced", 7],
  );
  assert.ok(isRefusal(await listReadings(deps, { printer: "none", limit: 3 })));
});

test("the toner order mail waits until it has a recipient, and lists each physical device once", async (t) => {
  const { startBox, addPrinter, pass, deps } = await createSite(t);
  addPrinter("hall-raw", "192.0.2.5");
  const mailer = { ...deps.mailer, isSetUp: true };
  for (const anomalies of [[], ["office@school.example"]]) {
    const config = { ...deps.config, mail: { ...deps.config.mail, anomalies } };
    pass(dayMs);
    await startBox({ mailer, settings: { ...deps.settings, config } }).run();
  }
  const orders = deps.accounting.query({ name: "mail-orders", ways: ["mail"] });
  assert.deepEqual(
    orders.map(({ id }) => id),
    ["toner hall 2026-03-03"],
  );
});

test("the higher counter of another device without a serial number is not taken for printed pages", async (t) => {
  const { deps, world, startBox, pass, device } = await createSite(t);
  const hall = { printer: "hall" as PrinterName, uri: "ipp://192.0.2.5/hall" };
  const rounds = startBox();
  for (const uuid of ["A", "A", "B", "B"]) {
    world.must({ name: "set-printer", by: operator, ...hall, answering: { uuid } });
    world.must({
      name: "report-printer",
      by: byBox,
      printer: hall.printer,
      found: { uri: hall.uri, identity: { uuid } },
    });
    await rounds.run();
    device.total += 10;
    pass(dayMs);
  }
  const listed = await listReadings(deps, { printer: "hall", limit: 3 });
  assert.ok(!isRefusal(listed));
  assert.deepEqual(
    listed.readings.map((each) => each.break ?? each.pages),
    [10, "replaced", 10],
  );
});

test("after a swap, the last reading is not taken for the new device's until that one has been read", async (t) => {
  const { deps, world, startBox, pass, label } = await createSite(t);
  const hall = { printer: "hall" as PrinterName, uri: "ipp://192.0.2.5/hall" };
  const rounds = startBox();
  const isLastReadingOf = async ({ serial, snmpSerial, uuid }: DeviceIdentity): Promise<boolean> => {
    const listed = await listReadings(deps, { printer: "hall", limit: 1 });
    assert.ok(!isRefusal(listed));
    const reading = meterReading.parse(listed.readings[0]);
    return isReadingOf(reading, defined({ serial: serial ?? snmpSerial, uuid }));
  };
  // Each device with the serial number that it tells over SNMP.
  const devices: [DeviceIdentity, string][] = [
    [{ serial: "RFC9902222" }, "RFC9902222"],
    [{ serial: "RFD1103333" }, "0-RFD1103333"],
    [{ uuid: "A" }, "CN4711"],
    [{ snmpSerial: "CN9000" }, "cn 9000"],
  ];
  await rounds.run();
  assert.equal(await isLastReadingOf({}), true, "a device that tells nothing of itself");
  for (const [identity, serial] of devices) {
    world.must({ name: "set-printer", by: operator, ...hall, answering: identity });
    world.must({
      name: "report-printer",
      by: byBox,
      printer: hall.printer,
      found: { uri: hall.uri, identity },
    });
    label.serial = serial;
    await rounds.run();
    assert.equal(await isLastReadingOf(identity), false, serial);
    pass(dayMs);
    await rounds.run();
    assert.equal(await isLastReadingOf(identity), true, serial);
    assert.equal(await isLastReadingOf({}), false, `${serial}, replaced by one that tells nothing`);
  }
});
