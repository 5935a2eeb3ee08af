// Converts formats that printers cannot read to PDF, between release and delivery. The spool keeps only the
// original; the PDF stays in memory until the printer has it. PostScript can draw something different on a
// second run, so the pages are compared with those that were priced.
import { type DocumentFormat, packFacts, toPrintFormat } from "../../../domain/jobs/document.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { Reservation } from "../../../domain/jobs/reservation.ts";
import { Fault } from "../../../runtime/faults.ts";
import type { Deliver } from "../../jobs/release.ts";
import type { HeldDocument } from "../inspect/held-document.ts";
import type { Inspection } from "../inspect/inspector-pool.ts";

type Order = Parameters<Deliver>[0];
type ReservedFacts = Pick<Reservation, "facts">;

/**
 * Converts the document to be printed to PDF, and calls `action` with the result. If the PDF's pages differ
 * from those that were priced, throws Fault data-damaged instead of calling `action`.
 */
export async function withPdf<T>(
  order: Order,
  { facts: paid }: ReservedFacts,
  toPdf: Inspection["toPdf"],
  signal: AbortSignal,
  action: (order: Order) => Promise<T>,
): Promise<T> {
  const converted = await toPdf(order.format, order.document, order.bytes, signal);
  if (isRefusal(converted))
    throw new Fault("engine-failed", `no PDF was made of the document: ${converted.refused}`, {
      retry: "later",
    });
  const { facts, pdf } = converted;
  try {
    // Check that the PDF matches what was priced. For an image compare only the page count: its content is
    // fixed, but its shades can vary between conversions. A program (such as PostScript) can print something
    // different each time, so compare every page.
    const isSame =
      toPrintFormat(order.format) === order.format
        ? facts.pages.length === paid.pages.length
        : packFacts(facts).pages === paid.pages;
    if (!isSame)
      throw new Fault("data-damaged", "the document prints otherwise than when it was priced", {
        retry: "never",
      });
    const format: DocumentFormat = "application/pdf";
    return await action({ ...order, format, bytes: pdf.length, document: () => streamHeldDocument(pdf) });
  } finally {
    pdf.close();
  }
}

export const deliverAsPdf =
  (deliver: Deliver, toPdf: Inspection["toPdf"]): Deliver =>
  (order, job, reservation, following) =>
    toPrintFormat(order.format) === order.format
      ? deliver(order, job, reservation, following)
      : withPdf(order, reservation, toPdf, following.signal, (converted) =>
          deliver(converted, job, reservation, following),
        );

const pieceBytes = 256 * 1024;

/**
 * Streams a document that is held in memory, in pieces. Each piece is a copy of the bytes rather than a view
 * of them.
 */
export async function* streamHeldDocument(pdf: HeldDocument): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < pdf.length; at += pieceBytes) yield pdf.slice(at, at + pieceBytes).slice();
}
