// Bars of a report's largest lines, on its page and where another page shows a part of it.
import { Text } from "@mantine/core";
import type { ReportView } from "../../../daemon/features/reports/routes/reports.ts";
import { useWords, type Words } from "../../shared/words.tsx";
import classes from "./report.module.css";

type Row = ReportView["rows"][number];

const mostBars = 10;

/** Bars of the largest lines; black pages come before colour pages. */
export function Bars({
  report,
  most: mostShown = mostBars,
}: {
  readonly report: ReportView;
  readonly most?: number;
}) {
  const words = useWords();
  const [first = 0, second] = report.bars;
  const partOf = ({ values }: Row, at: number | undefined): number =>
    at === undefined ? 0 : (values[at] ?? 0);
  const wholeOf = (row: Row): number => partOf(row, first) + partOf(row, second);
  const most = Math.max(1, ...report.rows.map(wholeOf));
  const isMixed = second !== undefined;
  return (
    <div className={classes.bars}>
      {report.rows.slice(0, mostShown).map((row) => (
        <div key={`${row.key} ${row.name}`} className={classes.line}>
          <Text size="sm" truncate>
            {row.name}
          </Text>
          <div className={classes.track} aria-hidden>
            <span
              className={isMixed ? classes.mono : classes.color}
              style={{ width: `${(100 * partOf(row, first)) / most}%` }}
            />
            {isMixed && (
              <span className={classes.color} style={{ width: `${(100 * partOf(row, second)) / most}%` }} />
            )}
          </div>
          <Text size="sm" className="figures" ta="right">
            {shown(words, wholeOf(row), report.columns[first + 1]?.kind)}
          </Text>
        </div>
      ))}
      {isMixed && (
        <Text size="sm" c="dimmed" className={classes.legend ?? ""}>
          {([first, second] as const).map((at) => (
            <span key={at}>
              <span className={at === first ? classes.mono : classes.color} aria-hidden />
              {report.columns[at + 1]?.head}
            </span>
          ))}
        </Text>
      )}
    </div>
  );
}

/** A figure as people read it. */
export function shown(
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
