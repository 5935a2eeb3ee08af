// Periods of `job-hold-until` (RFC 8011 §5.2.2): when a job that was sent for later prints by itself.

/** Hours of each period: from one full hour, before another; 0 is midnight. RFC 8011 leaves them to the site: shifts are CUPS's. */
const hours = {
  "day-time": [6, 18],
  evening: [18, 24],
  night: [22, 6],
  "second-shift": [16, 24],
  "third-shift": [0, 8],
} as const;

export type HoldPeriod = keyof typeof hours | "weekend";

export const periods = [
  "day-time",
  "evening",
  "night",
  "second-shift",
  "third-shift",
  "weekend",
] as const satisfies readonly HoldPeriod[];

/** `weekday`: 0 is Sunday. Both by the clock of the place. */
export function isIn(period: HoldPeriod, hour: number, weekday: number): boolean {
  if (period === "weekend") return weekday === 0 || weekday === 6;
  const [from, before] = hours[period];
  return from < before ? hour >= from && hour < before : hour >= from || hour < before;
}

/** No weekend is further away. */
export const longestHoldMs = 7 * 24 * 60 * 60_000;
