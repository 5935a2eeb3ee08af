// Reports: as tables, as files and by mail; the console's overview; a person's timeline.
import type { StartupCore } from "#core.ts";
import { BackgroundFiles } from "./background-files.ts";
import { Overview } from "./overview.ts";
import { scheduleReportMails } from "./report-mails.ts";
import type { ReportsNeeds, ReportsService } from "./service.ts";

export { describeChange } from "./audit/change-sentences.ts";
export { handlers } from "./handlers.ts";
export { listDevices, readMeterReadings } from "./meter-readings.ts";
export type { ReportsService } from "./service.ts";

export function start(
  core: StartupCore,
  { cluster, unreachableBox, deletions, printers, securityLog, routes }: ReportsNeeds,
): ReportsService {
  if (core.role !== "observer")
    core.shutdown.add("report mails", scheduleReportMails({ ...core, cluster }).stop);
  return {
    cluster,
    unreachableBox,
    deletions,
    printers,
    securityLog,
    routes,
    backgroundFiles: new BackgroundFiles(core),
    overview: new Overview(),
  };
}
