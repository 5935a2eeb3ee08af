// Queries about the place's calendar.
import type { PlaceCalendar } from "#domain/boxes/place-calendar.ts";
import { type ChosenSpan, chosenSpans } from "#domain/calendar.ts";
import { calendarOf } from "#state/place-time.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { readTable } from "#state/storage/tables.ts";
import type { QueryTable } from "../query-table.ts";

export interface CalendarQueries {
  calendar: { input: object; answer: PlaceCalendar };
  /** The spans whose running period may have counted pages or given money. */
  "counted-spans": { input: object; answer: readonly ChosenSpan[] };
}

export const calendarQueries: QueryTable<CalendarQueries> = {
  calendar: { answer: calendarOf, scope: "unscoped" },
  "counted-spans": { answer: listCountedSpans, scope: "unscoped" },
};

function listCountedSpans(state: StateReader): readonly ChosenSpan[] {
  // A usage record counts in every span, whichever its quota has.
  const [usage] = state.scan("/q/usage/");
  if (usage) return chosenSpans;
  const used = [
    ...[...state.scan("/q/budget/")].map(({ refill }) => refill?.span),
    ...readTable(state, "grant-plans")
      .values()
      .flatMap(({ span, adds }) => [span, adds && "year"]),
  ];
  return chosenSpans.filter((span) => used.includes(span));
}
