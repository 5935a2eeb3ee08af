// Remembers, for one page load, that a visitor left this tab for a payment provider's page.
const storageKey = "quoin-visit-paying";

export const isBackFromProvider =
  sessionStorage.getItem(storageKey) !== null && location.search.startsWith("?paid=");
sessionStorage.removeItem(storageKey);

export function leaveForProvider(page: string): void {
  sessionStorage.setItem(storageKey, "true");
  location.assign(page);
}
