// Quotas, budgets, access rights and print rules.
import type { StartupCore } from "../../core.ts";
import type { LimitsService } from "./service.ts";
import { mailRules } from "./rule-mails.ts";

export { handlers } from "./handlers.ts";
export type { LimitsService } from "./service.ts";

export function start(core: StartupCore, service: LimitsService): LimitsService {
  core.shutdown.add("mails of rules", mailRules(core));
  return service;
}
