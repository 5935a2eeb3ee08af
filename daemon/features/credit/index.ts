// Credit: the ledger, top-ups, grants, refunds, pay-outs, transfers and debts. Its handlers need only the
// core.
import type { StartupCore } from "../../core.ts";
import { startBookingDueGrants } from "./due-grants.ts";

export { buildCreditBreakdown, describeMovementReason } from "./credit-parts.ts";
export { measureGroupJoin } from "./grant-size.ts";
export { handlers } from "./handlers.ts";
export { mistakeFindings } from "./mistake-findings.ts";
export { chargesOfJob, planRefund, refundJob, summarizeJobMoney } from "./refunds.ts";
export { jobDetailsOf, toStatementRows } from "./statement.ts";

export function start(core: StartupCore): void {
  core.shutdown.add("regular grants", startBookingDueGrants(core).stop);
}
