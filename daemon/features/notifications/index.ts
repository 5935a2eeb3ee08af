// Notifications: alerts about printers and boxes, and messages to people by mail and web push.
import type { StartupCore } from "#core.ts";
import { watchAlerts } from "./device-alert-watcher.ts";
import { startMailSender } from "./mail-queue-sender.ts";
import type { NotificationsNeeds } from "./service.ts";

export { handlers } from "./handlers.ts";
export { describeMailProblem, describeMailQueue, findMailRemedy } from "./mail-failure-text.ts";
export { buildTrialMail } from "./mail-oauth-changes.ts";
export { findIncidentRecipients, sendMailOrder } from "./mail-queue-sender.ts";
export { findRecipientsByRole } from "./mail-recipients.ts";

export function start(core: StartupCore, needs: NotificationsNeeds): void {
  const context = { ...core, ...needs };
  core.shutdown.add("alerts", watchAlerts(context).stop);
  if (core.role !== "observer") core.shutdown.add("mail orders", startMailSender(context).stop);
}
