// A report's table: names, figures, a bar beside the main figure, and a total. Figures link to their jobs.
import { Box, Button, Group, Table } from "@mantine/core";
import { useWindowEvent } from "@mantine/hooks";
import { Fragment, type MouseEvent, useState } from "react";
import { flushSync } from "react-dom";
import { useLocation } from "wouter";
import type { ReportView } from "../../../daemon/features/reports/routes/reports.ts";
import { costColumnAt, formatCents, formatShare } from "../../../daemon/words/costs.ts";
import { dateFormat } from "../../../daemon/words/format.ts";
import { Hint, StatusBadge } from "../../shared/states.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { Bar } from "../../shared/bar.tsx";
import { buildDrillDownUrl } from "./drill-down.ts";
import classes from "./report.module.css";

type Row = ReportView["rows"][number];

/** The number of rows that are drawn until the reader asks for the others, or prints the page. */
const firstRowCount = 200;

interface ReportTableProps {
  readonly report: ReportView;
  /** The report's active filters. */
  readonly query: Readonly<Record<string, string>>;
  /** If true, the bars show pages instead of costs. */
  readonly isByPages?: boolean;
  /** Sorts the rows by the length of their bars, instead of keeping the order of the report. */
  readonly isLongestFirst?: boolean;
}

/**
 * Returns the indexes of the columns to show, in display order. The report of costs leaves out empty columns.
 */
function listShownColumns({ total, trend, bars }: ReportView): number[] {
  const all = total.values.map((_, at) => at);
  if (trend) return all.filter((at) => at !== costColumnAt.before && total.values[at] !== null);
  // If a report has one main figure, such as the savings, that column comes first.
  return bars.length === 1 ? [...new Set([...bars, ...all])] : all;
}

export function ReportTable({ report, query, isByPages, isLongestFirst }: ReportTableProps) {
  const words = useWords();
  const { say, language, currency } = words;
  const [, navigate] = useLocation();
  const [showsAll, setShowsAll] = useState(false);
  // The browser lays out the paper as soon as this handler returns.
  useWindowEvent("beforeprint", () => flushSync(() => setShowsAll(true)));
  const { columns, total, trend } = report;
  const bars = isByPages ? [costColumnAt.pages] : report.bars;
  const lengthOf = ({ values }: Row): number => bars.reduce((sum, at) => sum + (values[at] ?? 0), 0);
  const rows = isLongestFirst
    ? report.rows.toSorted(
        (a, b) => Number(a.isRest ?? 0) - Number(b.isRest ?? 0) || lengthOf(b) - lengthOf(a),
      )
    : report.rows;
  const shownRows = showsAll ? rows : rows.slice(0, firstRowCount);
  const longest = Math.max(1, ...rows.filter(({ isRest }) => !isRest).map(lengthOf));
  // A bar that stacks black and colour pages is drawn in the column of their sum, which follows those two.
  const barAt = bars.length > 1 ? Math.max(...bars) + 1 : bars[0];
  const hasBar = (at: number): boolean => at === barAt || (trend !== undefined && at === costColumnAt.spent);
  const shown = listShownColumns(report);
  const textColumns = columns.slice(1 + total.values.length);
  const format = (value: number | null, at: number): string => {
    const kind = columns[at + 1]?.kind;
    if (trend && value !== null && kind === "percent")
      return formatShare(language, value, at === costColumnAt.change);
    if (trend && value !== null && kind === "money") return formatCents(language, value, currency);
    return formatReportValue(words, value, kind);
  };
  const renderBar = (row: Row, at: number) => {
    const isBudget = at !== barAt;
    const share = isBudget ? row.values[at] : row === total || row.isRest ? null : lengthOf(row) / longest;
    return (
      <td className={classes.barCell}>
        {typeof share === "number" && (
          <Bar
            value={share}
            of={1}
            isOpen={!isBudget}
            isRunningOut={isBudget && (row.runsOut !== undefined || share >= 1)}
          />
        )}
      </td>
    );
  };
  const renderRow = (row: Row) => (
    <tr key={`${row.key} ${row.name}`}>
      <th scope="row">
        <DrillDownLink address={buildDrillDownUrl(report, query, row)}>{row.name}</DrillDownLink>
        {row.runsOut !== undefined && (
          <Box component="span" ml={8}>
            <StatusBadge tone="waiting">
              {say("costs.runs-out", {
                month: dateFormat(language, { month: "long" }, "UTC").format(Date.parse(row.runsOut)),
              })}
            </StatusBadge>
          </Box>
        )}
      </th>
      {shown.map((at) => {
        const column = columns[at + 1];
        const value = row.values[at] ?? null;
        const hasJobs = value && (!trend || at === costColumnAt.cost || at === costColumnAt.pages);
        return (
          <Fragment key={at}>
            <td>
              <DrillDownLink
                address={hasJobs ? buildDrillDownUrl(report, query, row, column) : undefined}
                isSame={!column?.saved && !column?.cause}
              >
                {format(value, at)}
              </DrillDownLink>
            </td>
            {hasBar(at) && renderBar(row, at)}
          </Fragment>
        );
      })}
      {textColumns.map(({ head }, at) => (
        <td key={head}>{row.texts?.[at]}</td>
      ))}
    </tr>
  );
  /** One delegated click handler, instead of one for each of thousands of links. */
  const followLink = (event: MouseEvent): void => {
    const address = event.target instanceof Element && event.target.closest("a")?.getAttribute("href");
    if (!address || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    navigate(address);
  };
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: The keyboard must be able to scroll a wide table.
    <section className={classes.figures} aria-label={report.title} tabIndex={0}>
      <Table aria-label={report.title} onClick={followLink}>
        <thead>
          <tr>
            <th scope="col">{columns[0]?.head}</th>
            {shown.map((at) => (
              <Fragment key={at}>
                <th scope="col">{columns[at + 1]?.head}</th>
                {hasBar(at) && <td className={classes.barCell} />}
              </Fragment>
            ))}
            {textColumns.map(({ head }) => (
              <th key={head} scope="col">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{shownRows.map(renderRow)}</tbody>
        <tfoot>{renderRow(total)}</tfoot>
      </Table>
      {shownRows.length < rows.length && (
        <Group justify="center" my="sm">
          <Hint role="status">{say("table.shown", { n: shownRows.length, total: rows.length })}</Hint>
          <Button variant="default" onClick={() => setShowsAll(true)}>
            {say("page.more")}
          </Button>
        </Group>
      )}
    </section>
  );
}

interface DrillDownLinkProps {
  readonly address: string | undefined;
  /** The link leads to the same page as the name at the start of its table row, so the Tab key skips it. */
  readonly isSame?: boolean;
  readonly children: string;
}

/** Link from a row or a figure to the jobs behind it. */
function DrillDownLink({ address, isSame = false, children }: DrillDownLinkProps) {
  if (address === undefined) return children;
  return (
    <a href={address} className={classes.behind} {...(isSame ? { tabIndex: -1 } : {})}>
      {children}
    </a>
  );
}

/** Formats a report value according to its column's kind. */
function formatReportValue({ count, money, language }: Words, value: number | null, kind?: string): string {
  if (value === null) return "";
  if (kind === "money") return money(Math.round(value));
  if (kind === "date") return dateFormat(language, { dateStyle: "medium" }, "UTC").format(value);
  if (kind === "time")
    return dateFormat(language, { dateStyle: "medium", timeStyle: "short" }, "UTC").format(value);
  if (kind !== "decimal" && kind !== "percent") return count(value);
  return value.toLocaleString(language, { style: kind, minimumFractionDigits: 2, maximumFractionDigits: 2 });
}
