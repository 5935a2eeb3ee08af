// Leases of printers and copiers: their terms, the true cost of a page, and the check of their invoices.
import { RecentResults } from "#runtime/recent-results.ts";
import type { LeasesService } from "./service.ts";

export { handlers } from "./handlers.ts";
export type { LeasesService } from "./service.ts";
export { listEndingLeases } from "./views.ts";

export const start = (): LeasesService => ({ leaseFigures: new RecentResults() });
