// Draws the head and the rows of a table.
import { Checkbox, Table, UnstyledButton, VisuallyHidden } from "@mantine/core";
import { useCallbackRef } from "@mantine/hooks";
import { IconArrowDown, IconArrowUp } from "@tabler/icons-react";
import { memo, type ReactNode, useDeferredValue, useMemo, useState } from "react";
import { useWords } from "../languages/words.tsx";
import { SteadyRows } from "../layout/steady-rows.tsx";
import type { FullColumn } from "./columns.tsx";
import type { Selection } from "./selection-bar.tsx";
import classes from "./table.module.css";
import type { TableView } from "./table-view.ts";

interface Props<Row> {
  readonly name: string;
  readonly columns: readonly FullColumn<Row>[];
  readonly rows: readonly Row[];
  /** How many of the rows are drawn, if not all. */
  readonly limit: number | undefined;
  readonly keyOf: (row: Row) => string;
  readonly isUrgent: ((row: Row) => boolean) | undefined;
  readonly sumUp: ((rows: readonly Row[]) => Readonly<Record<string, ReactNode>>) | undefined;
  readonly selection: Selection<Row> | undefined;
  readonly view: TableView;
  /** Renders new rows in the background, so that the next key does not wait for the last one's results. */
  readonly isDeferred: boolean;
}

export function TableGrid<Row>(props: Props<Row>) {
  const { name, limit, keyOf, isUrgent, sumUp, selection, view, isDeferred } = props;
  const latest = useMemo(() => ({ rows: props.rows, columns: props.columns }), [props.rows, props.columns]);
  const { rows, columns } = useDeferredValue(isDeferred && latest) || latest;
  const toggle = useCallbackRef((key: string): void => {
    const nextSelection = new Set(selection?.selected);
    if (!nextSelection.delete(key)) nextSelection.add(key);
    selection?.select(nextSelection);
  });
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by the keyboard
    <section className={classes.frame} aria-label={name} tabIndex={0}>
      <Table
        className={classes.table}
        highlightOnHover
        verticalSpacing={2}
        horizontalSpacing="clamp(6px, 0.7vw, 12px)"
      >
        <HeaderRow columns={columns} view={view} keys={rows.map(keyOf)} selection={selection} />
        <SteadyRows as="tbody">
          {rows.slice(0, limit).map((row) => (
            <TableRow
              key={keyOf(row)}
              row={row}
              of={keyOf(row)}
              tickLabel={selection?.label(row)}
              isSelected={selection?.selected.has(keyOf(row)) ?? false}
              toggle={toggle}
              columns={columns}
              isUrgent={isUrgent?.(row) ?? false}
            />
          ))}
          {sumUp && <SumRow columns={columns} cells={sumUp(rows)} hasTicks={selection !== undefined} />}
        </SteadyRows>
      </Table>
    </section>
  );
}

interface HeaderRowProps<Row> {
  readonly columns: readonly FullColumn<Row>[];
  readonly view: TableView;
  readonly keys: readonly string[];
  readonly selection: Selection<Row> | undefined;
}

function HeaderRow<Row>({ columns, view, keys, selection }: HeaderRowProps<Row>) {
  const { say } = useWords();
  const areAllSelected = selection !== undefined && keys.every((key) => selection.selected.has(key));
  return (
    <Table.Thead>
      <Table.Tr>
        {selection && (
          <Table.Th w={40}>
            <Checkbox
              size="xs"
              radius={4}
              aria-label={say("table.all")}
              checked={areAllSelected}
              indeterminate={!areAllSelected && selection.selected.size > 0}
              onChange={() =>
                selection.selectAll && !areAllSelected
                  ? selection.selectAll()
                  : selection.select(new Set(areAllSelected ? [] : keys))
              }
            />
          </Table.Th>
        )}
        {columns.map(({ key, head, figures, act, unsorted }) => {
          if (act)
            return (
              <Table.Th key={key} w={40}>
                <VisuallyHidden>{head}</VisuallyHidden>
              </Table.Th>
            );
          if (unsorted)
            return (
              <Table.Th key={key} ta={figures ? "right" : "left"} data-figures={figures}>
                {head}
              </Table.Th>
            );
          const sorted = view.sort?.key === key ? (view.sort.down ? "descending" : "ascending") : undefined;
          return (
            <Table.Th key={key} ta={figures ? "right" : "left"} aria-sort={sorted} data-figures={figures}>
              <UnstyledButton className={classes.head} onClick={() => view.sortBy(key)}>
                {head}
                {sorted === "ascending" && <IconArrowUp size={14} aria-hidden />}
                {sorted === "descending" && <IconArrowDown size={14} aria-hidden />}
              </UnstyledButton>
            </Table.Th>
          );
        })}
      </Table.Tr>
    </Table.Thead>
  );
}

interface TableRowProps<Row> {
  readonly row: Row;
  readonly of: string;
  readonly columns: readonly FullColumn<Row>[];
  /** Label of the row's checkbox, if it has one. */
  readonly tickLabel: string | undefined;
  readonly isSelected: boolean;
  readonly toggle: (key: string) => void;
  readonly isUrgent: boolean;
}

function BodyRow<Row>({ row, of, columns, tickLabel, isSelected, toggle, isUrgent }: TableRowProps<Row>) {
  const changed = useChangeHighlight(row, columns);
  // Use plain elements, because fifty rows of Mantine components take as long to render as the rest of the
  // page.
  return (
    <tr
      className={classes.row}
      data-selected={isSelected || undefined}
      data-changed={changed}
      data-urgent={isUrgent || undefined}
    >
      {tickLabel !== undefined && (
        <td className={classes.check}>
          <label className={classes.corner}>
            <input
              type="checkbox"
              className={classes.box}
              aria-label={tickLabel}
              checked={isSelected}
              onChange={() => toggle(of)}
            />
          </label>
        </td>
      )}
      <Cells row={row} columns={columns} />
    </tr>
  );
}

function RowCells<Row>({ row, columns }: Pick<TableRowProps<Row>, "row" | "columns">): ReactNode {
  return columns.map(({ key, head, text, show, isUsual, figures, strong, act }, index) => (
    <td
      key={key}
      data-head={act ? undefined : head}
      className={[
        figures ? classes.figures : "",
        strong ? classes.strong : "",
        act ? classes.act : "",
        index === 0 ? classes.first : "",
      ].join(" ")}
    >
      {isUsual?.(row) ? null : show ? show(row) : <CellText>{text(row)}</CellText>}
    </td>
  ));
}

/** Memoised, so that typing in the filter does not render unchanged rows again. */
const TableRow = memo(BodyRow) as typeof BodyRow;
/** Memoised, so that selecting all rows does not render their cells again. */
const Cells = memo(RowCells) as typeof RowCells;

/**
 * Returns a value that alternates whenever a table row's text changes, which restarts the row's CSS
 * highlight. A change of language or of columns does not trigger the highlight.
 */
function useChangeHighlight<Row>(
  row: Row,
  columns: readonly FullColumn<Row>[],
): "once" | "again" | undefined {
  const [previous, setPrevious] = useState<{ row: Row; turn?: "once" | "again" }>({ row });
  if (previous.row === row) return previous.turn;
  const hasChanged = columns.some(({ text }) => text(row) !== text(previous.row));
  const turn = hasChanged ? (previous.turn === "once" ? "again" : "once") : previous.turn;
  setPrevious({ row, ...(turn ? { turn } : {}) });
  return turn;
}

function SumRow<Row>({
  columns,
  cells,
  hasTicks,
}: {
  readonly hasTicks: boolean;
  readonly columns: readonly FullColumn<Row>[];
  readonly cells: Readonly<Record<string, ReactNode>>;
}) {
  return (
    <tr className={classes.row}>
      {hasTicks && <td className={classes.check} />}
      {columns.map(({ key, head, figures }, index) => (
        <td
          key={key}
          data-head={head}
          className={figures ? classes.figures : index === 0 ? classes.first : ""}
        >
          {key in cells && <b>{cells[key]}</b>}
        </td>
      ))}
    </tr>
  );
}

/** Text of a cell, clamped to two lines. An empty text renders nothing rather than a blank line. */
function CellText({ children }: { readonly children: string }) {
  return children === "" ? null : (
    <p className={classes.said} dir="auto">
      {children}
    </p>
  );
}
