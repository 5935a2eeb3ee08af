// Print options in the console: those that several printers have between them.
import type { OptionChoiceView } from "../../../daemon/features/printers/routes/print-options.ts";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";

export type OptionName = OptionChoiceView["name"];

/** Options that are no kind of finish, with the value that leaves each unset. */
const unsetValues: Partial<Record<OptionName, string>> = {
  paperType: "auto",
  tray: "auto",
  outputBin: "auto",
  collation: "collated",
  orientation: "auto",
  scaling: "auto",
};

/** Returns the value that leaves an option unset. */
export const unsetValue = (name: OptionName): string => unsetValues[name] ?? "none";

/** Says whether an option is a kind of finish. */
export const isFinishKind = (name: OptionName): boolean => unsetValues[name] === undefined;

/** Collects the values of each option that any of these printers has. */
export function collectOptions(printers: readonly PrinterView[]): ReadonlyMap<OptionName, readonly string[]> {
  const options = new Map<OptionName, readonly string[]>();
  for (const printer of printers)
    for (const [name, values] of Object.entries(printer.options ?? {}) as [OptionName, string[]][])
      options.set(name, [...new Set([...(options.get(name) ?? []), ...values])]);
  return options;
}
