// Converts test pages and calibration prints, which are PDFs, for printers that do not accept PDF.
import { type ConversionEngine, type PrintPlan, planPrint } from "#domain/jobs/conversion-plan.ts";
import type { PackedFacts } from "#domain/jobs/document.ts";
import { capabilitiesForFormat, type FormatSupport } from "#domain/printers/format-support.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import type { PrinterDevice, PrintOrder } from "#printing/printers/drivers/driver-interface.ts";
import type { Conversion } from "./conversion.ts";

const pdf = "application/pdf";

/**
 * Builds the page description of a test print without inspecting it: as many A4 colour pages as one copy has.
 */
const factsOf = ({ expected }: Pick<PrintOrder, "expected">): PackedFacts => ({
  pages: "A".repeat(expected.impressions / expected.copies),
  copiesInside: 1,
  engine: "own",
});

/**
 * Returns the print options supported for a test page. The copy limit is the printer's limit for the format
 * that the page is converted to.
 */
const supportOf = (capabilities: Capabilities, format: string): FormatSupport => ({
  copies: capabilitiesForFormat(capabilities, format).copies,
});

/** Wraps a printer so that it appears to accept PDF, if this box can convert PDF for it. */
export function withPdfSupport(
  device: PrinterDevice,
  conversion: Pick<Conversion, "make">,
  engines: readonly ConversionEngine[],
): PrinterDevice {
  const planFor = (
    { ticket, expected }: Pick<PrintOrder, "ticket" | "expected">,
    capabilities: Capabilities,
  ): PrintPlan | undefined => {
    const plan = planPrint(ticket, factsOf({ expected }), pdf, capabilities, engines);
    return "lacks" in plan ? undefined : plan;
  };
  return {
    ...device,
    async capabilities(signal) {
      const capabilities = await device.capabilities(signal);
      const ticket = { copies: 1, sides: "one-sided", color: "auto", numberUp: 1 } as const;
      const plan = planFor({ ticket, expected: { impressions: 1, copies: 1, duplex: false } }, capabilities);
      return plan?.making
        ? {
            ...capabilities,
            formats: [...capabilities.formats, pdf],
            byFormat: { ...capabilities.byFormat, [pdf]: supportOf(capabilities, plan.format) },
          }
        : capabilities;
    },
    async print(order, following) {
      const plan = planFor(order, await device.capabilities(following.signal));
      if (!plan?.making) return device.print(order, following);
      const converted = await conversion.make(plan.making, order, following.signal);
      const { printerTicket: ticket, format } = plan;
      try {
        return await device.print(
          { ...order, ticket, format, bytes: converted.bytes, document: () => converted.read() },
          following,
        );
      } finally {
        await converted.close();
      }
    },
  };
}
