// Names of days in charts and lists.

import type { DayView } from "#features/reports/routes/overview.ts";
import type { Words } from "#shared/languages/words.tsx";
import { yearIfFar } from "#words/format.ts";
import { localeOf } from "#words/languages.ts";

/** Formats a day with its weekday and month, in the user's language. */
export const formatLongDay = ({ language }: Pick<Words, "language">, { day }: Pick<DayView, "day">): string =>
  // Parse and format in UTC, so that the browser's time zone cannot shift the date.
  new Date(`${day}T12:00:00Z`).toLocaleDateString(localeOf(language), {
    ...yearIfFar(Date.parse(day), Date.now()),
    weekday: "long",
    day: "numeric",
    month: "long",
    timeZone: "UTC",
  });
