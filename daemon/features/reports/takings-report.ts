// The report of takings: the money that was taken and given back, where and in which form.
import type { Core } from "#core.ts";
import type { TillName } from "#domain/ids.ts";
import type { PaymentLine, PaymentsQuery } from "#domain/reports/report.ts";
import { sumBy } from "#domain/sum.ts";
import { type Language, say } from "#words/index.ts";
import type { ReportTable, TableParts } from "./table.ts";

/** Payments of earlier days that reached the ledger since the row `after` get a line of their own. */
export async function buildTakingsTable(
  core: Core,
  { language, currency, period, missing = [] }: TableParts,
  { after, ...query }: PaymentsQuery,
): Promise<ReportTable> {
  const { lines, upTo } = await core.books.paymentSums(query);
  const late =
    after === undefined
      ? []
      : (await core.books.paymentSums({ ...query, from: 0, to: query.from, after, upTo })).lines;
  return {
    title: say(language, "report.takings"),
    ...period,
    currency,
    upTo,
    by: "payment",
    bars: [0],
    notes: [
      ...missing,
      say(language, "report.takings.note"),
      ...(core.scope ? [say(language, "report.takings.limited")] : []),
    ],
    columns: [
      { head: say(language, "report.takings.where"), kind: "text" },
      { head: say(language, "report.takings"), kind: "money" },
      { head: say(language, "report.takings.taken"), kind: "money" },
      { head: say(language, "report.takings.returned"), kind: "money" },
      { head: say(language, "report.takings.payments"), kind: "count" },
    ],
    rows: [
      ...lines.map((line) => ({
        key: [line.account, line.form].join(" ").trim(),
        name: nameLine(core, language, line),
        values: sumLines([line]),
      })),
      ...(late.length > 0 ? [{ key: "", name: say(language, "report.late"), values: sumLines(late) }] : []),
    ],
    total: { key: "", name: say(language, "report.total"), values: sumLines([...lines, ...late]) },
  };
}

const sumLines = (lines: readonly PaymentLine[]): number[] => [
  sumBy(lines, ({ taken, returned }) => taken - returned),
  sumBy(lines, ({ taken }) => taken),
  sumBy(lines, ({ returned }) => returned),
  sumBy(lines, ({ payments }) => payments),
];

function nameLine({ accounting }: Core, language: Language, { account, form }: PaymentLine): string {
  if (account === "cash" || account === "online" || account === "payouts")
    return say(language, `report.takings.${account}`);
  const till = account.slice("till.".length) as TillName;
  const title = accounting.query({ name: "till", till })?.till.title ?? till;
  return form ? `${title} · ${say(language, `till.form.${form}`)}` : title;
}
