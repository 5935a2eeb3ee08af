// Delivers the jobs that a print rule stamps. Every format becomes a PDF, is laid out and stamped, and is then
// converted for its printer. If any step fails, nothing is sent.
import type { Accounting } from "#accounting.ts";
import { defined } from "#domain/defined.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { hasStrength, type Job } from "#domain/jobs/job.ts";
import { hasBlankBacks } from "#domain/jobs/options/blank-backs.ts";
import { listWatermarkTexts, maxWatermarkMessageLength, watermarkNumberOf } from "#domain/jobs/watermark.ts";
import { planStampedPrint } from "#domain/jobs/watermark-plan.ts";
import { usualMargin } from "#domain/printers/printer-capabilities.ts";
import { capabilitiesWith } from "#domain/printers/printer-habits.ts";
import { displayName } from "#domain/printers/printing.ts";
import { isRefusal } from "#domain/refusal.ts";
import { type HeldDocument, streamHeldDocument } from "#printing/documents/inspect/held-document.ts";
import type { Inspection } from "#printing/documents/inspect/inspector-pool.ts";
import type { Delivery } from "#printing/jobs/delivery.ts";
import type { Deliver } from "#printing/jobs/release.ts";
import { Fault } from "#runtime/faults.ts";
import { formatWhen } from "#words/format.ts";
import type { Language } from "#words/index.ts";
import type { Conversion } from "../conversion.ts";
import { type ToPdf, withPdf } from "../convert-at-release.ts";
import type { StampOrder } from "./watermark-pdf.ts";

export interface WatermarkDeps {
  readonly accounting: Pick<Accounting, "query">;
  readonly conversion: Pick<Conversion, "make">;
  readonly inspection: Pick<Inspection, "stamp"> & { readonly toPdf: ToPdf };
  readonly site: { readonly language: Language };
  readonly zone: string;
  /** Sends a document unchanged. */
  readonly send: Delivery["deliver"];
}

const pointsPerHundredthMm = 72 / 2540;

const watermarkFault = (why: string): Fault =>
  new Fault("watermark-failed", `the document was not stamped: ${why}`, { retry: "never" });

/** Stamps and sends the jobs whose reservation has a watermark, and hands all others to `deliverUnstamped`. */
export function withWatermarks(deps: WatermarkDeps, deliverUnstamped: Deliver): Deliver {
  const { accounting, conversion, inspection, send } = deps;
  return async (order, job, reservation, controls) => {
    if (!reservation.quote.ruled?.watermark) return deliverUnstamped(order, job, reservation, controls);
    const { ticket, facts, printer } = reservation;
    const { signal } = controls;
    const capabilities = capabilitiesWith(accounting.query({ name: "printer", printer }), order.habits);
    const plan = planStampedPrint(
      ticket,
      facts,
      order.format,
      capabilities,
      accounting.query({ name: "engines" }),
    );
    if (!plan) throw watermarkFault("the printer has changed since the release");
    const stampOrder = {
      ...buildStampOrder(deps, job, reservation),
      ...defined({ sheet: plan.making.sheet }),
    };
    const stamp = async (sides: HeldDocument, turn: AbortSignal): Promise<HeldDocument> => {
      const stamped = await inspection.stamp(() => streamHeldDocument(sides), sides.length, stampOrder, turn);
      if (isRefusal(stamped)) throw watermarkFault(stamped.refused);
      return stamped.pdf;
    };
    const convert = ({ document, bytes }: typeof order) =>
      conversion.make(plan.making, { document, bytes, stamp }, signal);
    const converted = await (order.format === "application/pdf" && !facts.needsCorrection
      ? convert(order)
      : withPdf(order, reservation, inspection.toPdf, signal, convert));
    try {
      const stampedOrder = {
        ...order,
        ...(plan.making.copies > 1 ? { repeated: true as const } : {}),
        ticket: plan.printerTicket,
        format: plan.format,
        bytes: converted.bytes,
        document: () => converted.read(),
      };
      return await send(stampedOrder, job, reservation, controls);
    } finally {
      await converted.close();
    }
  };
}

function buildStampOrder(
  { accounting, site, zone }: WatermarkDeps,
  job: Job,
  reservation: Reservation,
): StampOrder {
  const { quote, facts, ticket, at } = reservation;
  const watermark = quote.ruled?.watermark;
  const texts = listWatermarkTexts(watermark);
  const printer = accounting.query({ name: "printer", printer: reservation.printer });
  const name = nameOwner(accounting, job, reservation);
  const number = watermarkNumberOf(job.id);
  const date = formatWhen(site.language, at, zone);
  return {
    footer: toLines(...texts, name, date, printer ? displayName(printer) : reservation.printer, number),
    diagonal: watermark?.diagonal ? toLines(...texts, name, number) : [],
    margin: (printer?.capabilities?.margin ?? usualMargin) * pointsPerHundredthMm,
    ...defined({ blankEvery: hasBlankBacks(facts, ticket) ? facts.driver?.blankBackEvery : undefined }),
  };
}

/** The name stands in brackets if a client only stated it and no person released the job. */
function nameOwner(accounting: WatermarkDeps["accounting"], { sender }: Job, { by }: Reservation): string {
  const owner = sender.user && accounting.query({ name: "user", id: sender.user });
  const name = owner?.name || owner?.login || sender.named || "?";
  return owner && (by.kind !== "box" || hasStrength(sender.strength, "bound")) ? name : `(${name})`;
}

/** Makes one line of each text, shortened to fit the paper, and leaves out empty ones. */
const toLines = (...texts: readonly string[]): string[] =>
  texts
    .map((text) => Array.from(text.replaceAll(/[\p{Cc}\p{Bidi_Control}\s]+/gu, " ").trim()))
    .filter(({ length }) => length > 0)
    .map((letters) => letters.slice(0, maxWatermarkMessageLength).join(""));
