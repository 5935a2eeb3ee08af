// API handler for the tasks on the console's home page.
import type { Handlers } from "../../../http/handler.ts";
import { readInbox } from "../inbox.ts";
import type { inboxRoutes } from "../routes/inbox.ts";
import type { SystemContext } from "../service.ts";

export const inboxHandlers: Handlers<typeof inboxRoutes, SystemContext> = {
  "GET /api/v1/inbox": (context, { me, language, query }) =>
    me ? readInbox(context, me, language, query) : { tasks: [], total: 0, isCostly: false },
};
