// Table of every list in the console: filter, sort, columns to choose, CSV, and on a phone a card for each row. Its view is in the address.
import {
  ActionIcon,
  Button,
  Checkbox,
  Group,
  Menu,
  Skeleton,
  Stack,
  Table,
  Text,
  TextInput,
  Tooltip,
  UnstyledButton,
  VisuallyHidden,
} from "@mantine/core";
import { useMediaQuery } from "@mantine/hooks";
import { IconArrowDown, IconArrowUp, IconColumns3, IconDownload, IconSearch } from "@tabler/icons-react";
import { type ReactNode, useMemo, useState } from "react";
import { Link } from "wouter";
import { type Cell, csvOf } from "./csv.ts";
import { download } from "./download.ts";
import { Empty } from "./empty.tsx";
import classes from "./table.module.css";
import { plain } from "../../daemon/words/index.ts";
import { collatorOf, useView, type View } from "./table-view.ts";
import { useWords } from "./words.tsx";

export interface Column<Row> {
  readonly key: string;
  readonly head: string;
  /** Text of the cell: filtered by, sorted by and written to the file unless the others say otherwise. */
  readonly text: (row: Row) => string;
  readonly show?: (row: Row) => ReactNode;
  readonly sort?: (row: Row) => string | number;
  readonly cell?: (row: Row) => Cell;
  readonly figures?: true;
  readonly strong?: true;
  /** Holds a button for each row: its head is read to people who cannot see it, and no file has it. */
  readonly act?: true;
  /** Marks a column that is hidden until the user chooses it; files have it. */
  readonly seldom?: true;
  /** Marks a column that is `seldom` on a small screen, where it would push others beyond the edge. */
  readonly spare?: true;
}

export interface Selection {
  readonly selected: ReadonlySet<string>;
  readonly select: (keys: ReadonlySet<string>) => void;
  /** Label of a row's checkbox: "Select essay.pdf". */
  readonly label: (key: string) => string;
}

export interface TableProps<Row> {
  /** Name of the list, for screen readers and for its file. */
  readonly name: string;
  readonly columns: readonly Column<Row>[];
  /** Absent while they are not known yet. */
  readonly rows: readonly Row[] | undefined;
  readonly keyOf: (row: Row) => string;
  /** Says whether a row needs attention: such rows come first on a phone. */
  readonly isUrgent?: (row: Row) => boolean;
  readonly empty: { readonly title: string; readonly hint: ReactNode };
  readonly tools?: ReactNode;
  readonly selection?: Selection;
  /** The box filters and sorts, and there may be more rows than are here. `total`: how many fit. */
  readonly partial?: {
    readonly all: () => Promise<readonly Row[]>;
    readonly more?: (() => void) | undefined;
    readonly total?: number | undefined;
  };
  /** Total number, where the box hands out only a part: the rest is reached by searching. */
  readonly total?: number | undefined;
}

/** Drawn at once; the rest when asked. */
const atOnce = 200;

/** Table with its tools. It filters and sorts the rows itself, unless they are `partial`: then it shows them as given. */
export function DataTable<Row>(props: TableProps<Row>) {
  const { name, rows, keyOf, isUrgent, empty, selection, partial } = props;
  const columns = useFitted(props.columns);
  const { say, language } = useWords();
  const view = useView();
  const [most, setMost] = useState(atOnce);
  const shownColumns = useMemo(() => columnsShown(columns, rows, view.hidden), [columns, rows, view.hidden]);
  const found = useMemo(
    () => (partial ? rows : arranged(rows, columns, view, language)),
    [partial, rows, columns, view, language],
  );
  const more = partial
    ? partial.more
    : found && found.length > most
      ? () => setMost(most + atOnce)
      : undefined;
  return (
    <Stack gap="sm">
      <Tools {...props} columns={columns} view={view} found={found ?? []} />
      {found === undefined && <Skeleton h={220} />}
      {found?.length === 0 &&
        (view.filter === "" ? (
          <Empty title={empty.title}>{empty.hint}</Empty>
        ) : (
          <Empty title={say("table.none")}>{say("table.none.hint")}</Empty>
        ))}
      {found !== undefined && found.length > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by the keyboard
        <section className={classes.frame} aria-label={name} tabIndex={0}>
          <Table
            className={classes.table}
            highlightOnHover
            verticalSpacing={8}
            horizontalSpacing="clamp(6px, 0.7vw, 12px)"
          >
            <Heads columns={shownColumns} view={view} keys={found.map(keyOf)} selection={selection} />
            <Table.Tbody>
              {(partial ? found : found.slice(0, most)).map((row) => (
                <Line
                  key={keyOf(row)}
                  row={row}
                  selection={selection}
                  of={keyOf(row)}
                  columns={shownColumns}
                  isUrgent={isUrgent?.(row) ?? false}
                />
              ))}
            </Table.Tbody>
          </Table>
        </section>
      )}
      <Count
        shown={partial ? found?.length : Math.min(found?.length ?? 0, most)}
        found={partial ? partial.total : found?.length}
      />
      {!partial && rows !== undefined && (props.total ?? 0) > rows.length && (
        <Text role="status">{say("table.capped", { n: rows.length, total: props.total ?? 0 })}</Text>
      )}
      {more && (
        <Button variant="default" onClick={more} style={{ alignSelf: "center" }}>
          {say("page.more")}
        </Button>
      )}
    </Stack>
  );
}

/** Too wide for a phone's cards, too narrow for all columns. */
const smallScreen = "(min-width: 701px) and (max-width: 900px)";

/** Returns the columns, the spare ones as seldom on a small screen. */
function useFitted<Row>(columns: readonly Column<Row>[]): readonly Column<Row>[] {
  const isSmall = useMediaQuery(smallScreen, false, { getInitialValueInEffect: false });
  return useMemo(
    () => columns.map((column) => (isSmall && column.spare ? { ...column, seldom: true } : column)),
    [columns, isSmall],
  );
}

const hiddenOf = <Row,>(columns: readonly Column<Row>[], hidden: View["hidden"]): readonly string[] =>
  hidden ?? columns.flatMap(({ key, seldom }) => (seldom ? [key] : []));

/** Chosen columns that say something of any row. */
function columnsShown<Row>(
  columns: readonly Column<Row>[],
  rows: readonly Row[] | undefined,
  hidden: View["hidden"],
): Column<Row>[] {
  const without = hiddenOf(columns, hidden);
  const isTold = ({ act, text }: Column<Row>, place: number): boolean =>
    place === 0 || act === true || !rows?.length || rows.some((row) => text(row) !== "");
  return columns.filter((column, place) => !without.includes(column.key) && isTold(column, place));
}

/** Number of rows on the page, where that is not all. */
function Count({ shown, found }: { readonly shown: number | undefined; readonly found: number | undefined }) {
  const { say } = useWords();
  if (shown === undefined || found === undefined || found <= shown) return null;
  return (
    <Text c="dimmed" size="sm" ta="center" className="figures" role="status">
      {say("table.shown", { n: shown, total: found })}
    </Text>
  );
}

function arranged<Row>(
  rows: readonly Row[] | undefined,
  columns: readonly Column<Row>[],
  { filter, sort }: View,
  language: Parameters<typeof collatorOf>[0],
): readonly Row[] | undefined {
  const words = plain(filter)
    .split(" ")
    .filter((word) => word !== "");
  const kept = rows?.filter((row) => {
    if (words.length === 0) return true;
    const line = plain(columns.map(({ text }) => text(row)).join(" "));
    return words.every((word) => line.includes(word));
  });
  const by = columns.find(({ key }) => key === sort?.key);
  if (!by || !sort || !kept) return kept;
  const value = by.sort ?? by.text;
  const { compare } = collatorOf(language);
  const way = sort.down ? -1 : 1;
  return kept.toSorted((a, b) => {
    const x = value(a);
    const y = value(b);
    return way * (typeof x === "number" && typeof y === "number" ? x - y : compare(String(x), String(y)));
  });
}

function Tools<Row>({
  name,
  columns,
  rows,
  found,
  tools,
  partial,
  view,
}: TableProps<Row> & { readonly view: View; readonly found: readonly Row[] }) {
  const { say, language } = useWords();
  const write = async (): Promise<void> => {
    const all = partial ? await partial.all() : found;
    const written = columns.filter(({ act, key }) => !act && !view.hidden?.includes(key));
    const lines = all.map((row) => written.map(({ cell, text }) => (cell ?? text)(row)));
    download(`${name}.csv`, csvOf(language, [written.map(({ head }) => head), ...lines]));
  };
  return (
    <Group gap="xs" className={classes.tools}>
      <TextInput
        className={classes.filter}
        leftSection={<IconSearch size={18} aria-hidden />}
        aria-label={say("table.filter")}
        placeholder={say("table.filter")}
        value={view.filter}
        onChange={(event) => view.setFilter(event.currentTarget.value)}
        type="search"
      />
      <Columns columns={columns} view={view} />
      <Tooltip label={say("table.csv")}>
        <ActionIcon
          variant="default"
          size={36}
          aria-label={say("table.csv")}
          disabled={!rows?.length}
          onClick={() => void write()}
        >
          <IconDownload size={18} aria-hidden />
        </ActionIcon>
      </Tooltip>
      {tools && <Group className={classes.acts}>{tools}</Group>}
    </Group>
  );
}

function Columns<Row>({ columns, view }: { readonly columns: readonly Column<Row>[]; readonly view: View }) {
  const { say } = useWords();
  const [first] = columns;
  const without = hiddenOf(columns, view.hidden);
  return (
    <Menu closeOnItemClick={false} position="bottom-end">
      <Menu.Target>
        <Tooltip label={say("table.columns")}>
          <ActionIcon variant="default" size={36} aria-label={say("table.columns")}>
            <IconColumns3 size={18} aria-hidden />
          </ActionIcon>
        </Tooltip>
      </Menu.Target>
      <Menu.Dropdown>
        {columns
          .filter(({ key }) => key !== first?.key)
          .map(({ key, head }) => {
            const hidden = without.includes(key);
            return (
              <Menu.Item
                key={key}
                role="menuitemcheckbox"
                aria-checked={!hidden}
                leftSection={<Checkbox.Indicator checked={!hidden} size="xs" />}
                onClick={() =>
                  view.hide(hidden ? without.filter((other) => other !== key) : [...without, key])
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

interface HeadsProps<Row> {
  readonly columns: readonly Column<Row>[];
  readonly view: View;
  readonly keys: readonly string[];
  readonly selection: Selection | undefined;
}

function Heads<Row>({ columns, view, keys, selection }: HeadsProps<Row>) {
  const { say } = useWords();
  const all = selection !== undefined && keys.every((key) => selection.selected.has(key));
  return (
    <Table.Thead>
      <Table.Tr>
        {selection && (
          <Table.Th w={40}>
            <Checkbox
              aria-label={say("table.all")}
              checked={all}
              indeterminate={!all && selection.selected.size > 0}
              onChange={() => selection.select(new Set(all ? [] : keys))}
            />
          </Table.Th>
        )}
        {columns.map(({ key, head, figures, act }) => {
          if (act)
            return (
              <Table.Th key={key} w={40}>
                <VisuallyHidden>{head}</VisuallyHidden>
              </Table.Th>
            );
          const sorted = view.sort?.key === key ? (view.sort.down ? "descending" : "ascending") : undefined;
          return (
            <Table.Th key={key} ta={figures ? "right" : "left"} aria-sort={sorted}>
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

interface LineProps<Row> {
  readonly row: Row;
  readonly of: string;
  readonly columns: readonly Column<Row>[];
  readonly selection: Selection | undefined;
  readonly isUrgent: boolean;
}

function Line<Row>({ row, of, columns, selection, isUrgent }: LineProps<Row>) {
  const selected = selection?.selected.has(of) ?? false;
  const toggle = (): void => {
    const after = new Set(selection?.selected);
    if (!after.delete(of)) after.add(of);
    selection?.select(after);
  };
  const changed = useChanged(row, columns);
  // Elements of their own: fifty rows of the library's components take as long to draw as the rest of the page.
  return (
    <tr
      className={classes.row}
      data-selected={selected || undefined}
      data-changed={changed}
      data-urgent={isUrgent || undefined}
    >
      {selection && (
        <td className={classes.check}>
          <label className={classes.corner}>
            <input
              type="checkbox"
              className={classes.box}
              aria-label={selection.label(of)}
              checked={selected}
              onChange={toggle}
            />
          </label>
        </td>
      )}
      {columns.map(({ key, head, text, show, figures, strong, act }, place) => (
        <td
          key={key}
          data-head={act ? undefined : head}
          className={[
            figures ? classes.figures : "",
            strong ? classes.strong : "",
            act ? classes.act : "",
            place === 0 ? classes.first : "",
          ].join(" ")}
        >
          {show ? show(row) : <Said>{text(row)}</Said>}
        </td>
      ))}
    </tr>
  );
}

/** Turns each time what the row says is another thing: the style shows it for a moment. Another language or column is no change. */
function useChanged<Row>(row: Row, columns: readonly Column<Row>[]): "once" | "again" | undefined {
  const [seen, see] = useState<{ row: Row; turn?: "once" | "again" }>({ row });
  if (seen.row === row) return seen.turn;
  const saysOther = columns.some(({ text }) => text(row) !== text(seen.row));
  const turn = saysOther ? (seen.turn === "once" ? "again" : "once") : seen.turn;
  see({ row, ...(turn ? { turn } : {}) });
  return turn;
}

/** Link to the page of what a row tells of. */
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

/** Nothing is nothing, not an empty line. Two lines of a long one are enough to know it by. */
function Said({ children }: { readonly children: string }) {
  return children === "" ? null : (
    <p className={classes.said} dir="auto">
      {children}
    </p>
  );
}
