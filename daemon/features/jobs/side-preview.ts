// Plans the preview of a waiting job: its sides as one printer would print them.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { PrinterName } from "#domain/ids.ts";
import { impressionsOfCopy, listColorPages } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import { planStampedPrint } from "#domain/jobs/watermark-plan.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { PreviewOrder } from "#printing/documents/convert/sides/write-sides.ts";
import { buildStampOrder, pointsPerHundredthMm } from "#printing/documents/convert/watermarks/stamp-order.ts";

export interface SidePreview {
  readonly order: PreviewOrder;
  /** For each side of one copy, whether it is charged as colour. */
  readonly colors: readonly boolean[];
}

/** Returns undefined if the job cannot print there. */
export function planSidePreview(
  { accounting, config, zone, clock }: Core,
  job: Job,
  printer: PrinterName,
): SidePreview | undefined {
  const planned = accounting.query({ name: "planned-print", job: job.id, printer });
  if (isRefusal(planned)) return undefined;
  const { ticket, facts, quote } = planned;
  const capabilities = accounting.query({ name: "printer", printer })?.capabilities;
  // In the plan for a watermark the box lays out every side itself, also those that it would leave to the printer.
  const plan = planStampedPrint(ticket, facts, "application/pdf", capabilities, [
    "rasters",
    "ghostscript",
    "watermarks",
  ]);
  if (!plan) return undefined;
  const release = { ...planned, printer, at: clock.now(), by: { kind: "user" } } as const;
  const stamp = quote.ruled?.watermark && buildStampOrder({ accounting, site: config, zone }, job, release);
  const edge = capabilities?.margin && capabilities.margin * pointsPerHundredthMm;
  return {
    order: { spec: plan.making, colorPages: listColorPages(facts), ...defined({ stamp, edge }) },
    colors: impressionsOfCopy(facts, ticket).map(({ color }) => color),
  };
}
