// Turns what an operator says of a list's balances into the terms under which they are booked.
import type { Accounting } from "#accounting.ts";
import { type CreditOrigin, creditOrigins, defaultLastDay } from "#domain/money/credit-origin.ts";
import type { Source } from "#domain/people/user-source.ts";
import { badInput, type Refusal, refuse } from "#domain/refusal.ts";
import { type CreditTerms, chooseGiftTerms, type SiteTime } from "#features/credit/index.ts";
import { creditOriginsFrom } from "#state/feature-levels.ts";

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

export interface CreditChoiceDeps extends SiteTime {
  readonly accounting: Pick<Accounting, "query">;
}

/**
 * Until every box knows the origins of credit, a balance is carried over as a correction, which is also own
 * money outside the takings. Payments are refused until then, because they could not be undone.
 */
export function chooseCreditTerms(
  deps: CreditChoiceDeps,
  { creditAs, creditUntil, name, again }: CreditChoice,
): CreditTerms | Refusal {
  if (name && (again || (creditAs !== "taken" && creditAs !== "offered")))
    return badInput("name", "list-name");
  if (creditAs === "offered") return chooseGiftTerms(deps, creditUntil);
  if (creditUntil !== undefined) return badInput("until", "only-offered");
  if (creditAs === undefined) return {};
  if (deps.accounting.query({ name: "level" }) >= creditOriginsFrom) return { origin: creditAs };
  return creditAs === "carried-over" ? {} : refuse("upgrade-under-way");
}

/**
 * Returns the choice to store with a synchronised list. A box that does not know the origins of credit could
 * not read those settings.
 */
export function choiceToStore(
  deps: CreditChoiceDeps,
  creditAs: CreditOrigin | undefined,
): { readonly creditAs?: CreditOrigin } | Refusal {
  if (creditAs === undefined) return {};
  if (deps.accounting.query({ name: "level" }) >= creditOriginsFrom) return { creditAs };
  return creditAs === "carried-over" ? {} : refuse("upgrade-under-way");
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
