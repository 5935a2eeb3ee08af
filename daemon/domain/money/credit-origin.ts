// Where credit comes from when an operator gives it. The origin decides how it is booked.
import type { PlaceCalendar } from "../boxes/place-calendar.ts";
import { addDays, dateAt, daysBetween, periodOn } from "../calendar.ts";
import { stretchOverClosures, withAssumedSummer } from "../closures.ts";
import { type MoneyRow, movementOfRow } from "./ledger.ts";

/**
 * - `taken`: the person paid. It is their own money, and counts in the takings.
 * - `offered`: the site gives it. It is a grant, which ends and is never paid out.
 * - `carried-over`: a balance from another product. It is their own money, and not in the takings.
 */
export const creditOrigins = ["taken", "offered", "carried-over"] as const;
export type CreditOrigin = (typeof creditOrigins)[number];

/** The origins of new credit. Only a list can carry a balance over. */
export const newCreditOrigins = ["taken", "offered"] as const satisfies readonly CreditOrigin[];

/** The origins whose ledger rows have the kind `adjustment`, although they correct nothing. */
export const unpaidOrigins = ["offered", "carried-over"] as const satisfies readonly CreditOrigin[];
export type UnpaidOrigin = (typeof unpaidOrigins)[number];

/** Says whether a row moves offered credit or a balance that was carried over, in either direction. */
export function unpaidOriginOf(row: Pick<MoneyRow, "kind" | "legs">): UnpaidOrigin | undefined {
  const movement = movementOfRow(row);
  return movement === "grant" ? "offered" : movement === "carry-over" ? "carried-over" : undefined;
}

/**
 * Returns the last day of offered credit for which nobody chose one: the end of the place's year. Credit that
 * is offered in the closure which ends a year is meant for the coming one.
 */
export function defaultLastDay(now: number, zone: string, calendar: PlaceCalendar): string {
  const today = dateAt(now, zone);
  const { to } = periodOn("year", today, calendar);
  const reopensIn = stretchOverClosures(withAssumedSummer(calendar), addDays(today, -1), 1) - 1;
  return reopensIn > daysBetween(today, to) ? periodOn("year", addDays(to, 1), calendar).to : to;
}

export const adjustmentPurposes = [
  "card-sale",
  "pay-out",
  "write-off",
  "held-payment",
  "allocation",
] as const;
export type AdjustmentPurpose = (typeof adjustmentPurposes)[number];

/** Says what a row is for if it is booked as an adjustment, but corrects nothing. */
export function purposeOf(row: MoneyRow): AdjustmentPurpose | undefined {
  // A dispenser books a card's price under a command id of its own.
  if (row.kind === "adjustment" && row.by.kind === "box" && row.id.startsWith("card.")) return "card-sale";
  const movement = movementOfRow(row);
  return adjustmentPurposes.find((purpose) => movement?.endsWith(purpose));
}
