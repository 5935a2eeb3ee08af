// Converts documents that printers do not read to PDF between release and delivery. The spool keeps the original only; the PDF is in memory
// until the printer has it. PostScript may draw something else the second time, so its pages are compared with those that were priced.
import { type DocumentFormat, pack, printedAs } from "../../../domain/document.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { Reservation } from "../../../domain/reservation.ts";
import { Fault } from "../../../runtime/faults.ts";
import type { HeldDocument } from "../inspect/held-document.ts";
import type { Inspection } from "../inspect/inspection.ts";
import type { Deliver } from "../../jobs/release.ts";

type Order = Parameters<Deliver>[0];
type ReservedFacts = Pick<Reservation, "facts">;

/** Has `act` done with a PDF of the order's document. Throws, before that, Fault data-damaged where another comes of it than the one that was priced. */
export async function withPdf<T>(
  order: Order,
  { facts: paid }: ReservedFacts,
  toPdf: Inspection["toPdf"],
  signal: AbortSignal,
  act: (order: Order) => Promise<T>,
): Promise<T> {
  const made = await toPdf(order.format, order.document, order.bytes, signal);
  if (isRefusal(made))
    throw new Fault("engine-failed", `no PDF was made of the document: ${made.refused}`, { retry: "later" });
  const { facts, pdf } = made;
  try {
    // A picture stays what it is, and is not drawn to the same shade everywhere; a program may print something else each time.
    const isSame =
      printedAs(order.format) === order.format
        ? facts.pages.length === paid.pages.length
        : pack(facts).pages === paid.pages;
    if (!isSame)
      throw new Fault("data-damaged", "the document prints otherwise than when it was priced", {
        retry: "never",
      });
    const format: DocumentFormat = "application/pdf";
    return await act({ ...order, format, bytes: pdf.length, document: () => piecesOf(pdf) });
  } finally {
    pdf.close();
  }
}

export const deliverAsPdf =
  (deliver: Deliver, toPdf: Inspection["toPdf"]): Deliver =>
  (order, job, reservation, following) =>
    printedAs(order.format) === order.format
      ? deliver(order, job, reservation, following)
      : withPdf(order, reservation, toPdf, following.signal, (made) =>
          deliver(made, job, reservation, following),
        );

const pieceBytes = 256 * 1024;

/** Streams a held document in pieces, each a copy. */
export async function* piecesOf(pdf: HeldDocument): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < pdf.length; at += pieceBytes) yield pdf.slice(at, at + pieceBytes).slice();
}
