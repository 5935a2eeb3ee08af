// The periods of `job-hold-until` (RFC 8011 §5.2.2), in which a deferred job prints automatically.

/**
 * Start hour (inclusive) and end hour (exclusive) of each period. RFC 8011 leaves them to the site; the
 * shifts follow CUPS.
 */
const periodHours = {
  "day-time": [6, 18],
  evening: [18, 24],
  night: [22, 6],
  "second-shift": [16, 24],
  "third-shift": [0, 8],
} as const;

export type HoldPeriod = keyof typeof periodHours | "weekend";

export const holdPeriods = [
  "day-time",
  "evening",
  "night",
  "second-shift",
  "third-shift",
  "weekend",
] as const satisfies readonly HoldPeriod[];

/** Whether a local hour and weekday (0 is Sunday) fall in a hold period. */
export function isInHoldPeriod(period: HoldPeriod, hour: number, weekday: number): boolean {
  if (period === "weekend") return weekday === 0 || weekday === 6;
  const [from, before] = periodHours[period];
  return from < before ? hour >= from && hour < before : hour >= from || hour < before;
}

/**
 * The longest that a job can wait for its `job-hold-until` period: every period, including the weekend, comes
 * round within a week.
 */
export const maxHoldMs = 7 * 24 * 60 * 60_000;
