// All API routes of the reports feature.
import { activityStatementRoutes } from "./routes/activity-statements.ts";
import { auditRoutes } from "./routes/audit.ts";
import { bookkeepingRoutes } from "./routes/bookkeeping.ts";
import { budgetStatementRoutes } from "./routes/budget-statements.ts";
import { classRoutes } from "./routes/classes.ts";
import { meterReadingRoutes } from "./routes/meter-readings.ts";
import { overviewRoutes } from "./routes/overview.ts";
import { reportFileRoutes } from "./routes/report-files.ts";
import { reportMailRoutes } from "./routes/report-mails.ts";
import { reportRoutes } from "./routes/reports.ts";
import { timelineRoutes } from "./routes/timeline.ts";

export { meteredDevice, type ReadingView } from "./routes/meter-readings.ts";

export const routes = {
  ...activityStatementRoutes,
  ...auditRoutes,
  ...bookkeepingRoutes,
  ...budgetStatementRoutes,
  ...classRoutes,
  ...meterReadingRoutes,
  ...overviewRoutes,
  ...reportFileRoutes,
  ...reportMailRoutes,
  ...reportRoutes,
  ...timelineRoutes,
};
