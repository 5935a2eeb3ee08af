// Tests a USB printer: its device id, printing one job, and unplugging the cable.
import assert from "node:assert/strict";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { isRefusal } from "#domain/refusal.ts";
import { openPrinter } from "#printing/printers/drivers/registry.ts";
import { isHostBased, pluggedInPrinters } from "#printing/printers/drivers/usb/usb.ts";
import { abilitiesFromDeviceId, needsDriver, readDeviceId } from "#printing/printers/drivers/usb/usb-id.ts";
import { isFault } from "#runtime/faults.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import { type PjlPrinterOptions, startPjlPrinter } from "#test/fakes/printers/pjl-printer.ts";
import { plugInPrinter, usbPlacesIn, writeDeviceId } from "#test/fakes/printers/usb-printer.ts";
import { needs } from "#test/setup/tools.ts";
import { buildPrintOrder, createRecordingWatcher } from "../driver-fixture.ts";

const skip = needs("socat");
const laser = "MFG:Example;CMD:PJL,PCL,PCLXL,POSTSCRIPT,PDF;MDL:LaserPrinter 400;CLS:PRINTER;";
const hostBased = "MFG:Example;MDL:Cheap 1000;CMD:PJL,ZJS,ACL;CLS:PRINTER;";
const testTimeout = (): AbortSignal => AbortSignal.timeout(20_000);

async function usbIn(t: TestContext, uri = "usb:/dev/usb/lp0") {
  const folder = await mkdtemp(join(tmpdir(), "quoin-usb-"));
  t.after(() => rm(folder, { recursive: true }));
  const usb = usbPlacesIn(folder);
  const trust = { accept: async () => true, forget: async () => undefined };
  const device = openPrinter(uri, { clock: createFastClock(20), trust, usb });
  assert.ok(!isRefusal(device));
  return { usb, device };
}

async function plugInFakePrinter(t: TestContext, options: PjlPrinterOptions = {}, id = laser) {
  const { usb, device } = await usbIn(t);
  const printer = await startPjlPrinter(options);
  t.after(() => printer.close());
  const plugIn = async (): Promise<() => Promise<void>> => {
    const pull = await plugInPrinter(usb, "lp0", printer.port, id);
    t.after(pull);
    return pull;
  };
  return { usb, device, printer, plugIn, pull: await plugIn() };
}

const hasTrouble = (expected: string) => (error: unknown) =>
  isFault(error, "printer-failed") && error.trouble === expected;

test("make, model and languages are parsed from any vendor's USB device id", () => {
  assert.deepEqual(readDeviceId(laser), {
    model: "Example LaserPrinter 400",
    commands: ["PJL", "PCL", "PCLXL", "POSTSCRIPT", "PDF"],
  });
  const long = readDeviceId(
    "MANUFACTURER:HP;MODEL:HP Color LaserJet;COMMAND SET: PCL 6 Emulation, PCL5e,PostScript Level 3 Emulation,pjl;",
  );
  assert.deepEqual(long, { model: "HP Color LaserJet", commands: ["PCLXL", "PCL", "POSTSCRIPT", "PJL"] });
  const { capabilities } = abilitiesFromDeviceId(long);
  assert.deepEqual(capabilities.formats, [
    "application/vnd.hp-PCLXL",
    "application/vnd.hp-PCL",
    "application/postscript",
  ]);
  assert.deepEqual([capabilities.color, capabilities.duplex, capabilities.askedAt], [true, false, 0]);
  assert.equal(abilitiesFromDeviceId(readDeviceId(laser)).capabilities.color, false);
  assert.deepEqual(readDeviceId("\u0000;;:x;MDL"), { model: "", commands: [] });
});

test("a USB printer without PJL or a standard language is reported as needing a driver", () => {
  for (const id of [
    hostBased,
    "MDL:A;CMD:PCL3GUI,PJL;",
    "MDL:A;CMD:PJL,JPEG;",
    "MDL:A;CMD:ESCPL2,BDC;",
    "MDL:A;CMD:POSTSCRIPT;",
  ])
    assert.ok(needsDriver(readDeviceId(id)), id);
  for (const id of [laser, "MDL:A;CMD:PJL,URF;", "MDL:A;"]) assert.ok(!needsDriver(readDeviceId(id)), id);
});

test("a USB printer receives the whole document and reports the pages printed", { skip }, async (t) => {
  const { device, printer } = await plugInFakePrinter(t, { pages: 3 });
  assert.equal((await device.capabilities(testTimeout())).makeModel, "Example LaserPrinter 400");
  assert.deepEqual(await device.status(testTimeout()), { state: "idle", reasons: [] });
  const order = buildPrintOrder(6, { ticket: { copies: 2, sides: "two-sided-long-edge" }, chunks: 10 });
  assert.deepEqual(await device.print(order, createRecordingWatcher()), {
    source: "pjl",
    final: "completed",
    sent: true,
    impressions: 6,
  });
  assert.deepEqual(
    [printer.paper.length, printer.documents.length, printer.documents[0]?.length],
    [6, 1, order.bytes],
  );
});

test("a stalled USB printer is reported without blocking the event loop", { skip }, async (t) => {
  const { device, printer } = await plugInFakePrinter(t, { pages: 1 });
  printer.stall(64 * 1024);
  const following = createRecordingWatcher();
  const order = buildPrintOrder(1, { chunks: 200 });
  const printing = device.print(order, following);
  const { reasons } = await following.until(({ state }) => state === "stopped");
  assert.deepEqual(reasons, ["quoin-not-taking-data"]);
  assert.ok(order.pulled < order.bytes);
  following.stop();
  assert.equal((await printing).sent, true);
});

test("a USB printer with no back channel is described by its device id, and its jobs end unverified", {
  skip,
}, async (t) => {
  const { device, printer } = await plugInFakePrinter(t, { pages: 1, mute: true });
  const { makeModel, formats, color, askedAt } = await device.capabilities(testTimeout());
  assert.deepEqual([makeModel, formats.length, color, askedAt], ["Example LaserPrinter 400", 4, false, 0]);
  const order = buildPrintOrder(1, { chunks: 3 });
  const evidence = await device.print(order, createRecordingWatcher());
  assert.deepEqual([evidence.final, evidence.impressions, evidence.sent], ["completed", undefined, true]);
  for (let i = 0; printer.documents.length === 0 && i < 200; i++) await createFastClock(1).sleep(10);
  assert.equal(printer.documents[0]?.length, order.bytes);
});

test("a USB printer recovers after replugging, and the interrupted job is charged by the printer's page counter", {
  skip,
}, async (t) => {
  const { device, printer, plugIn, pull } = await plugInFakePrinter(t, { pages: 3 });
  printer.jam(1);
  const following = createRecordingWatcher();
  const printing = device.print(buildPrintOrder(3), following);
  await following.until(({ state, reasons }) => state === "stopped" && reasons?.[0] === "media-jam");
  await pull();
  await following.until(({ reasons }) => reasons?.[0] === "printer-unreachable");
  printer.resume();
  await plugIn();
  assert.deepEqual(await printing, { source: "pjl", final: "completed", sent: true, impressions: 3 });
  assert.equal((await device.status(testTimeout())).state, "idle");
});

test("a different printer on the same USB port is not mistaken for the previous one", { skip }, async (t) => {
  const { usb, device, pull } = await plugInFakePrinter(t);
  assert.equal((await device.capabilities(testTimeout())).duplex, true);
  await pull();
  const other = await startPjlPrinter({ mute: true });
  t.after(() => other.close());
  t.after(await plugInPrinter(usb, "lp0", other.port, "MFG:Example;MDL:Desk 2;CMD:PJL,PDF;"));
  const { makeModel, formats, duplex } = await device.capabilities(testTimeout());
  assert.deepEqual([makeModel, formats, duplex], ["Example Desk 2", ["application/pdf"], false]);
});

test("a USB printer is identified by its serial number on any port", {
  skip,
}, async (t) => {
  const { usb, device } = await usbIn(t, "usb:/dev/usb/lp0?serial=B2");
  const first = await startPjlPrinter({ pages: 1 });
  const second = await startPjlPrinter({ pages: 1 });
  t.after(() => Promise.all([first.close(), second.close()]));
  t.after(await plugInPrinter(usb, "lp0", first.port, laser));
  await writeDeviceId(usb, "lp0", laser, "A1");
  await assert.rejects(
    device.print(buildPrintOrder(1), createRecordingWatcher()),
    hasTrouble("printer-unreachable"),
  );
  t.after(await plugInPrinter(usb, "lp1", second.port, laser));
  await writeDeviceId(usb, "lp1", laser, "B2");
  assert.equal((await device.print(buildPrintOrder(1), createRecordingWatcher())).final, "completed");
  assert.deepEqual([first.paper.length, first.commands.length, second.paper.length], [0, 0, 1]);
  await writeDeviceId(usb, "lp1", hostBased, "B2");
  assert.deepEqual(
    ["B2", "A1"].map((serial) => isHostBased(`usb:/dev/usb/lp0?serial=${serial}`, usb)),
    [true, false],
  );
});

test("a missing USB device is unreachable, and a regular file at its path is never written", async (t) => {
  const { usb, device } = await usbIn(t);
  await assert.rejects(device.status(testTimeout()), hasTrouble("printer-unreachable"));
  await mkdir(usb.devices);
  const file = join(usb.devices, "lp0");
  await writeFile(file, "a letter");
  await assert.rejects(device.status(testTimeout()), hasTrouble("printer-unreachable"));
  await assert.rejects(
    device.print(buildPrintOrder(1), createRecordingWatcher()),
    hasTrouble("printer-unreachable"),
  );
  assert.equal(await readFile(file, "utf8"), "a letter");
});

test("a host-based USB printer is refused as needing a driver, and other USB printers are suggested by model", async (t) => {
  const { usb, device } = await usbIn(t);
  await mkdir(usb.devices);
  for (const name of ["lp0", "lp1", "lp2", "hiddev0"]) await writeFile(join(usb.devices, name), "");
  await writeDeviceId(usb, "lp0", hostBased);
  await writeDeviceId(usb, "lp1", laser, "VNB3-K1");
  await writeDeviceId(usb, "lp2", "", "no & serial");
  assert.deepEqual(
    [isHostBased("usb:/dev/usb/lp0", usb), isHostBased("usb:/dev/usb/lp1", usb)],
    [true, false],
  );
  await assert.rejects(device.capabilities(testTimeout()), hasTrouble("printer-needs-driver"));
  assert.deepEqual(pluggedInPrinters(usb), [
    {
      name: "Example LaserPrinter 400",
      uri: "usb:/dev/usb/lp1?serial=VNB3-K1",
      model: "Example LaserPrinter 400",
    },
    { name: "/dev/usb/lp2", uri: "usb:/dev/usb/lp2" },
  ]);
});
