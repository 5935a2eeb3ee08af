// The top of a report: its main figure compared with last year, a few other figures, and a chart of the
// months.
import type { CostTrend, Measures } from "#features/reports/routes/reports.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { formatMonth, formatRoundMoney, toUpperStart } from "#words/format.ts";
import { describeYearChange, formatCents, formatShortMonth, nameYear } from "#words/money/costs.ts";
import { Curve, CurveLegend, type CurvePoint } from "../parts/curve.tsx";
import { Facts } from "../parts/facts.tsx";
import { Section } from "../parts/frame/section.tsx";
import { Headline } from "../parts/record.tsx";
import classes from "./report.module.css";

interface TrendProps {
  readonly trend: CostTrend;
  readonly measure: keyof Measures;
  readonly isSchoolYear: boolean;
  /** The total allocated to all budgets in this school year. */
  readonly budget?: number | undefined;
}

export function Trend({ trend: { days, period, year, months }, measure, isSchoolYear, budget }: TrendProps) {
  const { say, count, money, language, currency, calendarDay } = useWords();
  const isMoney = measure === "cost" || measure === "saved";
  const cents = (amount: number): string => formatCents(language, amount, currency);
  const round = (amount: number): string => formatRoundMoney(language, amount, currency);
  const format = isMoney ? cents : count;
  const { now, before } = period;
  const change = describeYearChange(language, { now: now[measure], before: before?.[measure], days }, format);
  const points = months.map(
    (each): CurvePoint => ({
      label: formatShortMonth(language, each.month),
      name: toUpperStart(formatMonth(language, each.month)),
      nameBefore: toUpperStart(
        formatMonth(language, `${Number(each.month.slice(0, 4)) - 1}${each.month.slice(4)}`),
      ),
      value: each.finished?.[measure],
      soFar: each.soFar?.[measure],
      before: each.before?.[measure],
      forecast: each.forecast?.[measure],
    }),
  );
  const costFacts = [
    [say("costs.forecast"), year.forecast && round(year.forecast.cost)],
    [say("costs.budget"), budget !== undefined && round(budget)],
    [say("report.column.pages"), count(now.pages)],
    [say("costs.per-page"), now.pages > 0 && money(Math.round(now.cost / now.pages / 10) * 10)],
  ] as const;
  const facts =
    measure === "cost"
      ? costFacts.filter(([, figure]) => figure)
      : (["from", "to"] as const).map((end) => [say(`report.${end}`), calendarDay(days.now[end])] as const);
  const title = say(`costs.title.${measure}`);
  return (
    <div className={classes.trend}>
      <Section title={isSchoolYear ? say("costs.since-september", { title }) : title} isBare>
        <Headline value={format(now[measure])} change={change} />
        {!change && <Hint>{say("costs.no-last-year")}</Hint>}
        <Facts isSpread facts={facts} />
      </Section>
      <Section
        title={say("costs.months")}
        aside={<CurveLegend points={points} now={nameYear(year.from)} before={nameYear(year.from, -1)} />}
        isBare
      >
        <Curve title={say("costs.months")} points={points} unit={isMoney ? "money" : "count"} />
      </Section>
    </div>
  );
}
