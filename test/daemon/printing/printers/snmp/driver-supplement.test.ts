// Tests supplementing a printer's driver with SNMP data, against Debian's snmpd.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import type { PrinterDevice, PrinterStatus } from "#printing/printers/drivers/driver-interface.ts";
import { withSnmpAgent } from "#printing/printers/snmp/driver-supplement.ts";
import { systemClock } from "#runtime/clock.ts";
import { systemRandom } from "#runtime/random.ts";
import { type FakePrinterMib, startSnmpAgent } from "#test/fakes/printers/snmp-agent.ts";
import { needs } from "#test/setup/tools.ts";

const skip = needs("snmpd");

async function agentOf(t: TestContext, printer: FakePrinterMib) {
  const agent = await startSnmpAgent(printer);
  t.after(() => agent.close());
  const deps = {
    clock: systemClock,
    random: systemRandom,
    access: { community: "public", port: agent.port },
  };
  const beside = (
    fromDriver: PrinterStatus,
    reportsState = false,
    more: Partial<Capabilities> = {},
  ): PrinterDevice => {
    const able = { makeModel: "", duplex: true, ...more } as Capabilities;
    const driver = {
      status: async () => fromDriver,
      capabilities: async () => able,
    } as Partial<PrinterDevice> as PrinterDevice;
    return withSnmpAgent(driver, { host: "127.0.0.1", reportsState }, deps);
  };
  const askAll = (fromDriver: PrinterStatus, reportsState?: boolean) =>
    beside(fromDriver, reportsState).status(AbortSignal.timeout(10_000));
  const ask = async (...args: Parameters<typeof askAll>) => {
    const { lifeCount: _, ...rest } = await askAll(...args);
    return rest;
  };
  return { agent, beside, ask, askAll };
}

const idle: PrinterStatus = { state: "idle", reasons: [] };

test("SNMP supplies toner levels and stop reasons when the driver has none", {
  skip,
}, async (t) => {
  const supplies = [
    { name: "Black cartridge", level: 540, most: 6000, color: "black" },
    { name: "Cyan cartridge", level: -3, color: "cyan" },
    { name: "Drum", level: -2 },
    { name: "Waste box", level: 30, waste: true },
  ];
  const { agent, ask } = await agentOf(t, {
    device: 5,
    status: 1,
    errors: "44",
    supplies,
    alerts: [[3, 9999, "Staples gone"]],
  });
  const fromDriver = [
    { name: "Black cartridge", level: 9, low: true, colors: ["#000000"] },
    { name: "Cyan cartridge", some: true, colors: ["#00ffff"] },
    { name: "Drum", colors: [] },
    { name: "Waste box", level: 70, waste: true, colors: [] },
  ];
  assert.deepEqual(await ask(idle), {
    state: "stopped",
    reasons: ["media-empty", "media-jam", "Staples gone"],
    supplies: fromDriver,
  });
  assert.deepEqual(
    await ask(idle, true),
    { ...idle, supplies: fromDriver },
    "IPP knows better how the printer is",
  );
  await agent.play({ status: 4, supplies: [] });
  assert.deepEqual(await ask(idle), { state: "processing", reasons: [], supplies: [] });
});

test("toner levels reported by the printer's driver are not replaced by those from SNMP", {
  skip,
}, async (t) => {
  const { agent, ask } = await agentOf(t, { supplies: [{ name: "Black", level: 50 }] });
  const fromDriver: PrinterStatus = {
    state: "idle",
    reasons: ["toner-low"],
    supplies: [{ name: "Noir", level: 3, colors: [] }],
  };
  assert.deepEqual(await ask(fromDriver), fromDriver);
  await agent.close();
  assert.deepEqual(await ask(idle), idle);
});

test("SNMP supplies the printer's model when the driver has none", { skip }, async (t) => {
  const { beside } = await agentOf(t, { model: "Kyocera FS-1030D" });
  const able = await beside(idle).capabilities(AbortSignal.timeout(10_000));
  assert.deepEqual([able.makeModel, able.duplex], ["Kyocera FS-1030D", true]);
});

test("the SNMP lifetime counter is read between jobs, with colour counts for known vendors", {
  skip,
}, async (t) => {
  const { askAll } = await agentOf(t, { count: 900, color: 40 });
  const lifeCount = { unit: "impressions", count: 900, color: 40 };
  assert.deepEqual((await askAll(idle)).lifeCount, lifeCount);
  const fromDriver: PrinterStatus = {
    state: "idle",
    reasons: [],
    supplies: [{ name: "Noir", level: 3, colors: [] }],
  };
  assert.deepEqual(await askAll(fromDriver), { ...fromDriver, lifeCount });
});

test("SNMP paper tray levels are converted to percentages, and negative codes to states such as unknown", {
  skip,
}, async (t) => {
  const { ask } = await agentOf(t, {
    trays: [
      { name: "AUTO", unit: 8, capacity: 250, level: -3 },
      { description: "Cassette 1", unit: 8, capacity: 500, level: 350 },
      { name: "Large", unit: 8, capacity: 3000, level: 4 },
      { capacity: 550, level: 55 },
      { name: "Roll", unit: 4, capacity: -2, level: 9000 },
      { name: "Deck", unit: 19, capacity: -2, level: 40 },
      { name: "Bypass", capacity: 100, level: 0 },
      { name: "Lower", capacity: 250, level: -3 },
      { name: "Rear", capacity: -2, level: -2 },
      { name: "Slot", capacity: -1, level: -1 },
    ],
  });
  const paperLevels = [
    { name: "Cassette 1", state: "measured", level: 70, sheets: 350 },
    { name: "Large", state: "measured", level: 1, sheets: 4 },
    { name: "", state: "measured", level: 10 },
    { name: "Roll", state: "some" },
    { name: "Deck", state: "measured", level: 40 },
    { name: "Bypass", state: "empty", level: 0 },
    { name: "Lower", state: "some" },
    { name: "Rear", state: "unknown" },
    { name: "Slot", state: "other" },
  ];
  assert.deepEqual((await ask(idle)).paperLevels, paperLevels);
  const byIpp = { ...idle, supplies: [{ name: "Noir", level: 3, colors: [] }] };
  assert.deepEqual(
    (await ask({ ...byIpp, paperLevels: [{ name: "main", state: "unknown" }] })).paperLevels,
    paperLevels,
  );
  const known = [{ name: "main", state: "some" }] as const;
  for (const status of [idle, byIpp])
    assert.deepEqual((await ask({ ...status, paperLevels: known })).paperLevels, known);
});

test("Brother toner levels come from its private MIB when IPP reports none", {
  skip,
}, async (t) => {
  const supplies = [
    { name: "Black Toner Cartridge", level: -3, most: -2 },
    { name: "Cyan Toner Cartridge", level: -3, most: -2, color: "cyan" },
    { name: "Black Drum Unit", level: -2 },
  ];
  // Supply records in Brother's SNMP format: a one-byte status, the drum, black toner at 64 %, cyan toner at
  // 7 %, and the black level again in steps of ten.
  const brotherRecords =
    "31 01 01 01 41 01 04 00 00 22 60 6f 01 04 00 00 19 00 70 01 04 00 00 02 bc 81 01 04 00 00 00 46 ff";
  const { agent, ask } = await agentOf(t, { supplies, brotherRecords });
  const black = { level: 64, colors: ["#000000"] };
  const cyan = { level: 7, low: true, colors: ["#00ffff"] };
  assert.deepEqual((await ask(idle)).supplies, [
    { name: "Black Toner Cartridge", ...black },
    { name: "Cyan Toner Cartridge", ...cyan },
    { name: "Black Drum Unit", colors: [] },
  ]);
  assert.deepEqual(
    (await ask({ ...idle, supplies: [{ name: "BK", some: true, colors: ["#000000"] }] })).supplies,
    [
      { name: "BK", ...black },
      { name: "cyan cartridge", ...cyan },
    ],
  );

  const levelsBy = async (records: string) => {
    await agent.play({ supplies, brotherRecords: records });
    return (await ask(idle)).supplies?.map(({ level }) => level);
  };
  assert.deepEqual(
    await levelsBy("a1 01 02 05 14 a2 01 02 0f 14 ff"),
    [25, 75, undefined],
    "older inkjets count twentieths",
  );
  assert.deepEqual(await levelsBy("6f 01 04 ff ff ff ff a2 01 02 00 00 70 01 04 00 00"), [
    undefined,
    undefined,
    undefined,
  ]);
});

test("a three-colour cartridge shows that a printer has colour", { skip }, async (t) => {
  const { beside } = await agentOf(t, { supplies: [{ name: "tri-color ink cartridge", level: 50 }] });
  const device = beside(idle, false, { color: false, colorUnknown: true });
  const { color, colorUnknown } = await device.capabilities(t.signal);
  assert.deepEqual([color, colorUnknown], [true, undefined]);
});
