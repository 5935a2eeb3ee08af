// The papers of an ended job: how many of its pages came out on each size, in black and in colour.
import { defined } from "#domain/defined.ts";
import { type JobRow, tallyReportedSides } from "#domain/money/ledger.ts";
import { sumBy } from "#domain/sum.ts";
import type { PriceLine } from "../charges/price.ts";
import type { PageSize } from "./paper-size.ts";

export interface PrintedPaper extends PageSize {
  readonly color: boolean;
  readonly pages: number;
}

export const toPrintedPaper = ({ size, millimetres, color, impressions }: PriceLine): PrintedPaper => ({
  size,
  ...defined({ millimetres }),
  color,
  pages: impressions,
});

/** Empty for a scan, a fax, and a job whose row does not know its sizes. */
export function listPrintedPapers({
  service,
  lines,
  report,
}: Pick<JobRow, "service" | "lines" | "report">): PrintedPaper[] {
  if (service === "scan" || service === "fax") return [];
  if (!lines)
    return tallyReportedSides(report?.sides ?? {}).map(({ size, color, count }) => ({
      size,
      color,
      pages: count,
    }));
  const papers = lines.filter(({ impressions }) => impressions > 0).map(toPrintedPaper);
  return [
    ...Map.groupBy(papers, ({ size, millimetres, color }) => `${size} ${millimetres} ${color}`).values(),
  ].flatMap((alike) => (alike[0] ? { ...alike[0], pages: sumBy(alike, ({ pages }) => pages) } : []));
}
