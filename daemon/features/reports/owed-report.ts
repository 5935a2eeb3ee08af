// The report of amounts to invoice: what each person printed beyond their credit, with and without VAT.
import { type OwedPart, type OwedQuery, vatRateOfDebt } from "#books/reports/owed-sums.ts";
import { OwnBalances } from "#books/reports/own-balances.ts";
import type { Core } from "#core.ts";
import { mapInSteps, sortInSteps } from "#domain/long-work.ts";
import { money } from "#domain/money/money.ts";
import { vatIn } from "#domain/money/vat.ts";
import { sumBy, totalAmount } from "#domain/sum.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { roundToCoin } from "#words/format.ts";
import { say } from "#words/index.ts";
import type { ReportTable, TableParts } from "./table.ts";

interface OwedTableParts extends TableParts {
  readonly nameOf: (user: string) => string;
  readonly keyOf: (user: string) => string;
}

const columnKeys = ["net", "vat", "gross"] as const;

/** Charges of earlier days that reached the ledger since the row `after` count too, since no invoice has them. */
export async function buildOwedTable(
  core: Core,
  { language, currency, period, missing = [], nameOf, keyOf }: OwedTableParts,
  { after, ...query }: OwedQuery,
): Promise<ReportTable> {
  const { parts, upTo } = await readOwed(core, query);
  const late =
    after === undefined
      ? []
      : (await readOwed(core, { ...query, from: 0, to: query.from, after, upTo })).parts;
  const byPerson = [...Map.groupBy([...parts, ...late], ({ user }) => user)];
  const lines = await finishInTurns(
    mapInSteps(byPerson, ([user, own]) => ({
      key: keyOf(user),
      name: nameOf(user),
      values: splitVat(own, currency),
    })),
  );
  const rows = await finishInTurns(
    sortInSteps(
      lines.filter(({ values }) => values[2] !== 0),
      (a, b) => b.values[2] - a.values[2] || (a.key < b.key ? -1 : 1),
    ),
  );
  return {
    title: say(language, "report.owed"),
    ...period,
    currency,
    upTo,
    by: "user",
    bars: [],
    notes: [...missing, say(language, "report.owed.note")],
    columns: [
      { head: say(language, "report.column.user"), kind: "text" },
      ...columnKeys.map((key) => ({
        head: say(language, `report.column.${key}`),
        key,
        kind: "money" as const,
      })),
    ],
    rows,
    total: {
      key: "",
      name: say(language, "report.total"),
      values: columnKeys.map((_, i) => sumBy(rows, ({ values }) => values[i] ?? 0)),
    },
  };
}

async function readOwed({ accounting, books }: Core, query: OwedQuery) {
  const vat = accounting.query({ name: "vat" });
  const { parts, corrections, upTo } = await books.owed({ ...query, vat });
  const balances = new OwnBalances(books.statement);
  const corrected: OwedPart[] = [];
  for (const row of corrections) {
    const { before, after } = await balances.around(row);
    const amount = Math.min(0, before) - Math.min(0, after);
    corrected.push({ user: row.user, permille: vatRateOfDebt(row, vat), amount });
  }
  return { parts: [...parts, ...corrected], upTo };
}

/** An invoice is in whole coins, and its VAT is rounded once for each rate. */
export function splitVat(
  parts: readonly Omit<OwedPart, "user">[],
  currency: string,
): [net: number, vat: number, gross: number] {
  const rates = [...Map.groupBy(parts, ({ permille }) => permille)].map(([permille, ofRate]) => {
    const amount = roundToCoin(totalAmount(ofRate), currency);
    const included = vatIn(money(Math.abs(amount)), permille).amount;
    return { amount, vat: roundToCoin(Math.sign(amount) * included, currency) };
  });
  const vat = sumBy(rates, (rate) => rate.vat);
  return [totalAmount(rates) - vat, vat, totalAmount(rates)];
}
