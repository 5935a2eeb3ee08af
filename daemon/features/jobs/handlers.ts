// All handlers of jobs.

import type { Handlers } from "../../http/handler.ts";
import { actHandlers } from "./handlers/acts.ts";
import { delegationHandlers } from "./handlers/delegations.ts";
import { encryptionHandlers } from "./handlers/encryption.ts";
import { jobFieldHandlers } from "./handlers/job-fields.ts";
import { jobHandlers } from "./handlers/jobs.ts";
import { myCloudHandlers } from "./handlers/my-clouds.ts";
import { myHistoryHandlers } from "./handlers/my-history.ts";
import { myJobHandlers } from "./handlers/my-jobs.ts";
import { reroutingHandlers } from "./handlers/rerouting.ts";
import { restHandlers } from "./handlers/rests.ts";
import type { routes } from "./routes.ts";
import type { JobsContext } from "./service.ts";

export const handlers: Handlers<typeof routes, JobsContext> = {
  ...actHandlers,
  ...delegationHandlers,
  ...encryptionHandlers,
  ...jobFieldHandlers,
  ...jobHandlers,
  ...myCloudHandlers,
  ...myHistoryHandlers,
  ...myJobHandlers,
  ...reroutingHandlers,
  ...restHandlers,
};
