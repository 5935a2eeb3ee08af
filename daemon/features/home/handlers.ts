// API handlers for the tasks on the console's home page.
import type { Handlers } from "#http/handler.ts";
import { readInbox } from "./inbox.ts";
import type { HomeContext, HomeRoutes } from "./service.ts";

export const handlers: Handlers<HomeRoutes, HomeContext> = {
  "GET /api/v1/inbox": (context, { me, language, query }) =>
    me ? readInbox(context, me, language, query) : { tasks: [], total: 0, isCostly: false },
  "DELETE /api/v1/inbox/changes/{change}": ({ accounting }, { by, params }) =>
    accounting.execute({ name: "dismiss-change", by, change: params.change }),
};
