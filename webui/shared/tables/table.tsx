// The table component used for every list in the console, with filter, sorting, column choice, CSV export and
// a card layout on phones. The filter, sort order and hidden columns are kept in the URL.
import { ActionIcon, Button, Checkbox, Group, Menu, Skeleton, Stack, Text, Tooltip } from "@mantine/core";
import { useMediaQuery } from "@mantine/hooks";
import { IconColumns3, IconDownload, IconSearch } from "@tabler/icons-react";
import { type ReactNode, use, useMemo, useState } from "react";
import { Link } from "wouter";
import { containsAllWords, foldForSearch } from "#words/index.ts";
import { downloadCsv } from "../download.ts";
import { SearchField } from "../forms/form.tsx";
import { type HintedKey, useWords, type Words } from "../languages/words.tsx";
import { EmptyState } from "../layout/empty.tsx";
import { PageTitleContext } from "../layout/page-title.ts";
import { Hint, LoadError } from "../layout/states.tsx";
import { type Column, completeColumn, type FullColumn } from "./columns.tsx";
import { toCsv } from "./csv.ts";
import { type Selection, SelectionBar } from "./selection-bar.tsx";
import classes from "./table.module.css";
import { TableGrid } from "./table-grid.tsx";
import { collatorOf, type TableView, useTableView } from "./table-view.ts";

export type { Column };

export interface TableProps<Row> {
  /** Name of the table, for screen readers and as the CSV's file name. By default the page's title. */
  readonly name?: string;
  readonly columns: readonly Column<Row>[] | ((words: Words) => readonly Column<Row>[]);
  /** Undefined while the rows are loading. */
  readonly rows: readonly Row[] | undefined;
  /** Why the rows could not be loaded. Rows that were loaded earlier stay in view. */
  readonly error?: unknown;
  readonly keyOf: (row: Row) => string;
  /** Returns the test for a search, if that is not simply for words in any column. */
  readonly search?: (typed: string) => (row: Row) => boolean;
  /** Says whether a row needs attention: such rows come first on a phone. */
  readonly isUrgent?: (row: Row) => boolean;
  readonly empty: HintedKey | { readonly title: string; readonly hint: ReactNode };
  readonly tools?: ReactNode;
  readonly selection?: Selection<Row>;
  /**
   * Set this if the table's rows are filtered, sorted and paged by the box instead of the browser. `all`
   * fetches every row, `more` fetches the next page, and `total` is the number of matching rows.
   */
  readonly partial?: {
    readonly all: () => Promise<readonly Row[]>;
    readonly more?: (() => void) | undefined;
    readonly total?: number | undefined;
  };
  /** Total number of rows, if the box returned only some. The user finds the rest by searching. */
  readonly total?: number | undefined;
  /** How many rows are rendered at first, if fewer than usual. */
  readonly firstRows?: number;
  /** Returns the cells of a last row, by the columns' keys, for all rows that the filter finds. */
  readonly sumUp?: ((found: readonly Row[]) => Readonly<Record<string, ReactNode>>) | undefined;
}

/** Number of rows rendered at first, and added by each "more" click. */
const pageSize = 200;

/** Table with its toolbar. It filters and sorts the rows itself unless `partial` is set. */
export function DataTable<Row>(props: TableProps<Row>) {
  const pageTitle = use(PageTitleContext);
  const { name = pageTitle, rows, error, keyOf, empty, selection, partial, search } = props;
  const columns = useResponsiveColumns(props.columns);
  const { say, language } = useWords();
  const view = useTableView();
  const [limit, setLimit] = useState(props.firstRows ?? pageSize);
  const shownColumns = useMemo(
    () => listVisibleColumns(columns, rows, view.hidden),
    [columns, rows, view.hidden],
  );
  const found = useMemo(
    () => (partial ? rows : filterAndSort(rows, columns, view, language, search)),
    [partial, rows, columns, view, language, search],
  );
  const showMore = partial
    ? partial.more
    : found && found.length > limit
      ? () => setLimit(limit + pageSize)
      : undefined;
  if (error && !rows) return <LoadError error={error} />;
  return (
    <Stack gap="sm">
      <Toolbar {...props} name={name} columns={columns} view={view} found={found ?? []} />
      {selection?.actions && <SelectionBar selection={selection} keys={rows?.map(keyOf) ?? []} />}
      {found === undefined && <Skeleton h={220} />}
      {found?.length === 0 && (view.filter === "" ? <NoRows empty={empty} /> : <NoRows empty="table.none" />)}
      {found !== undefined && found.length > 0 && (
        <TableGrid
          name={name}
          columns={shownColumns}
          rows={found}
          limit={partial ? undefined : limit}
          keyOf={keyOf}
          isUrgent={props.isUrgent}
          sumUp={props.sumUp}
          selection={selection}
          view={view}
          isDeferred={partial !== undefined}
        />
      )}
      <RowCount
        shown={partial ? found?.length : Math.min(found?.length ?? 0, limit)}
        found={partial ? partial.total : found?.length}
      />
      {!partial && rows !== undefined && (props.total ?? 0) > rows.length && (
        <Text role="status">{say("table.capped", { n: rows.length, total: props.total ?? 0 })}</Text>
      )}
      {showMore && (
        <Button variant="default" onClick={showMore} style={{ alignSelf: "center" }}>
          {say("page.more")}
        </Button>
      )}
    </Stack>
  );
}

function NoRows({ empty }: Pick<TableProps<unknown>, "empty">) {
  const { labelled } = useWords();
  if (typeof empty !== "string") return <EmptyState title={empty.title}>{empty.hint}</EmptyState>;
  const { label, description } = labelled(empty);
  return <EmptyState title={label}>{description}</EmptyState>;
}

/** Screens too wide for the phone's card layout but too narrow for all columns. */
const smallScreen = "(min-width: 701px) and (max-width: 900px)";

/**
 * Completes the columns, and adapts them to the screen size. On a small screen, each column marked `spare` gets the
 * `seldom` flag, which hides it by default.
 */
function useResponsiveColumns<Row>(columns: TableProps<Row>["columns"]): readonly FullColumn<Row>[] {
  const words = useWords();
  const isSmall = useMediaQuery(smallScreen, false, { getInitialValueInEffect: false });
  return useMemo(
    () =>
      (typeof columns === "function" ? columns(words) : columns)
        .filter(({ ifCharging }) => words.charges || !ifCharging)
        .map((column) => completeColumn(words, column))
        .map((column) => (isSmall && column.spare ? { ...column, seldom: true } : column)),
    [columns, words, isSmall],
  );
}

const hiddenKeysOf = <Row,>(
  columns: readonly FullColumn<Row>[],
  hidden: TableView["hidden"],
): readonly string[] => hidden ?? columns.flatMap(({ key, seldom }) => (seldom ? [key] : []));

/** Returns the columns that are not hidden and have a value in at least one row. */
function listVisibleColumns<Row>(
  columns: readonly FullColumn<Row>[],
  rows: readonly Row[] | undefined,
  hidden: TableView["hidden"],
): FullColumn<Row>[] {
  const hiddenKeys = hiddenKeysOf(columns, hidden);
  const hasContent = ({ act, text, isUsual }: FullColumn<Row>, index: number): boolean =>
    index === 0 || act === true || !rows?.length || rows.some((row) => !isUsual?.(row) && text(row) !== "");
  return columns.filter((column, index) => !hiddenKeys.includes(column.key) && hasContent(column, index));
}

/** Shows "n of total" if not all rows are on the page. */
function RowCount({
  shown,
  found,
}: {
  readonly shown: number | undefined;
  readonly found: number | undefined;
}) {
  const { say } = useWords();
  if (shown === undefined || found === undefined || found <= shown) return null;
  return (
    <Hint ta="center" className="figures" role="status">
      {say("table.shown", { n: shown, total: found })}
    </Hint>
  );
}

function filterAndSort<Row>(
  rows: readonly Row[] | undefined,
  columns: readonly FullColumn<Row>[],
  { filter, sort }: TableView,
  language: Parameters<typeof collatorOf>[0],
  search: TableProps<Row>["search"],
): readonly Row[] | undefined {
  const words = foldForSearch(filter)
    .split(" ")
    .filter((word) => word !== "");
  const isFound = search?.(filter);
  const matching = rows?.filter((row) => {
    if (words.length === 0) return true;
    if (isFound) return isFound(row);
    const line = foldForSearch(columns.map(({ text }) => text(row)).join(" "));
    return containsAllWords(line, words);
  });
  const sortColumn = columns.find(({ key }) => key === sort?.key);
  if (!sortColumn || !sort || !matching) return matching;
  const value = sortColumn.sort ?? sortColumn.text;
  const { compare } = collatorOf(language);
  const direction = sort.down ? -1 : 1;
  return matching.toSorted((a, b) => {
    const x = value(a);
    const y = value(b);
    return (
      direction * (typeof x === "number" && typeof y === "number" ? x - y : compare(String(x), String(y)))
    );
  });
}

function Toolbar<Row>({
  name,
  columns,
  rows,
  found,
  tools,
  partial,
  view,
}: Omit<TableProps<Row>, "columns"> & {
  readonly columns: readonly FullColumn<Row>[];
  readonly view: TableView;
  readonly found: readonly Row[];
}) {
  const { say, language } = useWords();
  const exportCsv = async (): Promise<void> => {
    const all = partial ? await partial.all() : found;
    const exportedColumns = columns.filter(({ act, key }) => !act && !view.hidden?.includes(key));
    const lines = all.map((row) => exportedColumns.map(({ cell, text }) => (cell ?? text)(row)));
    downloadCsv(`${name}.csv`, toCsv(language, [exportedColumns.map(({ head }) => head), ...lines]));
  };
  // An empty list has nothing to filter or export.
  if (rows?.length === 0 && view.filter === "" && !partial)
    return tools && <Group className={classes.acts}>{tools}</Group>;
  return (
    <Group gap="xs" className={classes.tools}>
      <SearchField
        className={classes.filter}
        leftSection={<IconSearch size={16} aria-hidden />}
        value={view.filter}
        change={view.setFilter}
      />
      <ColumnMenu columns={columns} view={view} />
      <Tooltip label={say("table.csv")}>
        <ActionIcon
          variant="default"
          size={32}
          aria-label={say("table.csv")}
          disabled={!rows?.length}
          onClick={() => void exportCsv()}
        >
          <IconDownload size={16} aria-hidden />
        </ActionIcon>
      </Tooltip>
      {tools && <Group className={classes.acts}>{tools}</Group>}
    </Group>
  );
}

function ColumnMenu<Row>({
  columns,
  view,
}: {
  readonly columns: readonly FullColumn<Row>[];
  readonly view: TableView;
}) {
  const { say } = useWords();
  const [first] = columns;
  const hiddenKeys = hiddenKeysOf(columns, view.hidden);
  return (
    <Menu closeOnItemClick={false} position="bottom-end">
      <Menu.Target>
        <Tooltip label={say("table.columns")}>
          <ActionIcon variant="default" size={32} aria-label={say("table.columns")}>
            <IconColumns3 size={16} aria-hidden />
          </ActionIcon>
        </Tooltip>
      </Menu.Target>
      <Menu.Dropdown>
        {columns
          .filter(({ key }) => key !== first?.key)
          .map(({ key, head }) => {
            const hidden = hiddenKeys.includes(key);
            return (
              <Menu.Item
                key={key}
                role="menuitemcheckbox"
                aria-checked={!hidden}
                leftSection={<Checkbox.Indicator checked={!hidden} size="xs" />}
                onClick={() =>
                  view.hide(hidden ? hiddenKeys.filter((other) => other !== key) : [...hiddenKeys, key])
                }
              >
                {head}
              </Menu.Item>
            );
          })}
      </Menu.Dropdown>
    </Menu>
  );
}

/** Link from a table row to the page of the item that the row shows. */
export function RowLink({
  to,
  quiet,
  children,
}: {
  readonly to: string;
  readonly quiet?: boolean | undefined;
  readonly children: string;
}) {
  return (
    <Link href={to} className={classes.link} dir="auto" data-line-clamp data-quiet={quiet || undefined}>
      {children}
    </Link>
  );
}
