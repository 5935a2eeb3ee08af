// All handlers of imported lists.
import type { Handlers } from "../../http/handler.ts";
import { importHandlers } from "./handlers/imports.ts";
import { newcomerHandlers } from "./handlers/newcomers.ts";
import { schoolYearHandlers } from "./handlers/school-year.ts";
import type { routes } from "./routes.ts";
import type { ListsContext } from "./service.ts";

export const handlers: Handlers<typeof routes, ListsContext> = {
  ...importHandlers,
  ...newcomerHandlers,
  ...schoolYearHandlers,
};
