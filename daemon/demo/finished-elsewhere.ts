// Finishing elsewhere in the demo: a document to jam, and a print of the past that ended in the library.
import type { JobId, PrinterName } from "#domain/ids.ts";
import { restIdOf } from "#domain/jobs/job-parts.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import type { PastBox } from "./past-box.ts";

/** Waits for a teacher. The other waiting documents come out too fast for a viewer to jam their printer. */
export const longDocument = { title: "Annales de français", pages: 120 } as const;

/** Returns what the rest was charged. */
export function finishElsewhere(past: PastBox, at: number, job: JobId, by: Actor): Money {
  const printer = "cdi" as PrinterName;
  const { id, quote } = past.must(at, {
    name: "reserve",
    by,
    job: restIdOf(job),
    printer,
    settler: past.box,
  });
  const evidence = {
    source: "paper-log",
    final: "completed",
    impressions: quote.impressions,
    sent: true,
  } as const;
  return past.must(at, { name: "settle", by, reservation: id, evidence }).charged;
}
