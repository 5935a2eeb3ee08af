// Tests each make's totals against snmpd.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readSnmpMeter } from "#features/meters/snmp-meter.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { systemRandom as random } from "#runtime/random.ts";
import { until } from "#test/e2e/support/box-process.ts";
import { startSnmpAgent } from "#test/fakes/printers/snmp-agent.ts";
import { needs } from "#test/setup/tools.ts";

type Values = Readonly<Record<string, number | string>>;

const byColor = { total: 100, black: 70, color: 30 };
const bySize = { ...byColor, blackLarge: 7, colorLarge: 3 };

/** The make, the OID below `enterprises` at which its values begin, the values, and the counters in them. */
const machines: readonly (readonly [string, string, Values, object])[] = [
  ["canon", "1602.1.11.1.4.1.4", { 101: 100, 108: 70 }, byColor],
  ["canon", "1602.1.11.1.3.1.4", { 112: 7, 113: 63, 122: 3, 123: 27 }, bySize],
  ["canon", "1602.1.11.2.1.1", { "2.1": "Total 1", "3.1": 100 }, { total: 100 }],
  ["epson", "1248.1.2.2.27.1.1", { "3.1.1": 70, "4.1.1": 30 }, byColor],
  ["hp", "11.2.3.9.4.2.1.4.1.2", { "5.0": 100, "7.0": 30 }, byColor],
  // More colour pages than pages cannot be true.
  ["hp", "11.2.3.9.4.2.1.4.1.2", { "5.0": 100, "7.0": 300 }, { total: 100 }],
  [
    "konica-minolta",
    "18334.1.1.1.5.7.2.2.1",
    { "5.1.1": 20, "5.1.2": 50, "5.2.2": 30, "7.1.2": 7, "7.2.1": 3 },
    bySize,
  ],
  [
    "kyocera",
    "1347.42",
    {
      "2.1.1.1.2.1.1": "A3",
      "2.1.1.1.7.1.1": 7,
      "2.1.1.1.8.1.1": 3,
      "3.1.2.1.1.1.1": 60,
      "3.1.2.1.1.4.1": 10,
      "3.1.2.1.1.2.3": 30,
    },
    bySize,
  ],
  [
    "lexmark",
    "641.6.4.2.2.1",
    { "2.1.1": 68, "6.1.1": 63, "7.1.1": 27, "2.1.2": 67, "6.1.2": 7, "7.1.2": 3 },
    bySize,
  ],
  [
    "ricoh",
    "367.3.2.1.2.19.5.1",
    { "2.1": 10, "9.1": 100, "2.2": 203, "9.2": 10, "2.3": 403, "9.3": 20 },
    byColor,
  ],
  ["ricoh", "367.3.2.1.2.19.5.1", { "2.1": 10, "9.1": 100, "2.2": 203, "9.2": 10 }, { total: 100 }],
  ["sharp", "2385.1.1.19.2.1.3.5.4", { 61: 70, 63: 25, 80: 5 }, byColor],
  ["toshiba", "1129.2.3.50.1.3.21.6.1", { "2.1.1": 30, "2.1.3": 70, "207.1.1": 3, "207.1.3": 7 }, bySize],
  ["xerox", "253.8.53.13.2.1.6.1.20", { 1: 100, 33: 30, 34: 70, 43: 3, 44: 7 }, bySize],
];

test("each printer vendor's total page counters are read without model-specific setup, and missing ones are omitted", {
  skip: needs("snmpd"),
}, async (t) => {
  const agent = await startSnmpAgent({ count: 100, model: "M", enterprises: {} });
  t.after(() => agent.close());
  const deps = { clock, random, access: { community: "public", port: agent.port } };
  for (const [source, base, values, counters] of machines) {
    const enterprises = Object.fromEntries(
      Object.entries(values).map(([oid, value]) => [`${base}.${oid}`, value]),
    );
    await agent.play({ count: 100, model: "M", enterprises });
    const found = await until("the agent's answer", () =>
      readSnmpMeter("127.0.0.1", deps, t.signal).catch(() => undefined),
    );
    assert.deepEqual(found, { source, model: "M", supplies: [], ...counters }, base);
  }
});
