// The report of volume by paper size.
import type { SizesQuery } from "#books/reports/size-sums.ts";
import type { Core } from "#core.ts";
import type { SizeClass } from "#domain/jobs/paper/paper-size.ts";
import { noSums, pagesOf, type ReportSums } from "#domain/reports/report.ts";
import { say } from "#words/index.ts";
import { nameSize, toShownSize } from "#words/printing/papers.ts";
import { addSums, type ReportTable, type TableParts } from "./table.ts";

/** Pages whose size the ledger does not know get a row of their own, so that the total is that of other reports. */
export async function buildSizeTable(
  { books }: Core,
  { language, currency, period, missing = [] }: TableParts,
  { from, to, ...query }: SizesQuery,
): Promise<ReportTable> {
  const upTo = Math.min(query.upTo ?? books.rowCount, books.rowCount);
  const bySize = Map.groupBy(await books.sizeSums({ ...query, from, to, upTo }), ({ key }) => {
    const [service, size] = key.split(" ");
    return toShownSize(size as SizeClass, service);
  });
  const lines = [...bySize]
    .map(([key, alike]) => ({ ...alike.reduce<ReportSums>(addSums, noSums), key }))
    .filter((line) => pagesOf(line) !== 0)
    .sort((a, b) => pagesOf(b) - pagesOf(a));
  const [all = noSums] = (await books.periodSums({ ...query, periods: [{ from, to }], upTo })).sums;
  const known = lines.reduce<ReportSums>(addSums, noSums);
  const unknown = { mono: all.mono - known.mono, color: all.color - known.color };
  const valuesOf = (sums: Pick<ReportSums, "mono" | "color">): number[] => [
    sums.mono,
    sums.color,
    pagesOf(sums),
    pagesOf(all) === 0 ? 0 : pagesOf(sums) / pagesOf(all),
  ];
  return {
    title: say(language, "report.sizes"),
    ...period,
    currency,
    upTo,
    by: "size",
    bars: [2],
    notes: missing,
    columns: [
      { head: say(language, "admin.job.paper"), kind: "text" },
      ...(["mono", "color", "total", "of-total"] as const).map((key) => ({
        head: say(language, `report.column.${key}`),
        key,
        kind: key === "of-total" ? ("percent" as const) : ("count" as const),
      })),
    ],
    rows: [
      ...lines.map((line) => ({
        key: line.key,
        name: nameSize(language, { size: line.key }),
        values: valuesOf(line),
      })),
      ...(pagesOf(unknown) === 0
        ? []
        : [
            {
              key: "",
              isRest: true as const,
              name: say(language, "report.unknown"),
              values: valuesOf(unknown),
            },
          ]),
    ],
    total: { key: "", name: say(language, "report.total"), values: valuesOf(all) },
  };
}
