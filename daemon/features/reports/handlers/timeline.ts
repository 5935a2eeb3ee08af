// Handler for a user's timeline: their jobs and money movements in time order.

import { withCurrentOrFormerUser } from "../../../http/find-user.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { timelineRoutes } from "../routes/timeline.ts";
import type { ReportsContext } from "../service.ts";
import { readTimeline } from "../timeline.ts";

export const timelineHandlers: Handlers<typeof timelineRoutes, ReportsContext> = {
  "GET /api/v1/users/{login}/timeline": (context, { params, query, language }) =>
    withCurrentOrFormerUser(context, params.login, (user) => readTimeline(context, user, query, language)),
};
