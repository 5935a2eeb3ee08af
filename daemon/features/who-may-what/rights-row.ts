// Reads a row of the API's access rights, in which a `never` is a `false` that is also listed apart.
import type { Core } from "#core.ts";
import type { PrinterName } from "#domain/ids.ts";
import type { GroupRights, PrinterFunction, Ticks } from "#domain/limits/access-right.ts";
import { entryOf } from "#domain/people/group-nesting.ts";
import type { RightsRow } from "./routes/rights.ts";

const withNever = (ticks: Ticks, never: readonly PrinterFunction[] = []): Ticks => ({
  ...ticks,
  ...Object.fromEntries(never.map((name) => [name, "never"])),
});

const eachWithNever = (
  byName: Readonly<Record<string, Ticks>>,
  never: Readonly<Record<string, readonly PrinterFunction[]>> | undefined,
): Readonly<Record<string, Ticks>> =>
  Object.fromEntries(
    Object.entries(byName).map(([name, ticks]) => [name, withNever(ticks, entryOf(never, name))]),
  );

/** Returns a group's rights with all three values: yes, no and never. */
export const readRightsRow = ({
  all,
  printerGroups = {},
  printers,
  never,
}: RightsRow): Required<Omit<GroupRights, "isOnlyNever">> => ({
  all: withNever(all, never?.all),
  printerGroups: eachWithNever(printerGroups, never?.printerGroups),
  printers: eachWithNever(printers, never?.printers),
});

/** Leaves out what a row sets for the printers of other sites. */
export function withVisiblePrinters({ scope }: Core, row: GroupRights): GroupRights {
  if (!scope || !row.printers) return row;
  const cells = Object.entries(row.printers).filter(([name]) => scope.includesPrinter(name as PrinterName));
  return { ...row, printers: Object.fromEntries(cells) };
}
