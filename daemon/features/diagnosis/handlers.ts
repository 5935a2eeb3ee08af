// All handlers of the diagnosis.
import type { Handlers } from "../../http/handler.ts";
import { aboutHandlers } from "./handlers/about.ts";
import { logHandlers } from "./handlers/log.ts";
import { serviceHandlers } from "./handlers/services.ts";
import { boxHandlers } from "./handlers/status.ts";
import type { routes } from "./routes.ts";
import type { DiagnosisContext } from "./service.ts";

export const handlers: Handlers<typeof routes, DiagnosisContext> = {
  ...aboutHandlers,
  ...logHandlers,
  ...serviceHandlers,
  ...boxHandlers,
};
