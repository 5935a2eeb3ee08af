// Tests copies and meter readings at machines that differ from their make's usual model.
import assert from "node:assert/strict";
import { test } from "node:test";
import { pagesMadeBetween, tallySides } from "#features/copiers/made-pages.ts";
import { createSnmpMeter } from "#features/copiers/meters/snmp.ts";
import { readSnmpMeter } from "#features/meters/snmp-meter.ts";
import { findMakerByName } from "#printing/printers/snmp/makers/registry.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { systemRandom as random } from "#runtime/random.ts";
import { until } from "#test/e2e/support/box-process.ts";
import { type FakePrinterMib, startSnmpAgent } from "#test/fakes/printers/snmp-agent.ts";
import { needs } from "#test/setup/tools.ts";

type Values = NonNullable<FakePrinterMib["enterprises"]>;

const below = (base: string, values: Values): Values =>
  Object.fromEntries(Object.entries(values).map(([oid, value]) => [`${base}.${oid}`, value]));

const takesWidth = (mm: number) => ({
  "13.4.1.3.1.1": 4,
  "13.4.1.5.1.1": 1_200_000,
  "13.4.1.6.1.1": mm * 1_000,
});
const holdsLegal = { "8.2.1.3.1.1": 3, "8.2.1.4.1.1": 140_000, "8.2.1.5.1.1": 85_000 };

const kyocera = (copies: number, a3: number, a4: number): FakePrinterMib => ({
  enterprises: {
    "1347.42.3.1.2.1.1.2.1": copies,
    ...below("1347.42.2.1.1.1", { "2.1.1": "A3", "2.1.2": "A4", "6.1.1": a3, "6.1.2": a4, "7.1.1": a3 }),
  },
});

const epson = (copies: number, numbers: Record<string, number>): FakePrinterMib => ({
  numbers,
  enterprises: {
    ...below("1248.1.2.2.27", { "6.1.4.1.1.2": copies, "1.1.3.1.1": 7 + copies, "1.1.4.1.1": 3 }),
    ...below("1248.1.2.2.6.1.1", {
      "2.1.1": "A3/Ledger",
      "4.1.1": 10,
      "5.1.1": 3,
      "2.1.2": "B4/Legal",
      "4.1.2": copies,
    }),
  },
});

const canon = (copies: number, mm: number): FakePrinterMib => ({
  numbers: takesWidth(mm),
  enterprises: below("1602.1.11.1.4.1.4", { 101: copies, 112: copies, 201: copies }),
});

test("counters are read by what the machine has", { skip: needs("snmpd") }, async (t) => {
  const agent = await startSnmpAgent({ enterprises: {} });
  t.after(() => agent.close());
  const deps = { clock, random, access: { community: "public", port: agent.port } };
  const read = async <T>(machine: FakePrinterMib, ask: () => Promise<T | undefined>): Promise<T> => {
    await agent.play(machine);
    return until("the agent's answer", () => ask().catch(() => undefined));
  };
  const readMeter = (machine: FakePrinterMib) =>
    read(machine, () => readSnmpMeter("127.0.0.1", deps, t.signal));
  const copy = async (make: string, before: FakePrinterMib, after: FakePrinterMib, media: string[] = []) => {
    const meter = createSnmpMeter("127.0.0.1", findMakerByName(make), deps, { listMedia: () => media });
    const ask = () => meter.read(t.signal);
    const made = pagesMadeBetween(await read(before, ask), await read(after, ask));
    assert.ok(typeof made !== "string");
    return made
      .flatMap(tallySides)
      .map(({ count, size }) => `${count} ${size}`)
      .join();
  };

  await t.test("copies take their size from all sides, unless prints explain these", async () => {
    assert.equal(await copy("kyocera", kyocera(0, 0, 0), kyocera(10, 10, 0)), "10 a3");
    assert.equal(await copy("kyocera", kyocera(0, 0, 0), kyocera(10, 4, 10)), "10 a4");
    assert.equal(await copy("canon", canon(0, 297), canon(5, 297)), "5 a3");
  });

  await t.test(
    "a row of several sizes follows the machine's papers, also after a tray was refilled",
    async () => {
      const [narrow, wide] = [takesWidth(229), takesWidth(330)];
      assert.equal(await copy("epson", epson(9, narrow), epson(14, narrow)), "5 legal");
      assert.equal(await copy("epson", epson(9, wide), epson(14, wide)), "5 large");
      assert.equal(await copy("epson", epson(9, wide), epson(14, { ...wide, ...holdsLegal })), "5 legal");
      assert.equal(await copy("epson", epson(9, {}), epson(14, {}), ["jis_b4_257x364mm"]), "5 large");
      assert.equal(await copy("canon", canon(0, 216), canon(5, 216)), "5 legal");
    },
  );

  await t.test("a meter reading has the same A3 sides as the copies", async () => {
    const { blackLarge, colorLarge } = await readMeter(epson(9, {}));
    assert.deepEqual([blackLarge, colorLarge], [7, 3]);
    assert.equal((await readMeter(canon(5, 216))).blackLarge, undefined);
  });

  await t.test("one colorant proves no colour pages only without a colour cartridge", async () => {
    const readWith = async (name: string) => {
      const { black, color } = await readMeter({
        count: 80,
        numbers: { "10.2.1.6.1.1": 1 },
        supplies: [{ name, level: 50 }],
      });
      return [black, color];
    };
    assert.deepEqual(await readWith("black ink"), [80, 0]);
    assert.deepEqual(await readWith("tri-color ink"), [undefined, undefined]);
  });
});
