// Converts test pages and calibration prints, which are PDFs, for printers that take none.
import { type Engine, type PrintPlan, wayToPrint } from "../../../domain/conversion.ts";
import type { PackedFacts } from "../../../domain/document.ts";
import { forFormat, type FormatSupport } from "../../../domain/format-support.ts";
import type { Capabilities } from "../../../domain/printing.ts";
import type { PrinterDevice, PrintOrder } from "../../printers/drivers/contract.ts";
import type { Conversion } from "./conversion.ts";

const pdf = "application/pdf";

/** Pages of A4 with colour, as many as are expected to come out. */
const factsOf = ({ expected }: Pick<PrintOrder, "expected">): PackedFacts => ({
  pages: "A".repeat(expected.impressions / expected.copies),
  copiesInside: 1,
  engine: "own",
});

/** A test page can ask for the copies that the printer makes of the format that it gets. */
const supportOf = (able: Capabilities, format: string): FormatSupport => ({
  copies: forFormat(able, format).copies,
});

/** The device as one that takes PDF, where this box can make it one. */
export function takingPdf(
  device: PrinterDevice,
  conversion: Pick<Conversion, "make">,
  engines: readonly Engine[],
): PrinterDevice {
  const wayOf = (
    { ticket, expected }: Pick<PrintOrder, "ticket" | "expected">,
    able: Capabilities,
  ): PrintPlan | undefined => {
    const way = wayToPrint(ticket, factsOf({ expected }), pdf, able, engines);
    return "lacks" in way ? undefined : way;
  };
  return {
    ...device,
    async capabilities(signal) {
      const able = await device.capabilities(signal);
      const ticket = { copies: 1, sides: "one-sided", color: "auto", numberUp: 1 } as const;
      const takes = wayOf({ ticket, expected: { impressions: 1, copies: 1, duplex: false } }, able);
      return takes?.making
        ? {
            ...able,
            formats: [...able.formats, pdf],
            byFormat: { ...able.byFormat, [pdf]: supportOf(able, takes.format) },
          }
        : able;
    },
    async print(order, following) {
      const way = wayOf(order, await device.capabilities(following.signal));
      if (!way?.making) return device.print(order, following);
      const made = await conversion.make(way.making, order, following.signal);
      const { told: ticket, format } = way;
      try {
        return await device.print(
          { ...order, ticket, format, bytes: made.bytes, document: () => made.read() },
          following,
        );
      } finally {
        await made.close();
      }
    },
  };
}
