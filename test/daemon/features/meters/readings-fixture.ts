// Builds series of meter readings, one a day.
import { addDays } from "#domain/calendar.ts";
import type { MeterReading } from "#domain/printers/meter-reading.ts";
import type { Supply } from "#domain/printers/printer-supply.ts";

export function readingOf(days: number, values: Partial<MeterReading>): MeterReading {
  const day = addDays("2026-03-01", days);
  return { printer: "hall", day, at: Date.parse(day), total: 0, source: "standard", supplies: [], ...values };
}

export const yellowAt = (level: number): Supply[] => [{ name: "Yellow toner", level, colors: ["#ffff00"] }];
