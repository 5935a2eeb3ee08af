// When to remind an administrator of the day on which an application's secret expires.
import { daysBetween } from "../calendar.ts";

const adviceDays = 30;
const urgentDays = 7;

/** Returns undefined while it is too early for a reminder. */
export function judgeSecretEnd(today: string, endsOn: string): { readonly isUrgent: boolean } | undefined {
  const days = daysBetween(today, endsOn);
  return days > adviceDays ? undefined : { isUrgent: days <= urgentDays };
}
