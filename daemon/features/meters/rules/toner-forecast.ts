// How many days a toner will last: the pages that each percent has yielded since the cartridge was changed,
// against the pages that the device prints in a day.
import { addDays, daysBetween } from "#domain/calendar.ts";
import { type ClosedDays, listOpenDays, stretchOverClosures } from "#domain/closures.ts";
import { defined } from "#domain/defined.ts";
import {
  type DatedCounters,
  listMeterSteps,
  type MeterCounters,
  type MeterReading,
} from "#domain/printers/meter-reading.ts";
import { lowSupplyPercent, type Supply } from "#domain/printers/printer-supply.ts";
import { sumBy } from "#domain/sum.ts";

/** One cartridge, since it was put in or first seen. */
interface Cartridge {
  readonly name: string;
  readonly colors: readonly string[];
  /** Tells apart the supplies of one device that have the same name. */
  readonly nth: number;
  /** The day of its first reading, and of its last one with a level. */
  readonly since: string;
  readonly seen: string;
  /** Its lowest level so far, in percent. */
  readonly level: number;
  /** The percents that were used up for `pages`. */
  readonly used: number;
  readonly pages: number;
  /** The pages since the level last fell, and by how much it fell then. Some devices report only tenths. */
  readonly pagesAtLevel: number;
  readonly lastFall: number;
  /** The day of the mail that asked to order the next one. */
  readonly mailedOn?: string;
}

/** What the state keeps of a device's readings. All readings are in the ledger. */
export interface MeterRecord {
  /** Oldest first. */
  readonly recent: readonly DatedCounters[];
  readonly cartridges: readonly Cartridge[];
}

export interface TonerForecast extends Pick<Cartridge, "name" | "colors" | "since" | "level" | "mailedOn"> {
  /** The day of the reading from which `days` counts. */
  readonly day: string;
  /** The pages since the cartridge was first seen. */
  readonly pages: number;
  /** Absent until the level has fallen enough to tell, and while the device prints nothing. */
  readonly days?: number;
}

/** A supply is to be ordered when it lasts no longer than this: time for an order form and a delivery. */
const orderAheadDays = 14;
/** Whole weeks, so that weekends weigh the same on every day. */
const paceSpans = [7, 28] as const;
export const maxRecentReadings = paceSpans[1] + 1;
/** A level that rises by less is a shaken cartridge or an unsure sensor. */
const minRiseOfChange = 15;
const minUsedPercent = 2;
const maxCartridges = 32;

/** A black page uses no yellow. Black toner is used by every page. */
const pagesFor = ({ name, colors }: Pick<Supply, "name" | "colors">, clicks: MeterCounters): number =>
  (colors.length > 0 ? !colors.includes("#000000") : /cyan|magenta|yellow/i.test(name))
    ? (clicks.color ?? clicks.total)
    : clicks.total;

/** The pages of an open day: the faster of the last week and the last four, so that an order is not late after holidays. */
export function computePagesPerDay(
  recent: readonly DatedCounters[],
  supply: Pick<Supply, "name" | "colors">,
  closed: ClosedDays = {},
): number {
  const today = recent.at(-1)?.day ?? "";
  const steps = listMeterSteps(recent).filter((step) => "clicks" in step);
  // A closure in which the device printed all the same counts like open days.
  const countDaysInUse = (from: string, next: string, { total }: MeterCounters): number =>
    listOpenDays(closed, { from, to: addDays(next, -1) }).length || (total > 0 ? daysBetween(from, next) : 0);
  const paces = paceSpans.map((span) => {
    const within = steps.filter(({ after }) => daysBetween(after.day, today) < span);
    const days = sumBy(within, ({ before, after, clicks }) => countDaysInUse(before.day, after.day, clicks));
    return sumBy(within, ({ clicks }) => pagesFor(supply, clicks)) / Math.max(1, days);
  });
  return Math.max(...paces);
}

/** Follows a cartridge to its next level. A fall over unknown pages says nothing about its yield. */
function lowerCartridge(cartridge: Cartridge, level: number, arePagesKnown: boolean): Cartridge {
  const fall = cartridge.level - level;
  if (fall <= 0) return cartridge;
  const { used, pages, pagesAtLevel } = cartridge;
  const counted = arePagesKnown ? { used: used + fall, pages: pages + pagesAtLevel } : {};
  return { ...cartridge, ...counted, level, pagesAtLevel: 0, lastFall: fall };
}

function followCartridges(
  before: readonly Cartridge[],
  { supplies, day }: MeterReading,
  clicks: MeterCounters | undefined,
): Cartridge[] {
  const unseen = new Set(
    before.map((each) => ({
      ...each,
      pagesAtLevel: each.pagesAtLevel + (clicks ? pagesFor(each, clicks) : 0),
    })),
  );
  const seen = supplies.flatMap(({ name, colors, level, waste }, place): Cartridge[] => {
    // Makes disagree on whether a waste box's level is its content or its room.
    if (level === undefined || waste) return [];
    const nth = supplies.slice(0, place).filter((other) => other.name === name).length;
    const known = [...unseen].find((each) => each.name === name && each.nth === nth);
    if (known) unseen.delete(known);
    return known && level < known.level + minRiseOfChange
      ? [{ ...lowerCartridge(known, level, clicks !== undefined), seen: day }]
      : [
          {
            name,
            colors,
            nth,
            since: day,
            seen: day,
            level,
            used: 0,
            pages: 0,
            pagesAtLevel: 0,
            lastFall: 0,
          },
        ];
  });
  // A device may report no level while its door is open. The cartridge is still the same afterwards.
  const awaited = [...unseen].filter((each) => daysBetween(each.seen, day) < maxRecentReadings);
  return [...seen, ...awaited].slice(0, maxCartridges);
}

/** Adds the reading of a day that the record lacks. One that arrives after a later day's changes no cartridge. */
export function addReading(record: MeterRecord, reading: MeterReading): MeterRecord {
  const { day, source, total, unit, serial, device, color } = reading;
  const recent = [...record.recent, { day, source, total, ...defined({ unit, serial, device, color }) }]
    .sort((a, b) => (a.day < b.day ? -1 : 1))
    .slice(-maxRecentReadings);
  if (recent.at(-1)?.day !== day) return { ...record, recent };
  const step = listMeterSteps(recent).at(-1);
  const clicks = step && "clicks" in step ? step.clicks : undefined;
  return { ...record, recent, cartridges: followCartridges(record.cartridges, reading, clicks) };
}

/** Raises the counters of a reading's day to that reading's. Undefined unless the same machine has printed since. */
export function closeReadings(
  record: MeterRecord,
  { day, serial, total, color }: MeterReading,
): MeterRecord | undefined {
  const first = record.recent.find(
    (each) => each.day === day && each.serial === serial && each.total < total,
  );
  const recent = record.recent.map((each) =>
    each === first ? { ...each, total, ...defined({ color }) } : each,
  );
  return first && { ...record, recent };
}

function forecastDays({ recent }: MeterRecord, cartridge: Cartridge, closed: ClosedDays): number | undefined {
  const { level, used, pages, pagesAtLevel, lastFall } = cartridge;
  if (used < minUsedPercent || pages === 0) return undefined;
  const pagesPerDay = computePagesPerDay(recent, cartridge, closed);
  const pagesPerPercent = pages / used;
  const left = Math.max(0, level - Math.min(lastFall, pagesAtLevel / pagesPerPercent));
  return pagesPerDay === 0
    ? undefined
    : stretchOverClosures(closed, cartridge.seen, Math.round((left * pagesPerPercent) / pagesPerDay));
}

function toForecast(record: MeterRecord, cartridge: Cartridge, closed: ClosedDays): TonerForecast {
  const { name, colors, since, level, seen, pages, pagesAtLevel, mailedOn } = cartridge;
  const days = forecastDays(record, cartridge, closed);
  return {
    name,
    colors,
    since,
    level,
    day: seen,
    pages: pages + pagesAtLevel,
    ...defined({ days, mailedOn }),
  };
}

const listPresent = ({ recent, cartridges }: MeterRecord): Cartridge[] =>
  cartridges.filter(({ seen }) => seen === recent.at(-1)?.day);

/** Forecasts each supply whose level the last reading has. */
export const forecastToner = (record: MeterRecord, closed: ClosedDays = {}): TonerForecast[] =>
  listPresent(record).map((cartridge) => toForecast(record, cartridge, closed));

/** Without a forecast, the level alone decides. */
export const isToOrder = ({ days, level }: TonerForecast): boolean =>
  days === undefined ? level <= lowSupplyPercent : days <= orderAheadDays;

/** Finds the supplies to order now, and marks them so that each cartridge is named once. */
export function takeTonerOrders(
  record: MeterRecord,
  closed: ClosedDays = {},
): { record: MeterRecord; orders: TonerForecast[] } {
  const due = listPresent(record).filter(
    (each) => each.mailedOn === undefined && isToOrder(toForecast(record, each, closed)),
  );
  const cartridges = record.cartridges.map((each) =>
    due.includes(each) ? { ...each, mailedOn: each.seen } : each,
  );
  return { record: { ...record, cartridges }, orders: due.map((each) => toForecast(record, each, closed)) };
}
