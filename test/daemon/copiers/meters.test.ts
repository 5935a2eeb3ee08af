// Tests how copiers are read: the counters of each maker by SNMP, and pulses behind an I/O module.
import assert from "node:assert/strict";
import { BlockList } from "node:net";
import { test } from "node:test";
import { madeBetween } from "../../../daemon/copiers/counts.ts";
import { makerNamed } from "../../../daemon/copiers/makers/registry.ts";
import { coinBoxMeter } from "../../../daemon/copiers/meters/coin-box.ts";
import { proposeMaker, snmpMeter } from "../../../daemon/copiers/meters/snmp.ts";
import { tryCopier } from "../../../daemon/copiers/trial.ts";
import { systemClock } from "../../../daemon/runtime/clock.ts";
import { systemRandom } from "../../../daemon/runtime/random.ts";
import { openIoModule } from "../../../devices/index.ts";
import { layouts, startCopier } from "../../fakes/copier.ts";
import { startModule } from "../../fakes/io-module.ts";
import { needs } from "../../setup/tools.ts";

const signal = AbortSignal.timeout(60_000);

const copies = { service: "copy", mono: 5, color: 2 };
const scans = { service: "scan", mono: 4, color: 0 };
const sent = { service: "fax", mono: 3, color: 0 };
const received = { service: "fax", mono: 6, color: 0, received: true };
/** The same pages as each maker's counters tell them. The last three count all sides on paper as one. */
const told: Readonly<Record<keyof typeof layouts, readonly object[]>> = {
  kyocera: [copies, scans, sent, received],
  ricoh: [copies, scans, sent, received],
  canon: [copies, scans, received],
  "konica-minolta": [copies, scans],
  hp: [{ service: "copy", mono: 21, color: 2 }],
  xerox: [{ service: "copy", mono: 21, color: 2 }],
  standard: [{ service: "copy", mono: 23, color: 0 }],
};

for (const maker of Object.keys(layouts) as (keyof typeof layouts)[])
  test(`${maker}: its machine is recognised, and its functions are told apart as far as it counts them`, {
    skip: needs("snmpd"),
  }, async (t) => {
    const copier = await startCopier(maker);
    t.after(() => copier.close());
    const deps = { clock: systemClock, random: systemRandom, access: { community: "public", port: copier.port } };
    const proposed = await proposeMaker("127.0.0.1", deps, signal);
    assert.equal(proposed.name, maker);
    const meter = snmpMeter("127.0.0.1", proposed, deps);
    const before = await meter.read(signal);
    await copier.press({ copy: 5, "copy-color": 2, scan: 4, fax: 3, "fax-in": 6, print: 10 });
    const after = await meter.read(signal);
    assert.deepEqual(madeBetween(before, after), told[maker]);
    await copier.set({ copy: 3 });
    assert.equal(madeBetween(after, await meter.read(signal)), "backwards");
  });

test("the profile of another maker finds no counters, and says so", { skip: needs("snmpd") }, async (t) => {
  const copier = await startCopier("ricoh");
  t.after(() => copier.close());
  const deps = { clock: systemClock, random: systemRandom, access: { community: "public", port: copier.port } };
  await assert.rejects(snmpMeter("127.0.0.1", makerNamed("kyocera"), deps).read(signal), /no counters of Kyocera/);
});

test("counters that wrap go on, one that goes down is an alarm, and another machine is told", () => {
  const end = 2 ** 32;
  assert.deepEqual(madeBetween({ copy: end - 2 }, { copy: 3 }), [{ service: "copy", mono: 5, color: 0 }]);
  assert.equal(madeBetween({ copy: 500 }, { copy: 400 }), "backwards");
  assert.equal(madeBetween({ copy: 500 }, { copy: 900_000 }), "other");
  assert.equal(madeBetween({ copy: 500 }, { copy: 501, scan: 3 }), "other");
  // A side is counted before its colour is.
  assert.deepEqual(madeBetween({ copy: 10, "copy-color": 5 }, { copy: 9, "copy-color": 7 }), [{ service: "copy", mono: 0, color: 1 }]);
});

test("an I/O module counts pulses while the box is away, opens the copier, and its trial learns how far it runs on", async (t) => {
  const module = await startModule();
  t.after(() => module.close());
  const io = openIoModule(module.address, () => new BlockList());
  t.after(async () => io.close());
  const meter = coinBoxMeter(io, "one-line");
  module.pulse(70_000);
  const before = await meter.read(signal);
  assert.deepEqual(before, { copy: 70_000 });
  io.close();
  module.pulse(7);
  assert.deepEqual(madeBetween(before, await meter.read(signal)), [{ service: "copy", mono: 7, color: 0 }]);
  assert.equal(module.isOpen(), false);

  // The copier makes ten copies as long as it may, and has two sheets in its path when it is stopped.
  const copying = (async () => {
    while (!module.isOpen()) await systemClock.sleep(20);
    for (let page = 0; page < 10 && module.isOpen(); page++) {
      module.pulse(1);
      await systemClock.sleep(600);
    }
    module.pulse(2);
  })();
  const trial = await tryCopier(meter, { part: "stopped", made: 10, clock: systemClock, signal });
  await copying;
  assert.equal(trial?.locked, true);
  assert.ok((trial?.runsOn ?? 0) >= 2, `${trial?.runsOn} sheets after the stop`);
  assert.equal(module.isOpen(), false);
});

test("a module at a closed address is not asked", async () => {
  const closed = new BlockList();
  closed.addAddress("127.0.0.1");
  const module = await startModule();
  await assert.rejects(openIoModule(module.address, () => closed).counts(1));
  await module.close();
});
