// Helpers for print options (tray, paper type, finishing…) across several printers.
import type { OptionChoiceView } from "#features/printers/routes/print-options.ts";
import type { PrinterView } from "#features/printers/routes/printers.ts";

export type OptionName = OptionChoiceView["name"];

/** Collects, for each option, all values that at least one of these printers supports. */
export function collectOptions(printers: readonly PrinterView[]): ReadonlyMap<OptionName, readonly string[]> {
  const options = new Map<OptionName, readonly string[]>();
  for (const printer of printers)
    for (const [name, values] of Object.entries(printer.options ?? {}) as [OptionName, string[]][])
      options.set(name, [...new Set([...(options.get(name) ?? []), ...values])]);
  return options;
}
