// Converts a document before delivery if its printer needs that. Nothing is sent or recorded until conversion
// is complete, so after a failure the job stays held and is not charged. The result waits in an unlinked
// file, encrypted with a key that only this process has.
import type { Accounting } from "#accounting.ts";
import { defined } from "#domain/defined.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import {
  type ConversionSpec,
  isRasterRewrite,
  listRequiredEngines,
  type PrintPlan,
  planPrint,
} from "#domain/jobs/conversion-plan.ts";
import { copiesOf, passThroughFormats } from "#domain/jobs/document.ts";
import { capabilitiesWith } from "#domain/printers/printer-habits.ts";
import type { Delivery } from "#printing/jobs/delivery.ts";
import type { Deliver } from "#printing/jobs/release.ts";
import type { PrintOrder } from "#printing/printers/drivers/driver-interface.ts";
import type { Log } from "#runtime/logs/log.ts";
import type { Conversion } from "./conversion.ts";
import { type ToPdf, withPdf } from "./convert-at-release.ts";

export interface ConversionDeps {
  readonly accounting: Pick<Accounting, "query">;
  readonly conversion: Pick<Conversion, "make" | "order">;
  readonly toPdf: ToPdf;
  readonly log: Pick<Log, "info">;
}

type Rest = [Parameters<Deliver>[1], Parameters<Deliver>[2], Parameters<Deliver>[3]];

/** Wraps `deliver`, so that a document is converted first where its printer needs that. */
export function withConversion(
  { accounting, conversion, toPdf, log }: ConversionDeps,
  deliver: Delivery["deliver"],
): Deliver {
  /** Converts `source` (a PDF or a raster), then delivers the result with the settings in `order`. */
  const convertAndDeliver = async (
    conversionOrder: ConversionSpec,
    source: PrintOrder,
    order: PrintOrder,
    ...rest: Rest
  ): Promise<Evidence> => {
    const [job, { printer }, { signal }] = rest;
    const converted = await conversion.make(conversionOrder, source, signal);
    log.info("made for the printer", {
      job: job.id,
      printer,
      target: conversionOrder.target,
      bytes: converted.bytes,
    });
    try {
      const repeated = conversionOrder.copies > 1 ? { repeated: true as const } : {};
      return await deliver(
        { ...order, ...repeated, bytes: converted.bytes, document: () => converted.read() },
        ...rest,
      );
    } finally {
      await converted.close();
    }
  };
  /**
   * Delivers a document in a format that only printers can render (PCL). It is sent unchanged, except that
   * its commands for duplex, copies and paper are rewritten.
   */
  const rewriteAndDeliver = async (
    { ticket, printerTicket }: PrintPlan,
    order: Parameters<Deliver>[0],
    ...rest: Rest
  ): Promise<Evidence> => {
    const [, { facts }] = rest;
    const copies = copiesOf(facts, ticket);
    const ownSides = facts.ownSides ?? "one-sided";
    const converted = await conversion.order(order.format, order, {
      ...(printerTicket.copies === copies ? {} : { copies }),
      ...(ticket.sides === ownSides ? {} : { sides: ticket.sides }),
      ...defined({ media: ticket.media, usualMedia: facts.mediaInside }),
    });
    try {
      return await deliver(
        { ...order, ticket: printerTicket, bytes: converted.bytes, document: () => converted.read() },
        ...rest,
      );
    } finally {
      await converted.close();
    }
  };
  return (order, ...rest) => {
    const [, reservation, { signal }] = rest;
    const { ticket, facts, printer } = reservation;
    const capabilities = capabilitiesWith(accounting.query({ name: "printer", printer }), order.habits);
    const plan = planPrint(ticket, facts, order.format, capabilities, accounting.query({ name: "engines" }));
    if (!("lacks" in plan) && passThroughFormats.includes(order.format))
      return rewriteAndDeliver(plan, order, ...rest);
    // Deliver without conversion if none is needed, or if the printer seems to lack something that the job
    // needs. The printer driver then checks the printer's current capabilities once more
    // (`daemon/printing/printers/drivers/ipp/ipp.ts`).
    if ("lacks" in plan) return deliver(order, ...rest);
    const { making: conversionOrder, printerTicket, format } = plan;
    if (!conversionOrder) {
      const papers = defined({ media: printerTicket.media, pagePapers: printerTicket.pagePapers });
      return deliver({ ...order, ticket: { ...papers, ...order.ticket } }, ...rest);
    }
    if (isRasterRewrite(conversionOrder, order.format))
      return convertAndDeliver(conversionOrder, order, { ...order, ticket: printerTicket, format }, ...rest);
    const engines = listRequiredEngines(conversionOrder, order.format);
    const deliverPdf = (pdf: PrintOrder): Promise<Evidence> => {
      const printerOrder = { ...pdf, ticket: printerTicket, format };
      return engines.includes("ghostscript")
        ? convertAndDeliver(conversionOrder, pdf, printerOrder, ...rest)
        : deliver(printerOrder, ...rest);
    };
    const needsPdf =
      engines.includes("rasters") || (facts.needsCorrection && order.format === "application/pdf");
    return needsPdf ? withPdf(order, reservation, toPdf, signal, deliverPdf) : deliverPdf(order);
  };
}
