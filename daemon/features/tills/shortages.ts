// Finds the counts at which money was missing from a till, and records their explanations.
import type { Core } from "#core.ts";
import type { TillName } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { addAmounts, noAmounts, sumAmounts } from "#domain/money/till.ts";
import { notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import { dayMs } from "#domain/time-units.ts";
import type { Shortage } from "./routes/shortage.ts";

/** The home page stops showing a shortage after this time. The till's closings still list it. */
const shortageWindowMs = 60 * dayMs;

/** Lists the recent shortages that nobody has explained, newest first. */
export function listOpenShortages({ accounting, books, clock }: Core): Shortage[] {
  const rows = books.recentDifferenceRows(clock.now() - shortageWindowMs);
  const corrections = rows.flatMap(({ till }) => (till.corrects === undefined ? [] : till));
  return rows.flatMap(({ id, till, at, user }) => {
    if (till.corrects !== undefined) return [];
    const { name, line } = till;
    const lines = [till, ...corrections.filter((each) => each.name === name && each.corrects === line)];
    const missing = -sumBy(lines, ({ forms = {} }) => sumAmounts(addAmounts(noAmounts, forms)));
    if (missing <= 0 || accounting.query({ name: "explained-till-lines", till: name }).includes(line))
      return [];
    const found = accounting.query({ name: "till", till: name });
    const cashier = (user && accounting.query({ name: "user", id: user })?.name) ?? "";
    if (!found) return [];
    const expected = books.tillHeldBefore(name, id);
    return [{ till: name, title: found.till.title || name, line, missing, expected, at, cashier }];
  });
}

/** Records the explanation of a shortage. Refuses a line in which no money was missing. */
export async function explainShortage(
  core: Core,
  shortage: { readonly till: TillName; readonly line: number; readonly reason: string },
  by: Actor,
): Promise<{ done: true } | Refusal> {
  const { till, line } = shortage;
  if (!core.accounting.query({ name: "till", till })) return notFound("till", till);
  if (!core.books.tillDifferences(till).some((each) => each.line === line && each.amount < 0))
    return refuse("bad-input", { field: "line" });
  return core.accounting.execute({ name: "explain-till-shortage", by, ...shortage });
}
