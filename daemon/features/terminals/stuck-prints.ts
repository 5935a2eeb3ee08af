// Somebody who signs in at another printer has left the one that stopped. Their print there is canceled, as it is
// when they sign out, so that its rest is on the list.
import type { Accounting } from "#accounting.ts";
import type { UserId } from "#domain/ids.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import type { Terminal } from "#domain/printers/printing.ts";
import type { Printing } from "#printing/start.ts";

interface StuckPrintParts extends Pick<Printing, "stops" | "unreachableBox"> {
  readonly accounting: Pick<Accounting, "query">;
}

/** Only the box that prints a job knows at once that it is stuck, so that box is asked about each print. */
export function collectRests(
  { accounting, stops, unreachableBox }: StuckPrintParts,
  user: UserId,
  { printers }: Terminal,
): Promise<unknown> | undefined {
  const mayFinishHere = ({ resumable, printer, settler }: Reservation): boolean =>
    resumable !== undefined &&
    !printers.includes(printer) &&
    unreachableBox({ spoolBox: settler }) === undefined &&
    accounting
      .query({ name: "queue", queue: resumable.queue })
      ?.printers.some((each) => printers.includes(each)) === true;
  const prints = accounting
    .query({ name: "jobs", user })
    .flatMap(({ reservation: id }) => (id && accounting.query({ name: "reservation", id })) ?? [])
    .filter(mayFinishHere);
  if (prints.length === 0) return undefined;
  const by = accounting.query({ name: "present-actor", by: { kind: "user", name: "", user } });
  // The last one first, or it would start at the stopped printer.
  return Promise.allSettled(
    prints.toReversed().map(({ job }) => stops.stop({ job, by, elsewhere: "if-stalled" })),
  );
}
