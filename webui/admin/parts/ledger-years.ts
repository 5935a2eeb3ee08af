// The years that the pages of the ledger offer.
import { useZone } from "#shared/languages/words.tsx";
import { formatLocalTime } from "#shared/time-zone.ts";

/** How long ledgers are kept. */
const yearCount = 10;

/** Lists the years from the establishment's current one backwards. */
export function useLedgerYears(): string[] {
  const current = Number(formatLocalTime(useZone(), Date.now()).slice(0, 4));
  return Array.from({ length: yearCount }, (_, i) => String(current - i));
}
