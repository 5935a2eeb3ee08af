// Quotas, budgets, access rights and print rules.
import type { StartupCore } from "#core.ts";
import { startRefills } from "./refill-timer.ts";
import { startRuleMails } from "./rule-mails.ts";
import type { LimitsService } from "./service.ts";

export { handlers } from "./handlers.ts";
export { bookRefills } from "./refill-timer.ts";
export type { LimitsService } from "./service.ts";

export function start(core: StartupCore, service: LimitsService): LimitsService {
  core.shutdown.add("mails of rules", startRuleMails(core));
  core.shutdown.add("refills of budgets", startRefills(core).stop);
  return service;
}
