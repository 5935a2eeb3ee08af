// Credit: the ledger, top-ups, grants, refunds, pay-outs, transfers and debts. Its handlers need only the core.
import type { StartupCore } from "../../core.ts";
import { bookDueGrants } from "./due-grants.ts";

export { handlers } from "./handlers.ts";

export function start(core: StartupCore): void {
  core.shutdown.add("regular grants", bookDueGrants(core).stop);
}
