// Finds the sites whose takings a till's money belongs to, whoever paid it.
import type { Accounting } from "#accounting.ts";
import { type Till, tillAccount, tillOf } from "#domain/money/till.ts";
import type { TillsBySite } from "#domain/reports/report.ts";

/**
 * A till is at the sites that it is limited to, else at those of its terminal's printers, else at its box's.
 * `narrower` is a sorting that the query already has: a till is then a reader's own only if it is in both.
 */
export function sortTillsBySite(
  accounting: Pick<Accounting, "query">,
  sites: readonly string[],
  narrower?: TillsBySite,
): TillsBySite {
  const units = accounting.query({ name: "units", kind: "site" });
  const printersAt = new Map(
    accounting.query({ name: "terminals" }).map(({ name, printers }) => [tillOf(name), printers]),
  );
  const listSites = ({ name, box, within }: Till): readonly string[] =>
    [
      within?.sites,
      printersAt.get(name)?.flatMap((printer) => accounting.query({ name: "printer", printer })?.site ?? []),
      units.flatMap(({ unit }) => (unit.boxes?.includes(box) ? [unit.name] : [])),
    ].find((found) => found?.length) ?? [];
  const sorted: Record<keyof TillsBySite, string[]> = { own: [], others: [] };
  for (const { till } of accounting.query({ name: "tills" })) {
    const found = listSites(till);
    const account = tillAccount(till.name);
    const isOwn = found.some((site) => sites.includes(site)) && (narrower?.own.includes(account) ?? true);
    if (found.length > 0) sorted[isOwn ? "own" : "others"].push(account);
  }
  return sorted;
}
