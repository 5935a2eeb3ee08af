// Shows the place's calendar, and prepares a change of it.

import type { Core } from "#core.ts";
import type { CalendarChange, CalendarRequest } from "#domain/boxes/place-calendar.ts";
import type { UnitKind } from "#domain/people/organisational-unit.ts";
import { notFound, type Refusal } from "#domain/refusal.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { completeView } from "#http/complete-view.ts";
import type { CalendarView } from "./routes/calendar.ts";

export const buildCalendarView = ({ accounting }: Core): CalendarView =>
  completeView({ holidays: "none", hours: [], ...accounting.query({ name: "calendar" }) });

/** Refuses a site or a group that nobody knows, because a typing mistake would lock people out. */
export function toCalendarRequest(
  { accounting }: Core,
  change: CalendarChange,
): CalendarRequest | Refusal | undefined {
  if (Object.keys(change).length === 0) return undefined;
  const { hours = [], whenClosed = "everybody" } = change;
  const namesOf = (kind: UnitKind): string[] =>
    accounting.query({ name: "units", kind }).map(({ unit }) => unit.name);
  const placed = [
    ...accounting.query({ name: "printers" }),
    ...(accounting.query({ name: "calendar" }).hours ?? []),
  ];
  const sites = new Set([...namesOf("site"), ...placed.map(({ site }) => site)]);
  for (const { site } of hours) if (site !== undefined && !sites.has(site)) return notFound("site", site);
  const groups = new Set(namesOf("group").map(foldForSearch));
  for (const group of whenClosed === "everybody" ? [] : whenClosed)
    if (!groups.has(foldForSearch(group))) return notFound("group", group);
  return { change, counted: accounting.query({ name: "counted-spans" }) };
}
