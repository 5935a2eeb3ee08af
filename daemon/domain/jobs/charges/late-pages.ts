// Prices the pages that came out after their print was settled, at a printer that did not confirm its
// cancellation.

import { defined } from "#domain/defined.ts";
import { mapUse, quotaUseOf } from "#domain/limits/quota-usage.ts";
import { money } from "#domain/money/money.ts";
import { pricePrintedSides, type Settlement, splitAmongHolds } from "./final-charge.ts";
import type { PriceLine } from "./price.ts";
import type { Reservation } from "./reservation.ts";

/** Returns the part of `whole`, the settlement by the printer's last count, that lies beyond `paid` sides. */
export function computeLateSettlement(reservation: Reservation, whole: Settlement, paid: number): Settlement {
  const before = pricePrintedSides(reservation, paid, true);
  const after = pricePrintedSides(reservation, whole.impressions, true);
  const total = money(Math.max(0, after.quote.total - before.quote.total));
  const offered = mapUse((measure) => Math.max(0, after.offered[measure] - before.offered[measure]));
  const paper = {
    impressions: whole.impressions - paid,
    impressionsColor: after.quote.impressionsColor - before.quote.impressionsColor,
    sheets: after.quote.sheets - before.quote.sheets,
  };
  const use = quotaUseOf({ ...paper, total: money(total + offered.amount) });
  return {
    ...paper,
    evidence: whole.evidence,
    lines: after.quote.lines.flatMap((line) => subtractLine(line, before.quote.lines)),
    used: [],
    ...splitAmongHolds(reservation, use, offered),
    verified: whole.verified,
    ...defined({ review: whole.review }),
    none: false,
    stopped: false,
  };
}

type NumberField = {
  [Field in keyof PriceLine]-?: Required<PriceLine>[Field] extends number ? Field : never;
}[keyof PriceLine];

/** Whether each number of a price line grows with the pages, or is a rate. */
const growsWithPages: Record<NumberField, boolean> = {
  impressions: true,
  sheets: true,
  finished: true,
  offered: true,
  amount: true,
  unitPrice: false,
  permille: false,
  duplex: false,
};
const quantities = (Object.keys(growsWithPages) as NumberField[]).filter((name) => growsWithPages[name]);

/** What a line charges for, whatever its figures. */
const subjectOf = (line: PriceLine): string =>
  JSON.stringify(line, (name, value) => ([...quantities, "unitPrice"].includes(name) ? 0 : value));

function subtractLine(line: PriceLine, earlierLines: readonly PriceLine[]): readonly PriceLine[] {
  const earlier = earlierLines.find((each) => subjectOf(each) === subjectOf(line));
  // The unit price of these two kinds of line is a sum over the others.
  const isSum = line.group !== undefined || line.offered !== undefined;
  const differences = [...quantities, ...(isSum ? (["unitPrice"] as const) : [])]
    .filter((name) => name in line)
    .map((name) => [name, (line[name] ?? 0) - (earlier?.[name] ?? 0)] as const);
  return differences.every(([, difference]) => difference === 0)
    ? []
    : [{ ...line, ...Object.fromEntries(differences) }];
}
