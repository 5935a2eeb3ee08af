// The last days, from the ledger: one query a day, by the days of the site; those that are over are read again every five minutes.
import type { DayView, overviewRoutes } from "../routes/overview.ts";
import { lastDays } from "../../../runtime/days.ts";
import type { Takings } from "../../../books/index.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { ReportsContext } from "../service.ts";

/** A day that is over changes no more, but for rows that came late: it is read again this often. */
const keptMs = 5 * 60_000;

const kept = new WeakMap<
  ReportsContext["books"],
  Map<number, { readonly at: number; readonly takings: Takings }>
>();

export const overviewHandlers: Handlers<typeof overviewRoutes, ReportsContext> = {
  "GET /api/v1/overview": async (deps, { query }) => {
    const now = deps.clock.now();
    const days: DayView[] = [];
    for (const { day, from, to } of lastDays(now, query.days, deps.zone)) {
      days.push({ day, from, ...(await (to > now ? deps.books.takings(from, to) : over(deps, from, to))) });
    }
    return { zone: deps.zone, days };
  },
};

async function over({ books, clock }: ReportsContext, from: number, to: number): Promise<Takings> {
  const known = kept.get(books) ?? new Map<number, { at: number; takings: Takings }>();
  kept.set(books, known);
  const before = known.get(from);
  if (before && Math.abs(clock.monotonic() - before.at) < keptMs) return before.takings;
  const takings = await books.takings(from, to);
  known.set(from, { at: clock.monotonic(), takings });
  return takings;
}
