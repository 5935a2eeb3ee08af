// Keeps the ticket from a terminal's QR code in this tab, because a payment provider leads back without it.
const storageKey = "quoin-copier-ticket";

/** Returns the ticket if the page was opened from the QR code, or is the return from that page's payment. */
export function findCopierTicket(): string | undefined {
  const query = new URLSearchParams(location.search);
  const scanned = query.get("copy") ?? undefined;
  try {
    if (query.has("paid")) return sessionStorage.getItem(storageKey) ?? undefined;
    if (scanned === undefined) sessionStorage.removeItem(storageKey);
    else sessionStorage.setItem(storageKey, scanned);
  } catch {
    // A browser without storage scans the code again after paying.
  }
  return scanned;
}
