// Puts a conversion before a delivery where the printer needs one. Nothing is sent, and no delivery recorded, before the document is
// converted whole: one that cannot be converted leaves its job held, free of charge. The result waits in a file without a name, sealed with
// a key that only this process has.
import type { Accounting } from "../../../accounting.ts";
import {
  enginesFor,
  type ConversionOrder,
  isRasterRewrite,
  type PrintPlan,
  wayToPrint,
} from "../../../domain/conversion.ts";
import { defined } from "../../../domain/defined.ts";
import { copiesOf, drawnByPrinters } from "../../../domain/document.ts";
import type { Evidence } from "../../../domain/evidence.ts";
import { trustedCapabilities } from "../../../domain/format-support.ts";
import type { Log } from "../../../runtime/log.ts";
import type { Delivery } from "../../jobs/delivery.ts";
import type { Inspection } from "../inspect/inspection.ts";
import type { PrintOrder } from "../../printers/drivers/contract.ts";
import type { Deliver } from "../../jobs/release.ts";
import type { Conversion } from "./conversion.ts";
import { withPdf } from "./printable.ts";

export interface MakingFirst {
  readonly accounting: Pick<Accounting, "query">;
  readonly conversion: Pick<Conversion, "make" | "order">;
  readonly toPdf: Inspection["toPdf"];
  readonly log: Pick<Log, "info">;
}

type Rest = [Parameters<Deliver>[1], Parameters<Deliver>[2], Parameters<Deliver>[3]];

/** Wraps `deliver`, so that a document is converted first where its printer needs that. */
export function makeFirst(
  { accounting, conversion, toPdf, log }: MakingFirst,
  deliver: Delivery["deliver"],
): Deliver {
  /** `source` is a PDF or a raster; `order` is what the printer is told. */
  const deliverMade = async (
    making: ConversionOrder,
    source: PrintOrder,
    order: PrintOrder,
    ...rest: Rest
  ): Promise<Evidence> => {
    const [job, { printer }, { signal }] = rest;
    const made = await conversion.make(making, source, signal);
    log.info("made for the printer", { job: job.id, printer, target: making.target, bytes: made.bytes });
    try {
      const repeated = making.copies > 1 ? { repeated: true as const } : {};
      return await deliver(
        { ...order, ...repeated, bytes: made.bytes, document: () => made.read() },
        ...rest,
      );
    } finally {
      await made.close();
    }
  };
  /** Formats that only printers draw are sent as they came, except for the sides, copies and paper that they ask for. */
  const deliverOrdered = async (
    { ticket, told }: PrintPlan,
    order: Parameters<Deliver>[0],
    ...rest: Rest
  ): Promise<Evidence> => {
    const [, { facts }] = rest;
    const copies = copiesOf(facts, ticket);
    const own = facts.ownSides ?? "one-sided";
    const made = await conversion.order(order.format, order, {
      ...(told.copies === copies ? {} : { copies }),
      ...(ticket.sides === own ? {} : { sides: ticket.sides }),
      ...defined({ media: ticket.media, usualMedia: facts.mediaInside }),
    });
    try {
      return await deliver(
        { ...order, ticket: told, bytes: made.bytes, document: () => made.read() },
        ...rest,
      );
    } finally {
      await made.close();
    }
  };
  return (order, ...rest) => {
    const [, reservation, { signal }] = rest;
    const { ticket, facts, printer } = reservation;
    const able = trustedCapabilities(accounting.query({ name: "printer", printer }));
    const way = wayToPrint(ticket, facts, order.format, able, accounting.query({ name: "engines" }));
    if (!("lacks" in way) && drawnByPrinters.includes(order.format))
      return deliverOrdered(way, order, ...rest);
    // The driver checks the printer's current capabilities once more (`daemon/printing/printers/drivers/ipp.ts`).
    if ("lacks" in way || !way.making) return deliver(order, ...rest);
    const { making, told, format } = way;
    if (isRasterRewrite(making, order.format))
      return deliverMade(making, order, { ...order, ticket: told, format }, ...rest);
    const engines = enginesFor(making, order.format);
    const next = (pdf: PrintOrder): Promise<Evidence> => {
      const asked = { ...pdf, ticket: told, format };
      return engines.includes("ghostscript")
        ? deliverMade(making, pdf, asked, ...rest)
        : deliver(asked, ...rest);
    };
    const needsPdf =
      engines.includes("rasters") || (facts.needsCorrection && order.format === "application/pdf");
    return needsPdf ? withPdf(order, reservation, toPdf, signal, next) : next(order);
  };
}
