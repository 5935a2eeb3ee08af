// Records meter readings. Every box that reaches a device may read it; the first reading of a day counts.
// Only a machine's closing reading takes the place of that day's first.

import { addDays } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId, PrinterName } from "#domain/ids.ts";
import { copierOfMeter, isSoundReading, type MeterReading } from "#domain/printers/meter-reading.ts";
import { notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { hourMs } from "#domain/time-units.ts";
import { type CommandOf, type CommandTable, usualRules } from "#state/decide/command-table.ts";
import { enqueueMail } from "#state/decide/reports/mail-queue.ts";
import { calendarOf } from "#state/place-time.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { meterKey } from "../records.ts";
import { addReading, closeReadings, maxRecentReadings, takeTonerOrders } from "../rules/toner-forecast.ts";

export interface MeterCommands {
  /**
   * With `ordersToner`, a mail names the supplies that this reading shows to be running out. `isClosing` marks the
   * last reading of a machine that has since been swapped, reset or removed.
   */
  "record-meter": {
    input: { box: BoxId; reading: MeterReading; ordersToner?: true; isClosing?: true };
    answer: { recorded: boolean };
  };
}

export const meterCommands: CommandTable<MeterCommands> = {
  "record-meter": {
    decide: recordMeter,
    ...usualRules.ownBox("administrator"),
    repeat: "idempotent",
  },
};

function recordMeter(
  { box, reading, ordersToner, isClosing }: CommandOf<MeterCommands>,
  view: View,
): { recorded: boolean } | Refusal {
  if (!isSoundReading(reading) || reading.at > view.at + hourMs)
    return refuse("bad-input", { field: "reading" });
  const { printer, day, serial, model } = reading;
  const copier = copierOfMeter(printer);
  const device = copier ? view.get(keys.copier(copier)) : view.get(keys.printer(printer as PrinterName));
  const append = (): unknown =>
    view.append(`meter.${printer}.${day}.${view.at}${isClosing ? ".closing" : ""}`, {
      kind: "meter",
      by: { kind: "box", name: box },
      reading,
      legs: [],
    });
  if (isClosing) {
    const record = view.get(meterKey(printer));
    const closed = record && closeReadings(record, reading);
    if (device && !closed) return { recorded: false };
    if (closed) view.put(meterKey(printer), closed);
    append();
    return { recorded: true };
  }
  if (!device) return notFound("printer", printer);
  const before = view.get(meterKey(printer)) ?? { recent: [], cartridges: [] };
  // Days that a wrong clock put into the future are read again when they come.
  const isFresh = view.at - reading.at < hourMs;
  const recent = before.recent.filter((each) => !isFresh || each.day <= addDays(day, 1));
  const isTooOld = recent.length >= maxRecentReadings && recent.every((each) => each.day > day);
  if (isTooOld || recent.some((each) => each.day === day)) return { recorded: false };
  const added = addReading({ ...before, recent }, reading);
  const { record, orders } = ordersToner
    ? takeTonerOrders(added, calendarOf(view))
    : { record: added, orders: [] };
  view.put(meterKey(printer), record);
  append();
  if (orders.length > 0)
    enqueueMail(view, {
      id: `toner ${printer} ${day}`,
      kind: "toner",
      device: { label: device.title ?? device.name, ...defined({ model, serial }) },
      supplies: orders,
    });
  return { recorded: true };
}
