// A person's timeline.
import type { timelineRoutes } from "../routes/timeline.ts";
import type { Handlers } from "../../../http/handler.ts";
import { withFormer } from "../../../http/find-user.ts";
import type { ReportsContext } from "../service.ts";
import { readTimeline } from "../timeline.ts";

export const timelineHandlers: Handlers<typeof timelineRoutes, ReportsContext> = {
  "GET /api/v1/users/{login}/timeline": (deps, { params, query, language }) =>
    withFormer(deps, params.login, (user) => readTimeline(deps, user, query, language)),
};
