// Name at the head of reports: the same at every box, so that a report is the same file wherever it is made.
import type { Core } from "../../core.ts";

/** More would fill the line. */
const mostSites = 3;

/** The sites' own names; without any, that of the only box. "": there is none. */
export async function siteName({ accounting, config }: Pick<Core, "accounting" | "config">): Promise<string> {
  const sites = accounting
    .query({ name: "units", kind: "site" })
    .flatMap(({ unit }) => (unit.closed ? [] : [unit.title ?? unit.name]));
  if (sites.length > 0) return sites.length > mostSites ? "" : sites.join(", ");
  const boxes = accounting.query({ name: "boxes" }).filter(({ removed }) => !removed);
  return boxes.length > 1 ? "" : config.box.name;
}
