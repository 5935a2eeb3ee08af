// The rules around a release through the API: who may release which job, from where, and what it reserves.
import type { ReservationAnswer } from "../../domain/reservation.ts";

/** The sum that a release set aside, over all accounts that pay. */
export const reservedAmount = ({ holds }: ReservationAnswer): number =>
  holds.reduce((sum, hold) => sum + hold.amount, 0);
