// All handlers of directories.

import type { Handlers } from "../../http/handler.ts";
import { importHandlers } from "./handlers/imports.ts";
import { newcomerHandlers } from "./handlers/newcomers.ts";
import { schoolYearHandlers } from "./handlers/school-year.ts";
import { scimHandlers } from "./handlers/scim.ts";
import { sourceHandlers } from "./handlers/sources.ts";
import type { routes } from "./routes.ts";
import type { DirectoriesContext } from "./service.ts";

export const handlers: Handlers<typeof routes, DirectoriesContext> = {
  ...importHandlers,
  ...newcomerHandlers,
  ...schoolYearHandlers,
  ...sourceHandlers,
  ...scimHandlers,
};
