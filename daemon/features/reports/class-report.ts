// Tells a teacher how many pages each pupil of their classes printed. It names no document and no amount.
import type { Core } from "#core.ts";
import { addDays, dateAt, type Period } from "#domain/calendar.ts";
import type { UserId } from "#domain/ids.ts";
import { daysAgo } from "#domain/people/personal-data-retention.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { noSums, pagesOf } from "#domain/reports/report.ts";
import { sumBy } from "#domain/sum.ts";
import { completePeriod, toTimeRange } from "#http/report-period.ts";
import type { ClassesView } from "./routes/classes.ts";

const listAccounts = ({ id, joinedFrom = [] }: User): UserId[] => [id, ...joinedFrom];

/** Moves a period's days up to the first whole day for which the print history still has names. */
function limitToRetention({ accounting, clock, zone }: Core, { from, to }: Period): Period {
  const first = addDays(
    dateAt(daysAgo(clock.now(), accounting.query({ name: "retention" }).history), zone),
    1,
  );
  return { from: from < first ? first : from, to: to < first ? first : to };
}

export async function showClasses(
  core: Core,
  teacher: UserId,
  days: Partial<Period>,
): Promise<ClassesView | Refusal> {
  const asked = completePeriod(core, days, "month", dateAt(core.clock.now(), core.zone));
  if (isRefusal(asked)) return asked;
  const period = limitToRetention(core, asked);
  const classes = core.accounting.query({ name: "classes-led-by", user: teacher });
  if (classes.length === 0) return { ...period, classes: [] };
  if (core.books.isDamaged) return refuse("ledger-damaged");
  const users = classes.flatMap(({ pupils }) => pupils.flatMap(listAccounts));
  const { lines } = await core.books.report({ by: "user", users, ...toTimeRange(core, period) });
  const byUser = new Map(lines.map((line) => [line.key, line]));
  const sumPages = (people: readonly User[]) => {
    const sums = people.flatMap(listAccounts).map((id) => byUser.get(id) ?? noSums);
    return { pages: sumBy(sums, pagesOf), color: sumBy(sums, ({ color }) => color) };
  };
  return {
    ...period,
    classes: classes.map(({ unit: { kind, name, title = name }, pupils }) => ({
      kind,
      name,
      title,
      ...sumPages(pupils),
      pupils: pupils.map((pupil) => ({ name: pupil.name || pupil.login, ...sumPages([pupil]) })),
    })),
  };
}
