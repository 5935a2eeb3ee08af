// The auditor's own calendar, for a school nine hours ahead of UTC. Times are ms since 1970.
import type { Span } from "#domain/calendar.ts";

export const hourMs = 3_600_000;
export const dayMs = 24 * hourMs;
const offsetMs = 9 * hourMs;

export interface Period {
  readonly start: number;
  /** End of the period, exclusive. */
  readonly end: number;
}

/** Returns the day, week, month, term or school year that contains a time. */
export function periodAt(span: Span, at: number): Period {
  const local = new Date(at + offsetMs);
  const month = local.getUTCMonth();
  const monday = local.getUTCDate() - ((local.getUTCDay() + 6) % 7);
  const months = (first: number, next: number): Period => ({
    start: Date.UTC(local.getUTCFullYear(), first) - offsetMs,
    end: Date.UTC(local.getUTCFullYear(), next) - offsetMs,
  });
  const days = (first: number, count: number): Period => {
    const start = Date.UTC(local.getUTCFullYear(), month, first) - offsetMs;
    return { start, end: start + count * dayMs };
  };
  if (span === "day") return days(local.getUTCDate(), 1);
  if (span === "week") return days(monday, 7);
  if (span === "month") return months(month, month + 1);
  if (span === "year") return month >= 8 ? months(8, 20) : months(-4, 8);
  if (month < 3) return months(0, 3);
  return month < 8 ? months(3, 8) : months(8, 12);
}

/** Formats a time as a local date, such as `2026-12-22`. */
export const dateOf = (at: number): string => new Date(at + offsetMs).toISOString().slice(0, 10);

/** Formats a time as a local month, such as `2026-12`. */
export const monthOf = (at: number): string => dateOf(at).slice(0, 7);

export const startOfMonth = (month: string): number => Date.parse(`${month}-01T00:00:00Z`) - offsetMs;
