// Converts a document to PDF between release and delivery, if the spool keeps no PDF of it. A second conversion
// can draw something different, so the pages are compared with those that were priced.

import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { type DocumentFacts, type DocumentFormat, packFacts, toPrintFormat } from "#domain/jobs/document.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { Deliver } from "#printing/jobs/release.ts";
import { Fault, isFault } from "#runtime/faults.ts";
import { type HeldDocument, streamHeldDocument } from "../inspect/held-document.ts";
import type { Inspection } from "../inspect/inspector-pool.ts";
import type { Conversion, StoredDocument } from "./conversion.ts";

type Order = Parameters<Deliver>[0];
type ReservedFacts = Pick<Reservation, "facts">;

export type ToPdf = (
  ...request: Parameters<Inspection["toPdf"]>
) => Promise<{ readonly facts: DocumentFacts; readonly pdf: HeldDocument | StoredDocument } | Refusal>;

const maxWaitingBytes = 1024 * 1024;

/** Moves a large PDF to an encrypted file, because any number of them may wait for a busy printer. */
export const keepLargePdfsOnDisk =
  (toPdf: Inspection["toPdf"], keep: Conversion["keep"]): ToPdf =>
  async (...request) => {
    const converted = await toPdf(...request);
    if (isRefusal(converted) || converted.pdf.length <= maxWaitingBytes) return converted;
    const { facts, pdf } = converted;
    try {
      return { facts, pdf: await keep(streamHeldDocument(pdf)) };
    } catch (error) {
      // Printing is what empties a full disk.
      if (isFault(error, "disk-full")) return toPdf(...request);
      throw error;
    } finally {
      pdf.close();
    }
  };

/**
 * Converts the document to be printed to PDF, and calls `action` with the result. If the PDF's pages differ
 * from those that were priced, throws Fault data-damaged instead of calling `action`.
 */
export async function withPdf<T>(
  { title, ...order }: Order & { readonly title?: string },
  { facts: paid }: ReservedFacts,
  toPdf: ToPdf,
  signal: AbortSignal,
  action: (order: Order) => Promise<T>,
): Promise<T> {
  const converted = await toPdf(order.format, order.document, order.bytes, signal, title);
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
    const content =
      "read" in pdf
        ? { bytes: pdf.bytes, document: () => pdf.read() }
        : { bytes: pdf.length, document: () => streamHeldDocument(pdf) };
    return await action({ ...order, format, ...content });
  } finally {
    await pdf.close();
  }
}

export const deliverAsPdf =
  (deliver: Deliver, toPdf: ToPdf): Deliver =>
  (order, job, reservation, following) =>
    toPrintFormat(order.format) === order.format
      ? deliver(order, job, reservation, following)
      : withPdf({ ...order, title: job.title }, reservation, toPdf, following.signal, (converted) =>
          deliver(converted, job, reservation, following),
        );
