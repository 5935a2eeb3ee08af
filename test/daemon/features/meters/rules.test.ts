// Tests the clicks that readings prove, and the forecast of toner.
import assert from "node:assert/strict";
import { test } from "node:test";
import { addDays } from "#domain/calendar.ts";
import { countClicks, type MeterReading } from "#domain/printers/meter-reading.ts";
import {
  addReading,
  forecastToner,
  type MeterRecord,
  takeTonerOrders,
} from "#features/meters/rules/toner-forecast.ts";
import { readingOf, yellowAt } from "./readings-fixture.ts";

const series: readonly [string, readonly (number | Partial<MeterReading>)[], number, string[]][] = [
  ["a counter that rises", [100, 150, 150, 400], 300, []],
  ["a reset", [9_000, 9_100, 5, 25], 120, ["reset"]],
  ["a wrap of 32 bits", [2 ** 32 - 10, 15], 25, []],
  ["a wrap of 31 bits", [2 ** 31 - 10, 15], 25, []],
  ["a former total typed into a new board", [9_000, 9_100, 0, 30, 9_150, 9_160], 140, ["reset", "jump"]],
  ["a reset counter that prints its way past its former total", [100, 0, 40, 80, 120], 120, ["reset"]],
  ["an impossible rise", [100, 900_000, 900_010], 10, ["jump"]],
  [
    "another serial number after a day without one",
    [{ total: 1, serial: "A" }, 11, { total: 500, serial: "B" }],
    10,
    ["replaced"],
  ],
  ["other counters", [100, { total: 300, source: "ricoh" }], 0, ["other-counters"]],
];
for (const [name, values, total, causes] of series)
  test(`pages are counted from meter readings over ${name}`, () => {
    const clicks = countClicks(
      values.map((each, day) => readingOf(day, typeof each === "number" ? { total: each } : each)),
    );
    assert.deepEqual([clicks?.total, clicks?.breaks.map(({ cause }) => cause)], [total, causes]);
  });

test("the page count between two meter readings names the counters that are missing, and one reading alone gives no count", () => {
  const first = readingOf(0, { total: 10, black: 8, color: 2 });
  assert.deepEqual(countClicks([first, readingOf(1, { total: 30, black: 20 })]), {
    total: 20,
    black: 12,
    breaks: [],
    missingCounters: ["color", "blackLarge", "colorLarge"],
  });
  assert.equal(countClicks([first]), undefined);
});

/** Plays yellow's levels day by day. Returns the last forecast, and the days on which it was to be ordered. */
function play(levels: readonly (number | undefined)[], colorOn = (day: number) => 100 * day) {
  let record: MeterRecord = { recent: [], cartridges: [] };
  const orderDays: number[] = [];
  for (const [day, level] of levels.entries()) {
    const supplies = level === undefined ? [] : yellowAt(level);
    const taken = takeTonerOrders(
      addReading(record, readingOf(day, { total: 1_000 * day, color: colorOn(day), supplies })),
    );
    record = taken.record;
    if (taken.orders.length > 0) orderDays.push(day);
  }
  return { ...forecastToner(record)[0], orderDays };
}

test("the yellow toner forecast uses only colour pages since the last cartridge change", () => {
  const { days, pages, since } = play([60, 30, 100, 98, 96]);
  assert.deepEqual({ days, pages, since }, { days: 48, pages: 200, since: "2026-03-03" });
});

test("toner is reordered once per cartridge, even if the cartridge is shaken or reinserted", () => {
  assert.deepEqual(play([32, 30, 28, 26, 33, undefined, 20, 100, 80, 60]).orderDays, [2, 8]);
});

test("no toner forecast is made until the level drops, but a low cartridge is still reordered", () => {
  for (const [level, expected] of [
    [50, []],
    [8, [0]],
  ] as const) {
    const { days, orderDays } = play([level, level, level]);
    assert.deepEqual([days, orderDays], [undefined, expected]);
  }
});

test("the toner forecast keeps counting down for a printer that reports levels in 10 % steps", () => {
  const levels = [50, 50, 50, 50, 50, 40];
  assert.deepEqual([play(levels).days, play([...levels, 40, 40]).days], [20, 18]);
});

test("the forecast of days until toner runs out stays correct when the printer's page counter is reset", () => {
  assert.equal(play([60, 58, 56, 54, 52], (day) => 100 * (day % 3)).days, 26);
});

test("after a month without printing, the forecast of days until toner runs out uses only the last week's consumption", () => {
  const levels = [...Array<number>(30).fill(60), 58, 56, 54, 52, 50, 48, 46];
  assert.equal(play(levels, (day) => 100 * Math.max(0, day - 29)).days, 23);
});

test("a toner lasts longer by the days of a coming closure", () => {
  const readings = [40, 39, 38, 37].map((level, day) =>
    readingOf(day, { total: 100 * day, supplies: yellowAt(level) }),
  );
  const record = readings.reduce(addReading, { recent: [], cartridges: [] });
  const from = addDays(record.recent[0]?.day ?? "", 10);
  const closures = [{ from, to: addDays(from, 13) }];
  assert.deepEqual([forecastToner(record)[0]?.days, forecastToner(record, { closures })[0]?.days], [37, 51]);
});
