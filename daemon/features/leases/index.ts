// Leases of printers and copiers: their terms, the true cost of a page, and the check of their invoices.
import type { Core } from "#core.ts";
import type { TaskSource } from "#features/home/index.ts";
import { RecentResults } from "#runtime/recent-results.ts";
import type { LeasesService } from "./service.ts";
import { listEndingLeases } from "./views.ts";

export { handlers } from "./handlers.ts";
export type { LeasesService } from "./service.ts";

export const start = (): LeasesService => ({ leaseFigures: new RecentResults() });

/** A director cannot change a lease, but decides whether to give notice. */
export const tasks: TaskSource = {
  permissionOf: ({ roles }) => (roles?.includes("director") ? "reports.see" : "local.change"),
  list: (scoped) => listEndingLeases(scoped).map((each) => ({ kind: "lease", ...each })),
};

export const isInUse = ({ accounting }: Core): boolean => accounting.query({ name: "leases" }).length > 0;
