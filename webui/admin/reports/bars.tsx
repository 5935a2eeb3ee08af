// Bar chart of a report's largest rows, for the excerpts on other pages.
import { Text } from "@mantine/core";
import type { ReportView } from "../../../daemon/features/reports/routes/reports.ts";
import { Hint } from "../../shared/states.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import classes from "./report.module.css";

type Row = ReportView["rows"][number];

const maxBars = 10;

/** Draws one bar per row, with black pages stacked before colour pages. */
export function ReportBars({
  report,
  most: maxShown = maxBars,
}: {
  readonly report: ReportView;
  readonly most?: number;
}) {
  const words = useWords();
  const [first = 0, second] = report.bars;
  const partOf = ({ values }: Row, index: number | undefined): number =>
    index === undefined ? 0 : (values[index] ?? 0);
  const totalOf = (row: Row): number => partOf(row, first) + partOf(row, second);
  const maxValue = Math.max(1, ...report.rows.map(totalOf));
  const isMixed = second !== undefined;
  return (
    <div className={classes.bars}>
      {report.rows.slice(0, maxShown).map((row) => (
        <div key={`${row.key} ${row.name}`} className={classes.line}>
          <Text size="sm" truncate>
            {row.name}
          </Text>
          <div className={classes.track} aria-hidden>
            <span
              className={isMixed ? classes.mono : classes.color}
              style={{ width: `${(100 * partOf(row, first)) / maxValue}%` }}
            />
            {isMixed && (
              <span
                className={classes.color}
                style={{ width: `${(100 * partOf(row, second)) / maxValue}%` }}
              />
            )}
          </div>
          <Text size="sm" className="figures" ta="right">
            {formatReportValue(words, totalOf(row), report.columns[first + 1]?.kind)}
          </Text>
        </div>
      ))}
      {isMixed && (
        <Hint className={classes.legend ?? ""}>
          {([first, second] as const).map((index) => (
            <span key={index}>
              <span className={index === first ? classes.mono : classes.color} aria-hidden />
              {report.columns[index + 1]?.head}
            </span>
          ))}
        </Hint>
      )}
    </div>
  );
}

/** Formats a report value according to its column's kind. */
export function formatReportValue(
  { count, money, language }: Words,
  value: number | null,
  kind: string | undefined,
): string {
  if (value === null) return "";
  if (kind === "money") return money(Math.round(value));
  if (kind === "date")
    return new Intl.DateTimeFormat(language, { dateStyle: "medium", timeZone: "UTC" }).format(value);
  if (kind === "time")
    return new Intl.DateTimeFormat(language, {
      dateStyle: "medium",
      timeStyle: "short",
      timeZone: "UTC",
    }).format(value);
  if (kind === "decimal")
    return value.toLocaleString(language, { minimumFractionDigits: 2, maximumFractionDigits: 2 });
  if (kind !== "percent") return count(value);
  return value.toLocaleString(language, {
    style: "percent",
    minimumFractionDigits: 2,
    maximumFractionDigits: 2,
  });
}
