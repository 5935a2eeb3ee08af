// Turns what an operator says of a list's balances into the terms under which they are booked.
import { type CreditOrigin, creditOrigins, defaultLastDay } from "#domain/money/credit-origin.ts";
import type { Source } from "#domain/people/user-source.ts";
import { badInput, type Refusal } from "#domain/refusal.ts";
import { type CreditTerms, chooseGiftTerms, type SiteTime } from "#features/credit/index.ts";

export interface CreditChoice {
  /** Absent if the request does not say. The balances are then booked as corrections. */
  readonly creditAs?: CreditOrigin | undefined;
  /** The last day of offered credit. */
  readonly creditUntil?: string | undefined;
  /** The name by which a list of payments or gifts is known when it is corrected. */
  readonly name?: string | undefined;
  /** Names an occasion, for which the list is booked even if an equal one was booked before. */
  readonly again?: string | undefined;
}

/** Whether a list holds new money. Otherwise it holds opening balances, as another product's export always does. */
export const isBookedPerList = ({
  creditAs,
  again,
  name,
  from,
}: CreditChoice & { readonly from: string }): boolean =>
  (name ?? again) !== undefined || (from === "list" && (creditAs === "taken" || creditAs === "offered"));

export function chooseCreditTerms(
  deps: SiteTime,
  { creditAs, creditUntil, name }: CreditChoice,
): CreditTerms | Refusal {
  if (name && creditAs !== "taken" && creditAs !== "offered") return badInput("name", "list-name");
  if (creditAs === "offered") return chooseGiftTerms(deps, creditUntil);
  if (creditUntil !== undefined) return badInput("until", "only-offered");
  return creditAs === undefined ? {} : { origin: creditAs };
}

/** Returns the terms for the credit in a synchronised list. Offered credit is valid until the school year ends. */
export function creditTermsOf({ accounting, clock, zone }: SiteTime, { options }: Source): CreditTerms {
  const origin = creditOrigins.find((each) => each === options["creditAs"]);
  if (origin === "offered")
    return { origin, until: defaultLastDay(clock.now(), zone, accounting.query({ name: "calendar" })), zone };
  return origin === undefined ? {} : { origin };
}

/** Whether a listed amount fits these terms. A debt can be neither taken nor offered. */
export const canBook = (
  { origin }: { readonly origin?: CreditOrigin | undefined },
  amount: number,
): boolean => amount >= 0 || origin === undefined || origin === "carried-over";
