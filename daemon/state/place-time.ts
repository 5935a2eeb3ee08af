// Reads the place's calendar, and the time zone and the opening hours that hold at one of its sites.
import { isPlaceOpen, type PlaceCalendar } from "#domain/boxes/place-calendar.ts";
import { type Calendar, schoolCalendar } from "#domain/calendar.ts";
import type { Refill } from "#domain/limits/budget.ts";
import { isOpenAt } from "#domain/limits/opening-hours.ts";
import type { User } from "#domain/people/user.ts";
import type { Printer } from "#domain/printers/printing.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { groupsOf } from "./people/groups.ts";
import { keys } from "./storage/keys.ts";
import type { KeyReader } from "./storage/transaction-view.ts";

export const calendarOf = (view: KeyReader): PlaceCalendar => view.get(keys.calendar) ?? schoolCalendar;

/**
 * Returns a site's time zone, or else the place's. Quotas, plans and hours hold the zone in which they were
 * `saved`, which stands for the place's until that is changed.
 */
export function zoneOfSite(view: KeyReader, site: string | undefined, saved: string): string {
  const own = site === undefined ? undefined : view.get(keys.unit("site", site))?.zone;
  if (own !== undefined) return own;
  const { zone = saved, formerZones } = calendarOf(view);
  return formerZones ? zone : saved;
}

/** Refills follow the zone of the monthly statements, so that none stands in the month before. */
export function inPlaceTime(view: KeyReader, refill: Refill): Refill & { readonly calendar: Calendar } {
  const calendar = calendarOf(view);
  return { ...refill, zone: calendar.zone ?? refill.zone, calendar };
}

/** Whether a machine is within its own opening hours. */
export const isPrinterOpen = (view: KeyReader, { open, site, outOfService }: Printer, at: number): boolean =>
  !outOfService && (!open || isOpenAt({ hours: open.hours, zone: zoneOfSite(view, site, open.zone) }, at));

/** Whether a site is closed, and the person is not among those who may print there all the same. */
export function isClosedTo(
  view: KeyReader,
  user: User | undefined,
  site: string | undefined,
  at: number,
): boolean {
  const calendar = calendarOf(view);
  const { whenClosed = "everybody", zone = "UTC" } = calendar;
  if (whenClosed === "everybody" || isPlaceOpen(calendar, site, at, zoneOfSite(view, site, zone)))
    return false;
  return !mayPrintWhileClosed(calendar, groupsOf(view, user));
}

export function mayPrintWhileClosed(
  { whenClosed = "everybody" }: PlaceCalendar,
  groups: readonly string[],
): boolean {
  if (whenClosed === "everybody") return true;
  const admitted = whenClosed.map(foldForSearch);
  return groups.some((group) => admitted.includes(foldForSearch(group)));
}
