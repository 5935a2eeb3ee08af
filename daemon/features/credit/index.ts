// Credit: the ledger, top-ups, grants, refunds, pay-outs, transfers and debts. Its handlers need only the core.
import type { StartupCore } from "../../core.ts";
import { bookDueGrants } from "./due-grants.ts";

export { handlers } from "./handlers.ts";
export { planRefund, refundJob, moneyOf, chargesOfJob } from "./refunds.ts";
export { ofJob, statementRows } from "./statement.ts";
export { creditParts, reasonOf } from "./credit-parts.ts";
export { joining } from "./grant-size.ts";
export { mistakeFindings } from "./mistake-findings.ts";

export function start(core: StartupCore): void {
  core.shutdown.add("regular grants", bookDueGrants(core).stop);
}
