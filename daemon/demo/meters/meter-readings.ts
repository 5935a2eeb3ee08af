// Invents the meter readings of the demo's printers. Their counters follow the school's prints, and their toner
// ends at the levels that the simulated printers show today.
import { addMonths, dateAt, daysBetween, firstDayOfSpan } from "#domain/calendar.ts";
import type { MeterReading } from "#domain/printers/meter-reading.ts";
import { lowSupplyPercent } from "#domain/printers/printer-supply.ts";
import { dayMs, minuteMs } from "#domain/time-units.ts";
import { computePagesPerDay, maxRecentReadings } from "#features/meters/rules/toner-forecast.ts";
import { suppliesOf } from "#printing/printers/drivers/simulated.ts";
import type { DemoEvent } from "../events.ts";
import { type SchoolPrinter, schoolZone } from "../school.ts";
import type { HistoryParts } from "../school-setup.ts";

/** Before these days only the first of each month has a reading, which keeps the start short. */
const dailyDays = 130;
const historyDays = 400;
/** A toner at 7 % lasts nine days. */
const daysPerPercent = 9 / 7;
/** Faxes and status pages, which no job explains. */
const ownPages = { black: 2, color: 1 };
const changedBoard = { printer: "sciences", daysAgo: 40 };
/** The colour pages of the last three whole months at the printer whose invoice bills 4,210. */
const invoiced = { printer: "hall", color: 3_870 };

function inventCounters(
  { midnight, now, school }: HistoryParts,
  printer: SchoolPrinter,
  events: readonly DemoEvent[],
): MeterReading[] {
  const place = school.printers.indexOf(printer);
  const hasColor = !printer.query.includes("color=no");
  const prints = Map.groupBy(
    events.filter((event) => event.what === "printed").filter((event) => event.printer === printer.name),
    ({ at }) => Math.ceil((midnight - at) / dayMs),
  );
  const counters = { black: 84_210 + 31_337 * place, color: hasColor ? 9_120 + 4_111 * place : 0 };
  let serial = `QS${4_710_233 + 1_291 * place}`;
  const readings: MeterReading[] = [];
  for (let daysAgo = Math.min(historyDays, school.historyDays); daysAgo >= 0; daysAgo--) {
    if (printer.name === changedBoard.printer && daysAgo === changedBoard.daysAgo) {
      Object.assign(counters, { black: 0, color: 0 });
      serial = "QS5820417";
    }
    const morning = midnight - daysAgo * dayMs;
    const day = dateAt(morning + dayMs / 2, schoolZone);
    if (daysAgo <= dailyDays || day.endsWith("-01"))
      readings.push({
        printer: printer.name,
        day,
        at: Math.min(now, morning + 65 * minuteMs),
        total: counters.black + counters.color,
        ...counters,
        source: "simulated",
        model: "Quoin Simulation",
        serial,
        supplies: [],
      });
    counters.black += ownPages.black;
    if (hasColor) counters.color += ownPages.color;
    for (const { pages, copies } of prints.get(daysAgo) ?? []) {
      const inColor = hasColor ? pages.replaceAll(/[a-z]/g, "").length : 0;
      counters.color += inColor * copies;
      counters.black += (pages.length - inColor) * copies;
    }
  }
  return printer.name === invoiced.printer ? addColorCopies(readings, dateAt(now, schoolZone)) : readings;
}

/** Adds colour copies at a steady pace, so that the invoiced months reach their figure. */
function addColorCopies(readings: MeterReading[], today: string): MeterReading[] {
  const end = firstDayOfSpan("month", today);
  const start = addMonths(end, -3);
  const colorOn = (day: string): number => readings.find((each) => each.day === day)?.color ?? 0;
  const missing = Math.max(0, invoiced.color - (colorOn(end) - colorOn(start)));
  return readings.map((reading) => {
    const days = historyDays + daysBetween(today, reading.day);
    const copies = Math.floor((missing * days) / daysBetween(start, end));
    return { ...reading, total: reading.total + copies, color: (reading.color ?? 0) + copies };
  });
}

/** Works each toner's level backwards from today's, with a new cartridge wherever it would pass 100 %. */
function withSupplies(readings: readonly MeterReading[], { query }: SchoolPrinter): MeterReading[] {
  const columns = suppliesOf(new URLSearchParams(query)).map(({ name, colors, level: today = 0 }) => {
    const pagesPerPercent =
      daysPerPercent * computePagesPerDay(readings.slice(-maxRecentReadings), { name, colors });
    const counter = colors.includes("#000000") ? "total" : "color";
    let laterPages = 0;
    return readings.toReversed().map((reading, place, all) => {
      laterPages += Math.max(0, (all[place - 1]?.[counter] ?? 0) - (reading[counter] ?? 0));
      const level = (today + Math.ceil(laterPages / pagesPerPercent)) % 101;
      return { name, colors, level, ...(level <= lowSupplyPercent ? { low: true as const } : {}) };
    });
  });
  return readings.map((reading, place) => ({
    ...reading,
    supplies: columns.flatMap((column) => column.at(-1 - place) ?? []),
  }));
}

/** Returns a function that records the readings up to a time, so that they lie among the rows of their day. */
export function planMeterReadings(
  parts: HistoryParts,
  events: readonly DemoEvent[],
): (until: number) => void {
  const { past, school, midnight } = parts;
  const waiting = school.printers
    .flatMap((printer) => withSupplies(inventCounters(parts, printer, events), printer))
    .sort((a, b) => b.at - a.at);
  return (until) => {
    for (let reading = waiting.at(-1); reading && reading.at <= until; reading = waiting.at(-1)) {
      waiting.pop();
      past.must(reading.at, {
        name: "record-meter",
        by: { kind: "box", name: past.box },
        box: past.box,
        reading,
        ...(reading.at >= midnight ? { ordersToner: true } : {}),
      });
    }
  };
}
