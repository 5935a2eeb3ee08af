// Remembers that this tab left for a payment provider's page. Whatever brings it back, the provider's link or the
// browser's Back, the page then knows which payment to speak of.
const storageKey = "quoin-paying";

interface Departure {
  readonly payment: string;
  readonly isVisit?: boolean;
  /** The page for which the person needed credit. */
  readonly from?: string | undefined;
}

export interface PaymentReturn extends Partial<Departure> {
  /** Set if the provider has a second address for those who cancel, and led there. */
  readonly hasCanceled: boolean;
}

const stored = sessionStorage.getItem(storageKey);
let departure: Departure | undefined = stored === null ? undefined : JSON.parse(stored);
// A person may have to sign in first, perhaps on another site. A visitor's page is told once.
if (departure?.isVisit) sessionStorage.removeItem(storageKey);

export function leaveForProvider(page: string, leaving: Departure): void {
  sessionStorage.setItem(storageKey, JSON.stringify(leaving));
  location.assign(page);
}

/** Has no `payment` if it began in another tab or on another device. */
export function findPaymentReturn(): PaymentReturn | undefined {
  const paid = new URLSearchParams(location.search).get("paid");
  return departure || paid !== null ? { ...departure, hasCanceled: paid === "not" } : undefined;
}

/** Keeps a reload, or the next opening of the account page, from being taken for another return. */
export function forgetPaymentReturn(): void {
  const from = departure?.from;
  departure = undefined;
  sessionStorage.removeItem(storageKey);
  history.replaceState({ ...history.state, from }, "", location.pathname);
}

/** Providers return to the account page, which would ask a visitor whose session is idle to sign in. */
export function routePaymentReturn(): void {
  const { search } = location;
  if (departure?.isVisit && search.startsWith("?paid=")) history.replaceState(null, "", `/guest${search}`);
}
