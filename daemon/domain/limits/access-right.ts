// Access rights: what the members of a user group may do at a printer. A right is set for all printers, for a
// group of printers, or for a single printer.

import type { PrinterName } from "../ids.ts";
import { entryOf } from "../people/group-nesting.ts";
import { foldForSearch } from "../search-text.ts";

/** The functions in the rights matrix, in column order. */
export const printerFunctions = [
  "print",
  "print-color",
  "copy",
  "copy-color",
  "scan-file",
  "scan-efile",
  "scan-mail",
  "fax",
  "ifax",
  "admin",
  "free",
] as const;
export type PrinterFunction = (typeof printerFunctions)[number];

/** Yes, no or never. Another group's yes overrules a no, and nothing overrules `never`. */
export type Tick = boolean | "never";

/**
 * Says for each printer function, such as colour printing, whether a user group is allowed or denied it. If a
 * function is absent, the user's other groups or the default decide.
 */
export type Ticks = Readonly<Partial<Record<PrinterFunction, Tick>>>;

export interface GroupRights {
  readonly all: Ticks;
  /** Overrides for groups of printers. */
  readonly printerGroups?: Readonly<Record<string, Ticks>>;
  /** Overrides for single printers, which take precedence over all others. */
  readonly printers?: Readonly<Record<string, Ticks>>;
  /**
   * The result of `saysOnlyNever` for the whole row. Code that returns only some of the row's cells must set
   * it.
   */
  readonly isOnlyNever?: boolean;
}

/** The whole rights matrix, by user group. */
export type Rights = Readonly<Record<string, GroupRights>>;

/** One request sets a group's rights at this many printers at most. Its audit row names them all. */
export const maxPrintersPerRightChange = 500;

/** Name of the row in the rights matrix that applies to users who are in none of the listed groups. */
export const defaultRightsGroup = "*";

export interface RightVerdict {
  readonly allowed: boolean;
  /** The group whose entry decided; absent if the default applied. */
  readonly group?: string;
  /** Set if that entry is `never`. */
  readonly never?: true;
}

/** Functions that are denied unless explicitly allowed. */
const deniedByDefault: ReadonlySet<PrinterFunction> = new Set(["admin", "free"]);

/** A printer with the groups that it is in. */
export interface GroupedPrinter {
  readonly name: PrinterName;
  readonly groups?: readonly string[];
}

/**
 * Decides whether a user's groups allow a function; one group that allows it is enough, unless one says
 * `never`. Without `printer`, the all-printers entries apply.
 */
export function judgeRight(
  rights: Rights,
  groups: readonly string[],
  printerFunction: PrinterFunction,
  printer?: GroupedPrinter,
): RightVerdict {
  return judgeByRows(selectRightRows(rights, groups), printerFunction, printer);
}

type RightRows = readonly (readonly [group: string, row: GroupRights])[];

/** Returns the rows of the matrix that decide for a member of these groups. */
export function selectRightRows(rights: Rights, groups: readonly string[]): RightRows {
  const userGroups = new Set(groups.map(foldForSearch));
  const own = Object.keys(rights)
    .filter((group) => group !== defaultRightsGroup && userGroups.has(foldForSearch(group)))
    .map((group) => [group, rights[group] as GroupRights] as const);
  const fallback = entryOf(rights, defaultRightsGroup);
  return fallback && own.every(([, row]) => saysOnlyNever(row))
    ? [...own, [defaultRightsGroup, fallback] as const]
    : own;
}

/** Does the second half of `judgeRight`, for callers that judge one person at many printers. */
export function judgeByRows(
  rows: RightRows,
  printerFunction: PrinterFunction,
  printer: GroupedPrinter | undefined,
): RightVerdict {
  const ticks = rows.map(([group, row]) => ({ group, allowed: tickOf(row, printerFunction, printer) }));
  const never = ticks.find(({ allowed }) => allowed === "never");
  if (never) return { allowed: false, group: never.group, never: true };
  const yes = ticks.find(({ allowed }) => allowed === true);
  if (yes) return { allowed: true, group: yes.group };
  const no = ticks.find(({ allowed }) => allowed === false);
  return no ? { allowed: false, group: no.group } : { allowed: !deniedByDefault.has(printerFunction) };
}

const localTicksByRow = new WeakMap<GroupRights, ReadonlyMap<string, ReadonlySet<Tick | undefined>>>();

/**
 * Lists the values that a row sets for particular printers, by function. Its cells are searched only once.
 */
function listLocalTicks(row: GroupRights): ReadonlyMap<string, ReadonlySet<Tick | undefined>> {
  const known = localTicksByRow.get(row);
  if (known) return known;
  const found = new Map<string, Set<Tick | undefined>>();
  for (const cells of [row.printers, row.printerGroups])
    for (const ticks of Object.values(cells ?? {}))
      for (const name in ticks)
        found.set(name, (found.get(name) ?? new Set()).add(ticks[name as PrinterFunction]));
  localTicksByRow.set(row, found);
  return found;
}

/** Whether a row sets a function for particular printers or groups of printers. */
export const hasLocalTick = (row: GroupRights, printerFunction: PrinterFunction): boolean =>
  listLocalTicks(row).has(printerFunction);

/** Whether a row has one of these values for a function, anywhere. */
export const hasTick = (
  row: GroupRights,
  printerFunction: PrinterFunction,
  ...wanted: readonly Tick[]
): boolean =>
  wanted.some(
    (tick) => row.all[printerFunction] === tick || listLocalTicks(row).get(printerFunction)?.has(tick),
  );

/** Lists the values of a group's row, for all printers and functions. */
export const listTicks = ({ all, printers = {}, printerGroups = {} }: GroupRights): readonly Tick[] =>
  [all, ...Object.values(printers), ...Object.values(printerGroups)].flatMap((ticks) => Object.values(ticks));

/**
 * Whether a row has a `never` and nothing else. The row of everybody else still applies to such a group, or
 * forbidding one function would allow all that this row forbids.
 */
export function saysOnlyNever(row: GroupRights): boolean {
  if (row.isOnlyNever !== undefined) return row.isOnlyNever;
  const ticks = listTicks(row);
  return ticks.length > 0 && ticks.every((tick) => tick === "never");
}

/**
 * Lists a placeholder printer for each printer and each printer group at which the matrix sets one of
 * `functions`, plus undefined for all other printers. Checking a right at each entry shows whether it applies
 * anywhere.
 */
export function listNamedPrinters(
  rights: Rights,
  functions: readonly PrinterFunction[],
): readonly (GroupedPrinter | undefined)[] {
  const listNames = (cells: Readonly<Record<string, Ticks>> = {}): string[] =>
    Object.keys(cells).filter((name) => functions.some((each) => cells[name]?.[each] !== undefined));
  const rows = Object.values(rights).filter((row) => functions.some((each) => hasLocalTick(row, each)));
  const names = new Set(rows.flatMap(({ printers }) => listNames(printers)));
  const groups = new Set(rows.flatMap(({ printerGroups }) => listNames(printerGroups)));
  return [
    undefined,
    ...Array.from(names, (name) => ({ name: name as PrinterName })),
    ...Array.from(groups, (group) => ({ name: "" as PrinterName, groups: [group] })),
  ];
}

/**
 * Whether a user may print in colour despite a rule that forces black and white. That requires one of the
 * user's groups to allow colour explicitly.
 */
export function mayOverrideBlackRule(
  rights: Rights,
  groups: readonly string[] = [],
  printer?: GroupedPrinter,
): boolean {
  const { allowed, group } = judgeRight(rights, groups, "print-color", printer);
  return allowed && group !== undefined;
}

/**
 * Returns what a removed printer's successor gets of its `ticks` in a row: each yes that the row does not deny at
 * the successor, except for administration and free use.
 */
export function inheritTicks(ticks: Ticks, row: GroupRights, successor: GroupedPrinter): Ticks | undefined {
  const inherited = printerFunctions.filter(
    (each) =>
      ticks[each] === true && !deniedByDefault.has(each) && (tickOf(row, each, successor) ?? true) === true,
  );
  return inherited.length > 0 ? Object.fromEntries(inherited.map((each) => [each, true])) : undefined;
}

/**
 * Returns a user group's most specific setting for one function. A setting for this printer comes first. Next
 * come the settings for the printer's groups, where one that allows it is enough. Last comes the setting for
 * all printers. A `never` in any of them wins.
 */
export function tickOf(
  { all, printers, printerGroups }: GroupRights,
  printerFunction: PrinterFunction,
  printer?: GroupedPrinter,
): Tick | undefined {
  const own = printer && entryOf(printers, printer.name)?.[printerFunction];
  const shared = printer?.groups?.map((group) => entryOf(printerGroups, group)?.[printerFunction]) ?? [];
  if (all[printerFunction] === "never" || shared.includes("never")) return "never";
  return own ?? (shared.includes(true) ? true : shared.includes(false) ? false : all[printerFunction]);
}
