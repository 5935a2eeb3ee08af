// Access rights: what the people of a group may do at a printer, for all printers, for a group of printers, or for one.
import type { PrinterName } from "./ids.ts";
import { plain } from "./plain.ts";

/** Columns of the matrix, in its order. */
export const functions = [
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
export type PrinterFunction = (typeof functions)[number];

/** Yes and no of one row. What is absent is decided by the person's other groups, or allowed. */
export type Ticks = Readonly<Partial<Record<PrinterFunction, boolean>>>;

export interface GroupRights {
  readonly all: Ticks;
  /** Ticks for groups of printers, which count there instead. */
  readonly printerGroups?: Readonly<Record<string, Ticks>>;
  /** Ticks for single printers, which count there before all others. */
  readonly printers?: Readonly<Record<string, Ticks>>;
}

/** The whole matrix, by group. */
export type Rights = Readonly<Record<string, GroupRights>>;

/** Row for everybody who is in no other group of the matrix. */
export const everybody = "*";

export interface RightVerdict {
  readonly allowed: boolean;
  /** Group whose tick decided. Absent: no tick applies. */
  readonly group?: string;
}

/** Functions that no user has unless a tick gives them. */
const neverByDefault: ReadonlySet<PrinterFunction> = new Set(["admin", "free"]);

/** A printer with the groups that it is in. */
export interface GroupedPrinter {
  readonly name: PrinterName;
  readonly groups?: readonly string[];
}

/** One yes among the groups of a person is enough. `printer` absent: what holds everywhere. */
export function judgeRight(
  rights: Rights,
  groups: readonly string[],
  wanted: PrinterFunction,
  printer?: GroupedPrinter,
): RightVerdict {
  const theirs = new Set(groups.map(plain));
  const named = Object.keys(rights).filter((group) => group !== everybody && theirs.has(plain(group)));
  const rows = named.length > 0 ? named : Object.hasOwn(rights, everybody) ? [everybody] : [];
  const ticks = rows.map((group) => ({
    group,
    allowed: tickOf(rights[group] ?? { all: {} }, wanted, printer),
  }));
  const yes = ticks.find(({ allowed }) => allowed === true);
  if (yes) return { allowed: true, group: yes.group };
  const no = ticks.find(({ allowed }) => allowed === false);
  return no ? { allowed: false, group: no.group } : { allowed: !neverByDefault.has(wanted) };
}

/** Says whether a person may have back the colours that a rule took away: a tick of one of their groups says so. */
export function keepsColor(
  rights: Rights,
  groups: readonly string[] = [],
  printer?: GroupedPrinter,
): boolean {
  const { allowed, group } = judgeRight(rights, groups, "print-color", printer);
  return allowed && group !== undefined;
}

/** The nearest tick counts: that of the printer, of its groups, of all printers. One yes among its groups is enough. */
function tickOf(
  { all, printers, printerGroups }: GroupRights,
  wanted: PrinterFunction,
  printer?: GroupedPrinter,
): boolean | undefined {
  const own = printer && ownTick(printers, printer.name, wanted);
  if (own !== undefined) return own;
  const ticks = printerGroups && printer?.groups?.map((group) => ownTick(printerGroups, group, wanted));
  return ticks?.includes(true) ? true : ticks?.includes(false) ? false : all[wanted];
}

const ownTick = (
  ticks: Readonly<Record<string, Ticks>> = {},
  name: string,
  wanted: PrinterFunction,
): boolean | undefined => (Object.hasOwn(ticks, name) ? ticks[name]?.[wanted] : undefined);
