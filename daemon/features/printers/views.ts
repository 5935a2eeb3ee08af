// Printers, queues and prices as the API shows them.
import { optionNames, valuesOffered } from "../../domain/option-choices.ts";
import type { Capabilities } from "../../domain/printing.ts";
import type { PrinterView } from "./routes/printers.ts";

/** Describes the options of a printer, and the paper in its trays. */
export function printerOptionsView(
  printer: Capabilities,
): Pick<PrinterView, "finishes" | "options" | "loaded"> {
  const entries = optionNames
    .map((name) => [name, [...valuesOffered([printer], name)]] as const)
    .filter(([, values]) => values.length > 0);
  const options: PrinterView["options"] = Object.fromEntries(entries);
  return {
    ...(options.staple || options.punch ? { finishes: true } : {}),
    ...(entries.length > 0 ? { options } : {}),
    ...(printer.loaded ? { loaded: [...printer.loaded] } : {}),
  };
}
