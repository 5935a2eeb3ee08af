// A report's table: names, figures, a bar beside the main figure, and a total. Figures link to their jobs.

import { Box, Button, Group, Table } from "@mantine/core";
import { useWindowEvent } from "@mantine/hooks";
import { IconArrowDown } from "@tabler/icons-react";
import { Fragment, type MouseEvent, type ReactNode, useState } from "react";
import { flushSync } from "react-dom";
import { useLocation } from "wouter";
import type { ReportView } from "#features/reports/routes/reports.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { Bar } from "#shared/layout/bar.tsx";
import { Hint, StatusBadge } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { dateFormat } from "#words/format.ts";
import { localeOf } from "#words/languages.ts";
import { formatCents, formatShare } from "#words/money/costs.ts";
import { usePermissions } from "../parts/permissions.tsx";
import { buildDrillDownUrl } from "./drill-down.ts";
import classes from "./report.module.css";
import { chargeColumns, columnGroups, type TableView } from "./views.ts";

type Row = ReportView["rows"][number];

/** The number of rows that are drawn until the reader asks for the others, or prints the page. */
const firstRowCount = 200;

interface ReportTableProps {
  readonly report: ReportView;
  /** The report's active filters. */
  readonly query: Readonly<Record<string, string>>;
  /** Without a view, the table has all columns, and its rows keep the report's order. */
  readonly view?: TableView | undefined;
  /** Replaces the heading of the first column. */
  readonly firstHead?: ReactNode;
}

/** A column of figures, with its index in a row's values. */
type Column = ReportView["columns"][number] & { readonly at: number };

/** Lists the columns of figures to show, in order. The report of costs leaves out its empty ones. */
function listColumns({ columns, total, trend }: ReportView, view: TableView | undefined): Column[] {
  const all = columns.slice(1, 1 + total.values.length).map((column, at) => ({ ...column, at }));
  const shown = view ? view.columns.flatMap((key) => all.filter((column) => column.key === key)) : all;
  return shown.filter(({ at }) => !trend || total.values[at] !== null);
}

export function ReportTable({ report, query, view, firstHead }: ReportTableProps) {
  const words = useWords();
  const { say, language } = words;
  const [, navigate] = useLocation();
  const showsMoney = usePermissions()("money.shown");
  const [showsAll, setShowsAll] = useState(false);
  // The browser lays out the paper as soon as this handler returns.
  useWindowEvent("beforeprint", () => flushSync(() => setShowsAll(true)));
  const { total, trend } = report;
  const shown = listColumns(report, view).filter(
    ({ key = "" }) => showsMoney || !chargeColumns.includes(key),
  );
  const textColumns = report.columns.slice(1 + total.values.length);
  const main = shown.find(({ key, at }) => (view ? key === view.main : at === report.bars[0]));
  const lengthOf = ({ values }: Row): number => (main && values[main.at]) ?? 0;
  const rows = view
    ? report.rows.toSorted(
        (a, b) => Number(a.isRest ?? 0) - Number(b.isRest ?? 0) || lengthOf(b) - lengthOf(a),
      )
    : report.rows;
  const shownRows = showsAll ? rows : rows.slice(0, firstRowCount);
  const longest = Math.max(1, ...rows.filter(({ isRest }) => !isRest).map(lengthOf));
  const hasBar = (column: Column): boolean =>
    column.key === "budget-spent" || (view?.barAfter ? column.key === view.barAfter : column === main);
  const renderBar = (row: Row, { key, at }: Column) => {
    const isBudget = key === "budget-spent";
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
      {shown.map((column) => {
        const value = row.values[column.at] ?? null;
        const hasJobs = value && (!trend || column.key === "cost" || column.key === "pages");
        return (
          <Fragment key={column.at}>
            <td data-main={column === main || undefined}>
              <DrillDownLink
                address={hasJobs ? buildDrillDownUrl(report, query, row, column) : undefined}
                isSame={!column.saved && !column.cause}
              >
                {value === null ? "" : formatFigure(words, value, column)}
              </DrillDownLink>
            </td>
            {hasBar(column) && renderBar(row, column)}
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
        <TableHead
          first={firstHead ?? report.columns[0]?.head}
          columns={[...shown, ...textColumns.map((column) => ({ ...column, at: -1 }))]}
          sorted={view && main}
          hasBar={hasBar}
        />
        <SteadyRows as="tbody">{shownRows.map(renderRow)}</SteadyRows>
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

interface TableHeadProps {
  readonly first: ReactNode;
  readonly columns: readonly Column[];
  readonly sorted: Column | undefined;
  readonly hasBar: (column: Column) => boolean;
}

function TableHead({ first, columns, sorted, hasBar }: TableHeadProps) {
  const { say } = useWords();
  const heads = columns.map((column) => {
    for (const { name, keys } of columnGroups) {
      const members = columns.filter((other) => keys.some((key) => key === other.key));
      const key = keys.find((each) => each === column.key);
      if (key && members.length > 1)
        return { column, text: say(`report.short.${key}`), group: { name, members } };
    }
    return { column, text: column.head };
  });
  return (
    <thead>
      {heads.some(({ group }) => group) && (
        <tr className={classes.groups}>
          <td />
          {heads.map(({ column, group }) => {
            if (!group) return <td key={column.head} colSpan={hasBar(column) ? 2 : 1} />;
            return (
              group.members[0] === column && (
                <th key={column.head} scope="colgroup" colSpan={group.members.length}>
                  <span>{say(`report.group.${group.name}`)}</span>
                </th>
              )
            );
          })}
        </tr>
      )}
      <tr>
        <th scope="col">{first}</th>
        {heads.map(({ column, text }) => (
          <Fragment key={column.head}>
            <th scope="col" aria-sort={column === sorted ? "descending" : undefined}>
              {column === sorted && <IconArrowDown size={12} aria-hidden />}
              {text}
            </th>
            {hasBar(column) && <td className={classes.barCell} />}
          </Fragment>
        ))}
      </tr>
    </thead>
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

/** Formats a figure by its column's kind. Sums of jobs are shown in whole cents and percents. */
function formatFigure(
  { count, money, language, currency }: Words,
  value: number,
  { kind, key }: Column,
): string {
  if (key && kind === "percent") return formatShare(language, value, key.includes("change"));
  if (key && kind === "money") return formatCents(language, value, currency);
  if (kind === "money") return money(Math.round(value));
  if (kind === "date") return dateFormat(language, { dateStyle: "medium" }, "UTC").format(value);
  if (kind === "time")
    return dateFormat(language, { dateStyle: "medium", timeStyle: "short" }, "UTC").format(value);
  if (kind !== "decimal" && kind !== "percent") return count(value);
  return value.toLocaleString(localeOf(language), {
    style: kind,
    minimumFractionDigits: 2,
    maximumFractionDigits: 2,
  });
}
