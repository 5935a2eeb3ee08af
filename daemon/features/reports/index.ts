// Reports: as tables, as files and by mail; the console's overview; a person's timeline.
import type { StartupCore } from "../../core.ts";
import type { ReportsService } from "./service.ts";
import { mailReports } from "./handlers/report-mails.ts";

export { handlers } from "./handlers.ts";
export type { ReportsService } from "./service.ts";

export function start(core: StartupCore, service: ReportsService): ReportsService {
  if (core.role !== "observer") core.shutdown.add("report mails", mailReports({ ...core, ...service }).stop);
  return service;
}
