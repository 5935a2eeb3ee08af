// All handlers of updates.
import type { Handlers } from "../../http/handler.ts";
import { diskHandlers } from "./handlers/disk.ts";
import { updateHandlers } from "./handlers/updates.ts";
import type { routes } from "./routes.ts";
import type { UpdatesContext } from "./service.ts";

export const handlers: Handlers<typeof routes, UpdatesContext> = { ...diskHandlers, ...updateHandlers };
