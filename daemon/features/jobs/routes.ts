// All routes of jobs.
import { actRoutes } from "./routes/acts.ts";
import { delegationRoutes } from "./routes/delegations.ts";
import { encryptionRoutes } from "./routes/encryption.ts";
import { jobFieldRoutes } from "./routes/job-fields.ts";
import { jobRoutes } from "./routes/jobs.ts";
import { myCloudRoutes } from "./routes/my-clouds.ts";
import { myHistoryRoutes } from "./routes/my-history.ts";
import { myJobRoutes } from "./routes/my-jobs.ts";
import { kioskPreviewRoutes, myPreviewRoutes } from "./routes/previews.ts";
import { reroutingRoutes } from "./routes/rerouting.ts";
import { restRoutes } from "./routes/rests.ts";
import { senderRoutes } from "./routes/senders.ts";

export const routes = {
  ...actRoutes,
  ...delegationRoutes,
  ...encryptionRoutes,
  ...jobFieldRoutes,
  ...jobRoutes,
  ...myCloudRoutes,
  ...myHistoryRoutes,
  ...myJobRoutes,
  ...myPreviewRoutes,
  ...kioskPreviewRoutes,
  ...reroutingRoutes,
  ...restRoutes,
  ...senderRoutes,
};
