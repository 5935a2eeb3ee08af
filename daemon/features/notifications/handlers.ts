// All handlers of notifications.
import { mailHandlers } from "./handlers/mail.ts";
import { myMessageHandlers } from "./handlers/my-messages.ts";
import { pushHandlers } from "./handlers/push.ts";
import type { routes } from "./routes.ts";
import type { Handlers } from "../../http/handler.ts";
import type { NotificationsContext } from "./service.ts";

export const handlers: Handlers<typeof routes, NotificationsContext> = {
  ...mailHandlers,
  ...myMessageHandlers,
  ...pushHandlers,
};
