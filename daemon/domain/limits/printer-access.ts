// Counts the printers at which the members of a group may print.
import { defaultRightsGroup, type GroupedPrinter, hasTick, judgeRight, type Rights } from "./access-right.ts";

/** Keeps one printer of those that some rights treat alike, with their number. */
function countAlikePrinters(
  rights: Rights,
  printers: readonly GroupedPrinter[],
): ReadonlyMap<GroupedPrinter, number> {
  const rows = Object.values(rights);
  const names = new Set(rows.flatMap((row) => Object.keys(row.printers ?? {})));
  const groups = new Set(rows.flatMap((row) => Object.keys(row.printerGroups ?? {})));
  const alike = Map.groupBy(printers, (printer) =>
    names.has(printer.name)
      ? printer
      : (printer.groups?.filter((group) => groups.has(group)).join("\n") ?? ""),
  );
  return new Map(alike.values().map((all) => [all[0] as GroupedPrinter, all.length]));
}

/** `rights` has only the rows of the group, of the groups that it is in, and of everybody else. */
export function countOpenPrinters(rights: Rights, printers: readonly GroupedPrinter[]): number {
  if (!Object.values(rights).some((row) => hasTick(row, "print", false, "never"))) return printers.length;
  const groups = Object.keys(rights).filter((name) => name !== defaultRightsGroup);
  let open = 0;
  for (const [printer, count] of countAlikePrinters(rights, printers))
    if (judgeRight(rights, groups, "print", printer).allowed) open += count;
  return open;
}
