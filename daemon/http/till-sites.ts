// Finds the sites whose takings a till's money belongs to, whoever paid it.
import type { Accounting } from "#accounting.ts";
import { type Till, tillAccount, tillOf } from "#domain/money/till.ts";
import type { TillsBySite } from "#domain/reports/report.ts";

/** A till is at the sites that it is limited to, else at those of its terminal's printers, else at its box's. */
export function sortTillsBySite(
  accounting: Pick<Accounting, "query">,
  sites: readonly string[],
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
    if (found.length > 0)
      sorted[found.some((site) => sites.includes(site)) ? "own" : "others"].push(tillAccount(till.name));
  }
  return sorted;
}
