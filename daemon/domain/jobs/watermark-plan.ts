// Plans the conversion of a document that gets a watermark. The box selects and lays out the pages itself, so
// that it can stamp each side of the paper as it will be printed.

import { type Capabilities, defaultCapabilities } from "../printers/printer-capabilities.ts";
import { withoutAvoidedFormats } from "../printers/printer-habits.ts";
import {
  type ConversionEngine,
  type ConversionSpec,
  checkCollation,
  type PrintPlan,
  planConversion,
} from "./conversion-plan.ts";
import { type DocumentFormat, type PackedFacts, passThroughFormats, type Ticket } from "./document.ts";

export interface StampedPrintPlan extends PrintPlan {
  readonly making: ConversionSpec;
}

/** Returns undefined if this box cannot stamp the document for this printer. `ticket` is adapted to the printer. */
export function planStampedPrint(
  ticket: Ticket,
  facts: PackedFacts,
  format: DocumentFormat,
  capabilities: Capabilities = defaultCapabilities,
  engines: readonly ConversionEngine[] = [],
): StampedPrintPlan | undefined {
  if (!engines.includes("watermarks") || passThroughFormats.includes(format)) return undefined;
  const preferred = withoutAvoidedFormats(capabilities);
  const inPreferred = preferred && planStampedPrint(ticket, facts, format, preferred, engines);
  if (inPreferred) return inPreferred;
  const plan = planConversion({ ticket, facts, format, able: capabilities }, engines);
  if (!plan?.making || "lacks" in checkCollation(plan, capabilities)) return undefined;
  return { ...plan, making: plan.making, printerTicket: withoutCropping(plan.printerTicket) };
}

/** A printer that fills the paper, or turns a page without shrinking it, would cut the watermark off. */
function withoutCropping(ticket: Ticket): Ticket {
  const { scaling, orientation = "portrait" } = ticket;
  const mayCrop = scaling === "fill" || (scaling === "none" && orientation !== "portrait");
  return mayCrop ? { ...ticket, scaling: "fit" } : ticket;
}
