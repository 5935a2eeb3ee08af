// Tests reading copiers: each vendor's SNMP counters, and pulses from an I/O module.
import assert from "node:assert/strict";
import { BlockList } from "node:net";
import { test } from "node:test";
import { openIoModule } from "#devices/index.ts";
import type { UserId } from "#domain/ids.ts";
import { applyCounterReading } from "#features/copiers/attribution.ts";
import { runCopierTrial } from "#features/copiers/copier-calibration.ts";
import type { CopierRecord } from "#features/copiers/copier-state-file.ts";
import { counterFeaturesOf } from "#features/copiers/counts.ts";
import { type MadePages, pagesMadeBetween, tallySides } from "#features/copiers/made-pages.ts";
import { createCoinBoxMeter } from "#features/copiers/meters/coin-box.ts";
import { createSnmpMeter, proposeMaker } from "#features/copiers/meters/snmp.ts";
import { findLayoutByName, findMakerByName } from "#printing/printers/snmp/makers/registry.ts";
import { systemClock } from "#runtime/clock.ts";
import { systemRandom } from "#runtime/random.ts";
import { startCopier } from "#test/fakes/copiers/copier.ts";
import type { layouts } from "#test/fakes/copiers/copier-layouts.ts";
import { startModule } from "#test/fakes/devices/io-module.ts";
import { needs } from "#test/setup/tools.ts";

const signal = new AbortController().signal;

const pages = [
  { copy: 5, "copy-color": 2 },
  { "copy-a3": 3 },
  { "copy-color-a3": 1, scan: 4, fax: 3 },
  { "fax-in": 6 },
];
const bySize = "5 a4, 2 colour a4, 3 a3, 1 colour a3";
const byColor = "8 a4, 3 colour a4";
const everything = `${bySize}; 4 scan; 3 fax; 6 fax in`;

/**
 * For each simulated copier: the copier profile (which says what SNMP counters to read) that the box should
 * propose, and the pages that the box should count with it. A profile that reads only total counters counts
 * incoming faxes as copies.
 */
const expected: Readonly<Record<keyof typeof layouts, readonly [profile: string, pages: string]>> = {
  kyocera: ["kyocera", everything],
  "kyocera-black": ["kyocera", "11 a4; 4 scan; 3 fax; 6 fax in"],
  "konica-minolta": ["konica-minolta", `${bySize}; 4 scan`],
  rebranded: ["konica-minolta", `${bySize}; 4 scan`],
  ricoh: ["ricoh", everything],
  "ricoh-black": ["ricoh", "11 a4"],
  canon: ["canon", `${bySize}; 4 scan; 6 fax in`],
  "canon-scanning-copies": ["canon", `${bySize}; 15 scan; 6 fax in`],
  "canon-named": ["canon", `${bySize}; 4 scan`],
  "canon-totals": ["canon", "11 a4, 2 colour a4, 3 a3, 1 colour a3"],
  xerox: ["xerox", `${bySize}; 4 scan`],
  "xerox-totals": ["xerox", "11 a4, 2 colour a4, 3 a3, 1 colour a3"],
  fujifilm: ["fujifilm", `${bySize}; 4 scan`],
  hp: ["hp", "14 a4, 3 colour a4"],
  "hp-laser": ["hp", everything],
  samsung: ["samsung", everything],
  sharp: ["sharp", `${byColor}; 4 scan`],
  "sharp-black": ["sharp", "11 a4; 4 scan"],
  toshiba: ["toshiba", everything],
  "oki-mc7xx": ["toshiba", everything],
  oki: ["oki", `${bySize}; 4 scan; 6 fax in`],
  epson: ["epson", `${bySize}; 6 fax in`],
  lexmark: ["lexmark", everything],
  dell: ["lexmark", everything],
  brother: ["brother", `${byColor}; 4 scan; 6 fax in`],
  standard: ["standard", "17 a4"],
};

for (const [machine, [profile, counted]] of Object.entries(expected))
  test(`${machine}: the right counter profile is proposed and separates the page types`, {
    skip: needs("snmpd"),
  }, async (t) => {
    const copier = await startCopier(machine as keyof typeof layouts);
    t.after(() => copier.close());
    const deps = {
      clock: systemClock,
      random: systemRandom,
      access: { community: "public", port: copier.port },
    };
    const proposed = await proposeMaker("127.0.0.1", deps, signal);
    assert.equal(proposed.name, profile);
    const meter = createSnmpMeter("127.0.0.1", proposed, deps);
    let counts = await meter.read(signal);
    assert.equal(proposed.countsCopies, !findLayoutByName(counts.layout)?.countsPrints);
    const { proofs } = findLayoutByName(counts.layout) ?? assert.fail("no layout");
    for (const feature of counterFeaturesOf(counts, meter.countsPrints))
      assert.ok(proofs[feature], `no evidence is named for ${feature}`);
    /** Produces pages and describes what was counted. */
    const make = async (...presses: readonly Parameters<typeof copier.press>[0][]): Promise<string> => {
      let record: CopierRecord = { visits: [], unbooked: [], look: { at: 0, counts } };
      for (const press of presses) {
        await copier.press(press);
        counts = await meter.read(signal);
        record = applyCounterReading(record, {
          at: 1,
          counts,
          lateMs: 0,
          control: "counted",
          hasPrinted: false,
        });
      }
      return record.unbooked.map(describePages).join("; ");
    };
    assert.equal(await make(...pages), counted);
    if (!meter.countsPrints)
      assert.equal(
        await make({ copy: 2, print: 10, "print-a3": 4 }).then((text) => text.split(";")[0]),
        "2 a4",
      );
    await copier.set({ copy: 3 });
    assert.equal(pagesMadeBetween(counts, await meter.read(signal)), "backwards");
  });

test("scans that are counted after a sign-out are that person's only at a locked copier", () => {
  const user = "bruno" as UserId;
  const payerOf = (control: "locked" | "counted", at: number, session: { to?: number }) =>
    applyCounterReading(
      {
        visits: [{ user, from: 0, ...session }],
        unbooked: [],
        look: { at: 9_000, counts: { copy: 0, scan: 0 } },
      },
      { at, counts: { copy: 0, scan: 2 }, lateMs: 8_000, control, hasPrinted: false },
    ).unbooked.map((pages) => pages.user ?? pages.review);
  assert.deepEqual(payerOf("counted", 13_000, {}), [user]);
  assert.deepEqual(payerOf("counted", 13_000, { to: 10_000 }), ["copied-by-two"]);
  assert.deepEqual(payerOf("locked", 13_000, { to: 10_000 }), [user]);
});

test("a run stays its maker's if the session ends before its first side is counted", () => {
  const visits = [{ user: "ann" as UserId, from: 0, to: 10_000 }];
  const locked = { lateMs: 1_000, control: "locked", hasLock: true, hasPrinted: false } as const;
  const first = applyCounterReading(
    { visits, unbooked: [], look: { at: 9_900, counts: { copy: 0 } } },
    { ...locked, at: 10_400, counts: { copy: 1 } },
  );
  const { unbooked } = applyCounterReading(
    { ...first, look: { at: 12_400, counts: { copy: 1 } } },
    { ...locked, at: 12_900, counts: { copy: 2 } },
  );
  assert.deepEqual(
    unbooked.map(({ user, mono }) => [user, mono]),
    [["ann", 2]],
  );
});

test("a side that is counted after a long silence does not prolong its session", () => {
  const visits = [{ user: "ann" as UserId, from: 0, to: 10_000 }];
  const read = applyCounterReading(
    { visits, unbooked: [], look: { at: 9_900, counts: { copy: 0 } } },
    { at: 60_000, counts: { copy: 1 }, lateMs: 1_000, control: "locked", hasLock: true, hasPrinted: false },
  );
  assert.deepEqual([read.unbooked[0]?.user, read.visits], ["ann", []]);
});

test("copies beside somebody who signed in to print are not charged to the person before", () => {
  const visits = [
    { user: "ann" as UserId, from: 0, to: 10_000, isRunning: true },
    { user: "bruno" as UserId, from: 11_000, scansOnly: true },
  ] as const;
  const { unbooked } = applyCounterReading(
    { visits, unbooked: [], look: { at: 12_000, counts: { copy: 0 } } },
    { at: 15_000, counts: { copy: 5 }, lateMs: 8_000, control: "locked", hasPrinted: false },
  );
  assert.deepEqual(
    unbooked.map((pages) => pages.user ?? pages.review),
    ["copied-by-two"],
  );
});

/** Reads a counter that rises every two seconds, and returns who pays for the pages from 20 seconds on. */
function listLatePayers(counter: "copy" | "scan", isPrintingAt: (at: number) => boolean = () => false) {
  const visits = [
    { user: "ann" as UserId, from: 0, to: 3_000 },
    { user: "bruno" as UserId, from: 4_000 },
  ];
  let record: CopierRecord = { visits, unbooked: [], look: { at: 0, counts: { [counter]: 0 } } };
  for (let at = 2_000; at <= 30_000; at += 2_000) {
    const stall = record.stall && record.stall.until > at - 2_000 ? record.stall : undefined;
    record = applyCounterReading(
      { ...record, stall, unbooked: at === 20_000 ? [] : record.unbooked },
      {
        at,
        counts: { [counter]: at / 2_000 },
        lateMs: 5_000,
        control: "counted",
        hasPrinted: isPrintingAt(at),
      },
    );
  }
  return record.unbooked.map((pages) => pages.user ?? pages.review);
}

test("a stack that is still being scanned is not charged to the next person", () => {
  assert.deepEqual(listLatePayers("scan"), ["copied-by-two"]);
});

test("a run that goes on through a print on the same counter is not charged to the next person", () => {
  assert.deepEqual(
    listLatePayers("copy", (at) => at > 4_000 && at < 20_000),
    ["copied-by-two"],
  );
});

function describePages(made: MadePages): string {
  if (made.service !== "copy") return `${made.mono} ${made.service}${made.received ? " in" : ""}`;
  return tallySides(made)
    .map(({ count, color, size }) => `${count} ${color ? "colour " : ""}${size}`)
    .join(", ");
}

test("a copier that supports only SNMP v1 is recognised and read", { skip: needs("snmpd") }, async (t) => {
  const copier = await startCopier("lexmark", { isVersion1: true });
  t.after(() => copier.close());
  const deps = {
    clock: systemClock,
    random: systemRandom,
    access: { community: "public", port: copier.port },
  };
  const { layout, copy, scan } = await createSnmpMeter(
    "127.0.0.1",
    await proposeMaker("127.0.0.1", deps, signal),
    deps,
  ).read(signal);
  assert.deepEqual([layout, copy, scan], ["lexmark", 12_000, 300]);
});

test("reading a copier with another vendor's profile reports missing counters", {
  skip: needs("snmpd"),
}, async (t) => {
  const copier = await startCopier("ricoh");
  t.after(() => copier.close());
  const deps = {
    clock: systemClock,
    random: systemRandom,
    access: { community: "public", port: copier.port },
  };
  await assert.rejects(
    createSnmpMeter("127.0.0.1", findMakerByName("kyocera"), deps).read(signal),
    /no counters of Kyocera/,
  );
});

test("a copier counter that wraps past 2^32 gives the right page count, but a drop or a huge jump gives an error", () => {
  const end = 2 ** 32;
  assert.deepEqual(pagesMadeBetween({ copy: end - 2 }, { copy: 3 }), [
    { service: "copy", mono: 5, color: 0 },
  ]);
  assert.equal(pagesMadeBetween({ copy: 500 }, { copy: 400 }), "backwards");
  assert.equal(pagesMadeBetween({ copy: 500 }, { copy: 900_000 }), "other");
  assert.equal(pagesMadeBetween({ copy: 500 }, { copy: 501, scan: 3 }), "other");
  // A copier may count a side at once and mark it as colour only later, so the number of black copies can go
  // down.
  assert.deepEqual(pagesMadeBetween({ copy: 10, "copy-color": 5 }, { copy: 9, "copy-color": 7 }), [
    { service: "copy", mono: 0, color: 1 },
  ]);
});

test("copies that a copier's wired pulse counter records while the box is disconnected are read when it reconnects", async (t) => {
  const module = await startModule();
  t.after(() => module.close());
  const io = openIoModule(module.address, () => new BlockList());
  t.after(async () => io.close());
  const meter = createCoinBoxMeter(io, "one-line");
  module.pulse(70_000);
  const before = await meter.read(signal);
  assert.deepEqual(before, { copy: 70_000 });
  io.close();
  module.pulse(7);
  assert.deepEqual(pagesMadeBetween(before, await meter.read(signal)), [
    { service: "copy", mono: 7, color: 0 },
  ]);
  assert.equal(module.isOpen(), false);

  // The copier makes up to ten copies while it is enabled, and two more sheets come out after it is stopped.
  const copying = (async () => {
    while (!module.isOpen()) await systemClock.sleep(20);
    for (let page = 0; page < 10 && module.isOpen(); page++) {
      module.pulse(1);
      await systemClock.sleep(600);
    }
    module.pulse(2);
  })();
  const trial = await runCopierTrial(meter, { part: "stopped", made: 10, clock: systemClock, signal });
  await copying;
  assert.ok(trial && "locked" in trial);
  assert.ok((trial.runsOn ?? 0) >= 2, `${trial.runsOn} sheets after the stop`);
  assert.equal(module.isOpen(), false);
});

test("the box does not contact an I/O module at a forbidden address", async () => {
  const closed = new BlockList();
  closed.addAddress("127.0.0.1");
  const module = await startModule();
  await assert.rejects(openIoModule(module.address, () => closed).counts(1));
  await module.close();
});

test("the counters of a copier with another serial number are not charged as copies", () => {
  assert.equal(pagesMadeBetween({ copy: 10, serial: "A1" }, { copy: 14, serial: "B2" }), "other");
  assert.deepEqual(pagesMadeBetween({ copy: 10 }, { copy: 10, serial: "B2" }), []);
});
