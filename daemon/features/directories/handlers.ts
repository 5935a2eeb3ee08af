// All handlers of directories.
import type { Handlers } from "../../http/handler.ts";
import { scimHandlers } from "./handlers/scim.ts";
import { sourceHandlers } from "./handlers/sources.ts";
import type { routes } from "./routes.ts";
import type { DirectoriesContext } from "./service.ts";

export const handlers: Handlers<typeof routes, DirectoriesContext> = { ...scimHandlers, ...sourceHandlers };
