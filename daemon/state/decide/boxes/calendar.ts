// Decides changes of the place's calendar and time zone.
import { type CalendarRequest, changeCalendar, validateCalendar } from "#domain/boxes/place-calendar.ts";
import { dateAt } from "#domain/calendar.ts";
import type { Refusal } from "#domain/refusal.ts";
import { calendarOf } from "#state/place-time.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";

export interface CalendarCommands {
  /** Records the zone that the settings name. With `hasPast`, the days until now keep their beginnings. */
  "record-zone": { input: { zone: string; hasPast: boolean }; answer: Done };
}

export const calendarCommands: CommandTable<CalendarCommands> = {
  "record-zone": { decide: recordZone, ...usualRules.voter("administrator"), repeat: "idempotent" },
};

/** Most decisions read the record, so it stays small. */
const maxFormerZones = 12;

function recordZone({ zone, hasPast }: CommandOf<CalendarCommands>, view: View): Done {
  const before = calendarOf(view);
  if (before.zone === zone) return done;
  const former = before.zone && [...(before.formerZones ?? []), { zone: before.zone, until: view.today }];
  const history = former ? { formerZones: hasPast ? former.slice(-maxFormerZones) : [] } : {};
  view.put(keys.calendar, { ...before, zone, ...history });
  const backup = view.get(keys.nightlyBackup);
  if (backup && before.zone) view.put(keys.nightlyBackup, { ...backup, zone });
  return done;
}

export function saveCalendar(view: View, { change, counted }: CalendarRequest): Refusal | undefined {
  const before = calendarOf(view);
  const invalid = validateCalendar({ ...before, ...change });
  if (invalid) return invalid;
  view.put(keys.calendar, changeCalendar(before, change, dateAt(view.today, before.zone ?? "UTC"), counted));
  return undefined;
}
