// Names of days in charts and lists.
import type { DayView } from "../../../daemon/features/reports/routes/overview.ts";
import type { Words } from "../../shared/words.tsx";

/** Writes a day with its weekday and month, in the reader's language. */
export const dayName = ({ language }: Pick<Words, "language">, { day }: Pick<DayView, "day">): string =>
  // Noon in UTC is that day everywhere it is written.
  new Date(`${day}T12:00:00Z`).toLocaleDateString(language, {
    weekday: "long",
    day: "numeric",
    month: "long",
    timeZone: "UTC",
  });
