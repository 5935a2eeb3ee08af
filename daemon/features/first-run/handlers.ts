// All handlers of the first run.
import type { Handlers } from "../../http/handler.ts";
import { firstRunHandlers } from "./handlers/first-run.ts";
import { setupHandlers } from "./handlers/setup.ts";
import type { routes } from "./routes.ts";
import type { FirstRunContext } from "./service.ts";

export const handlers: Handlers<typeof routes, FirstRunContext> = { ...firstRunHandlers, ...setupHandlers };
