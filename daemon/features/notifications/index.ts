// Notifications: alerts about printers and boxes, and messages to people by mail and web push.
import type { StartupCore } from "../../core.ts";
import type { NotificationsNeeds } from "./service.ts";
import { watchAlerts } from "./alerts.ts";
import { sendMailOrders } from "./mail-orders.ts";

export { handlers } from "./handlers.ts";
export { languageFor, peopleWith } from "./mail-recipients.ts";

export function start(core: StartupCore, needs: NotificationsNeeds): void {
  const context = { ...core, ...needs };
  core.shutdown.add("alerts", watchAlerts(context).stop);
  if (core.role !== "observer") core.shutdown.add("mail orders", sendMailOrders(context).stop);
}
