// A print that was settled although its printer did not confirm the cancellation.
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { keys } from "#state/storage/keys.ts";
import { asAmelie, buildDocumentFacts, byBox, hall, jobOf, printedEvidence } from "../school.ts";
import { box, type World } from "../world.ts";

/** Prints one of three sides, and returns the reservation, or undefined if the state refuses the print. */
export function settleUnconfirmed(world: World, id: string): Reservation | undefined {
  const job = jobOf(id, buildDocumentFacts(3));
  world.execute({ name: "accept-job", by: byBox, job });
  const reserved = world.execute({ name: "reserve", by: asAmelie, job: job.id, printer: hall, settler: box });
  if ("refused" in reserved) return undefined;
  const reservation = world.get(keys.reservation(reserved.id)) as Reservation;
  const evidence = { ...printedEvidence(1, "unknown"), keeps: true } as const;
  world.must({ name: "settle", by: byBox, reservation: reserved.id, evidence });
  return reservation;
}

/** A reservation that no ledger knows. */
export const unknownReservation = { id: "j0.box-1.1.1", job: "j0" } as Reservation;
