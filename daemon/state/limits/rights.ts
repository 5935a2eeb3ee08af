// Reads and stores the access rights. The table "rights" has the rows of each group, and each row has two
// maps of cells, for printers and for groups of printers. A release reads one page of cells for each of its
// rows.
//
// Earlier releases kept all rights in the single record `/q/rights`. A row moves to the table when it is next
// changed, and leaves an empty row to mark its place.
import {
  defaultRightsGroup,
  type GroupedPrinter,
  type GroupRights,
  hasLocalTick,
  judgeRight,
  type PrinterFunction,
  type Rights,
  type RightVerdict,
  type Ticks,
} from "#domain/limits/access-right.ts";
import type { LongWork } from "#domain/long-work.ts";
import { entryOf } from "#domain/people/group-nesting.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { keys } from "../storage/keys.ts";
import {
  emptyMap,
  findMapEntry,
  listMapEntries,
  type MapLayout,
  setMapEntries,
} from "../storage/paged-map.ts";
import type { RightsRow } from "../storage/table-records.ts";
import { nextChangeOf, readTable, setTableEntry } from "../storage/tables.ts";
import type { KeyReader, View } from "../storage/transaction-view.ts";

const cellKinds = ["printers", "printerGroups"] as const;
type CellKind = (typeof cellKinds)[number];

const cellsPerPage = 32;

const layoutOf = ({ id }: Pick<RightsRow, "id">, kind: CellKind): MapLayout => ({
  keyOf: (page) => keys.rightCells(id, kind, page),
  perPage: cellsPerPage,
});

const saysOnlyNever = ({ ticks, nevers }: RightsRow): boolean => ticks > 0 && ticks === nevers;

/** Reads the cells of a row that bear on one printer. */
function readRowAt(view: KeyReader, row: RightsRow, printer: GroupedPrinter | undefined): GroupRights {
  const readCells = (kind: CellKind, names: readonly string[]): Record<string, Ticks> =>
    Object.fromEntries(
      names.flatMap((name) => {
        const cell = findMapEntry<Ticks>(view, layoutOf(row, kind), row[kind] ?? emptyMap, name);
        return cell ? [[name, cell]] : [];
      }),
    );
  return {
    all: row.all,
    isOnlyNever: saysOnlyNever(row),
    ...(printer && row.printers ? { printers: readCells("printers", [printer.name]) } : {}),
    ...(printer?.groups && row.printerGroups
      ? { printerGroups: readCells("printerGroups", printer.groups) }
      : {}),
  };
}

/**
 * Caches the rows that each reader has assembled from their cells, with each row's `changed` at that time.
 */
const wholeRowsByReader = new WeakMap<KeyReader, Map<number, { changed: string; whole: GroupRights }>>();

function readWholeRow(view: KeyReader, row: RightsRow): GroupRights {
  const known = wholeRowsByReader.get(view) ?? new Map();
  wholeRowsByReader.set(view, known);
  const kept = known.get(row.id);
  if (kept?.changed === row.changed) return kept.whole;
  const cells = cellKinds.flatMap((kind) => {
    const size = row[kind];
    return size ? [[kind, Object.fromEntries(listMapEntries(view, layoutOf(row, kind), size))]] : [];
  });
  const whole: GroupRights = { all: row.all, isOnlyNever: saysOnlyNever(row), ...Object.fromEntries(cells) };
  known.set(row.id, { changed: row.changed, whole });
  return whole;
}

/**
 * Puts rows in the order in which they were made. Of several groups that agree, a verdict names the first.
 */
const joinRows = (
  single: readonly [string, GroupRights][],
  rows: readonly RightsRow[],
  read: (row: RightsRow) => GroupRights,
): Rights =>
  Object.fromEntries([
    ...single,
    ...rows.toSorted((a, b) => a.id - b.id).map((row) => [row.group, read(row)]),
  ]);

/**
 * Caches the last result, because a release reads the rights of the same groups at one printer several times.
 */
const lastRightsByGroups = new WeakMap<
  readonly string[],
  { readonly head: unknown; readonly single: unknown; readonly where: unknown; readonly rights: Rights }
>();

/**
 * Reads the rights that can apply to the members of these groups: at one printer, at `every` printer, or,
 * without a printer, only what is set for all printers.
 */
export function readRightsOf(
  view: KeyReader,
  groups: readonly string[],
  where?: GroupedPrinter | "every",
): Rights {
  const head = view.get(keys.table("rights"));
  const single = view.get(keys.rights);
  if (!head && !single) return {};
  const last = lastRightsByGroups.get(groups);
  if (last && last.head === head && last.single === single && last.where === where) return last.rights;
  const table = readTable(view, "rights");
  const names = new Set([defaultRightsGroup, ...groups.map(foldForSearch)]);
  const rights = joinRows(
    Object.entries(single ?? {}).filter(([group]) => names.has(foldForSearch(group))),
    [...names].flatMap((name) => table.get(name) ?? []),
    (row) => (where === "every" ? readWholeRow(view, row) : readRowAt(view, row, where)),
  );
  lastRightsByGroups.set(groups, { head, single, where, rights });
  return rights;
}

/** Reads the rights of all groups, at one printer or at `every` printer. */
export const readAllRights = (view: KeyReader, where: GroupedPrinter | "every" = "every"): Rights =>
  joinRows(Object.entries(view.get(keys.rights) ?? {}), readTable(view, "rights").values().flat(), (row) =>
    where === "every" ? readWholeRow(view, row) : readRowAt(view, row, where),
  );

/** Assembles and caches every row, one row a step, so that reading all rights is fast until rows change. */
export function* prepareRights(view: KeyReader): LongWork<void> {
  for (const { group } of readTable(view, "rights").values().flat()) {
    const row = listSpellings(view, group).find((each) => each.group === group);
    if (row) hasLocalTick(readWholeRow(view, row), "print");
    yield;
  }
}

/** Lists the groups that have a row. */
export const listGroupsWithRights = (view: KeyReader): string[] =>
  Object.keys(
    joinRows(Object.entries(view.get(keys.rights) ?? {}), readTable(view, "rights").values().flat(), (row) =>
      readRowAt(view, row, undefined),
    ),
  );

/**
 * Decides whether the members of these groups may use a function, at one printer or by what is set for all.
 */
export const judgeStoredRight = (
  view: KeyReader,
  groups: readonly string[],
  printerFunction: PrinterFunction,
  printer?: GroupedPrinter,
): RightVerdict => judgeRight(readRightsOf(view, groups, printer), groups, printerFunction, printer);

const listSpellings = (view: KeyReader, group: string): readonly RightsRow[] =>
  readTable(view, "rights").get(foldForSearch(group)) ?? [];

/** Lists the groups whose rights may differ between two states. A row notes each change of its cells. */
export function listGroupsWithOtherRights(before: KeyReader, after: KeyReader): string[] {
  const describe = (view: KeyReader, group: string): string =>
    JSON.stringify([listSpellings(view, group), entryOf(view.get(keys.rights), group)]);
  return [before, after]
    .flatMap(listGroupsWithRights)
    .filter((group) => describe(before, group) !== describe(after, group));
}

/** Reads the row of the group that is spelled exactly so. */
export function readRightsRow(view: KeyReader, group: string): GroupRights | undefined {
  const row = listSpellings(view, group).find((each) => each.group === group);
  if (!row) return entryOf(view.get(keys.rights), group);
  const { isOnlyNever: _known, ...whole } = readWholeRow(view, row);
  return whole;
}

/** Stores a group's row, or removes it if `after` is undefined. `before` is what `readRightsRow` gave. */
export function putRightsRow(
  view: View,
  group: string,
  before: GroupRights | undefined,
  after: GroupRights | undefined,
): void {
  const single = view.get(keys.rights);
  const { [group]: _row, ...others } = single ?? {};
  const spellings = listSpellings(view, group);
  const stored = spellings.find((each) => each.group === group);
  if (entryOf(single, group) && !(stored && after))
    view.put(keys.rights, after ? { ...single, [group]: { all: {} } } : others);
  const row = putCells(view, stored ?? { id: nextChangeOf(view, "rights") }, stored && before, after);
  const rows = [...spellings.filter((each) => each !== stored), ...(after ? [{ ...row, group }] : [])];
  setTableEntry(view, "rights", foldForSearch(group), rows.length > 0 ? rows : undefined);
}

/** Writes the cells that differ, and returns what the table keeps of the row. */
function putCells(
  view: View,
  stored: Pick<RightsRow, "id" | CellKind>,
  before: GroupRights | undefined,
  after: GroupRights = { all: {} },
): Omit<RightsRow, "group"> {
  const row = { ...stored };
  const ticks = Object.values(after.all);
  for (const kind of cellKinds) {
    const changes: [string, Ticks | undefined][] = [];
    for (const name of Object.keys(before?.[kind] ?? {}))
      if (!entryOf(after[kind], name)) changes.push([name, undefined]);
    for (const [name, cell] of Object.entries(after[kind] ?? {})) {
      if (cell !== entryOf(before?.[kind], name)) changes.push([name, cell]);
      ticks.push(...Object.values(cell));
    }
    if (changes.length > 0)
      row[kind] = setMapEntries(view, layoutOf(row, kind), row[kind] ?? emptyMap, changes);
  }
  return {
    ...row,
    all: after.all,
    ticks: ticks.length,
    nevers: ticks.filter((tick) => tick === "never").length,
    changed: `${nextChangeOf(view, "rights")}.${view.at}`,
  };
}
