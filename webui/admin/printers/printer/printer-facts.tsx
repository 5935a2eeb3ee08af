// What a printer can do, and how it counts pages.

import { Facts } from "#admin/parts/facts.tsx";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { useWords } from "#shared/languages/words.tsx";
import { reportsNoCapabilities } from "./capability-fields.tsx";

export function PrinterFacts({ printer }: { readonly printer: PrinterView }) {
  const { say, when } = useWords();
  const { makeModel, color, duplex, askedAt, passesOn, evidence, countsNothing } = printer;
  const capabilities = [
    color === undefined ? undefined : say(color ? "portal.in-color" : "portal.in-black"),
    duplex ? say("portal.two-sided") : undefined,
  ].filter((part) => part !== undefined);
  return (
    <Facts
      facts={[
        [say("admin.printer.model"), makeModel],
        [
          say("admin.printer.can"),
          capabilities.length === 0 || reportsNoCapabilities(printer) ? undefined : capabilities.join(", "),
        ],
        [say("portal.color"), printer.colorUnknown && say("printer.color.unknown")],
        // Show the "asked" entry only to say that the printer was never queried. Do not show the time in
        // `askedAt`, which would mislead: it is when the printer's data first arrived, not when the printer
        // last responded. The printer's state already shows whether it responds.
        [
          say("admin.printer.asked"),
          askedAt === undefined && !reportsNoCapabilities(printer)
            ? say("admin.printer.never-asked")
            : undefined,
        ],
        [
          say("admin.printer.counts"),
          evidence
            ? say("admin.printer.calibrated", { at: when(evidence.calibratedAt) })
            : say(
                passesOn
                  ? "admin.printer.passes-on"
                  : countsNothing
                    ? "admin.printer.counts-nothing"
                    : "admin.printer.uncalibrated",
              ),
        ],
      ]}
    />
  );
}
