// Computes the name in the heading of reports. Every box computes the same name, so a report is identical
// wherever it is generated.
import type { Core } from "#core.ts";

/** The most site names to list in a report's heading. More would not fit. */
const maxSites = 3;

/**
 * Returns the name for the heading of reports: the establishment's, or else the names of the sites that are
 * not closed. If there are no sites and only one box, returns that box's name. Returns "" if there are too
 * many sites, or if there are several boxes and no site.
 */
export async function getReportSiteName({
  accounting,
  config,
}: Pick<Core, "accounting" | "config">): Promise<string> {
  const establishment = accounting.query({ name: "establishment" });
  if (establishment?.name) return establishment.name;
  const sites = accounting
    .query({ name: "units", kind: "site" })
    .flatMap(({ unit }) => (unit.closed ? [] : [unit.title ?? unit.name]));
  if (sites.length > 0) return sites.length > maxSites ? "" : sites.join(", ");
  const boxes = accounting.query({ name: "boxes" }).filter(({ removed }) => !removed);
  return boxes.length > 1 ? "" : config.box.name;
}
