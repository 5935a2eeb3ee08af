// Collects what the watermark of a job says.
import type { Accounting } from "#accounting.ts";
import { defined } from "#domain/defined.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { hasStrength, type Job } from "#domain/jobs/job.ts";
import { hasBlankBacks } from "#domain/jobs/options/blank-backs.ts";
import { listWatermarkTexts, maxWatermarkMessageLength, watermarkNumberOf } from "#domain/jobs/watermark.ts";
import { usualMargin } from "#domain/printers/printer-capabilities.ts";
import { displayName } from "#domain/printers/printing.ts";
import { formatWhen } from "#words/format.ts";
import type { Language } from "#words/index.ts";
import type { StampOrder } from "./watermarks.ts";

export interface WatermarkDeps {
  readonly accounting: Pick<Accounting, "query">;
  readonly site: { readonly language: Language };
  readonly zone: string;
}

type Release = Pick<Reservation, "quote" | "facts" | "ticket" | "at" | "printer"> & {
  readonly by: Pick<Reservation["by"], "kind">;
};

export const pointsPerHundredthMm = 72 / 2540;

export function buildStampOrder(
  { accounting, site, zone }: WatermarkDeps,
  job: Job,
  reservation: Release,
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
function nameOwner(accounting: WatermarkDeps["accounting"], { sender }: Job, { by }: Release): string {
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
