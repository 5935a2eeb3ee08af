// The HTTP contract: one typed object. The server loops over it; OpenAPI is generated from it; clients import its types.
import { aboutRoutes } from "./features/system/routes/about.ts";
import { apiKeyRoutes } from "./features/integrations/routes/api-keys.ts";
import { approvalRoutes } from "./features/integrations/routes/approvals.ts";
import { driverRoutes } from "./features/printers/routes/drivers.ts";
import { schoolYearRoutes } from "./features/directories/routes/school-year.ts";
import { webhookRoutes } from "./features/integrations/routes/webhooks.ts";
import { restoreRoutes } from "./features/backup/routes/restore.ts";
import { diskRoutes } from "./features/system/routes/disk.ts";
import { updateRoutes } from "./features/system/routes/updates.ts";
import { actRoutes } from "./features/jobs/routes/acts.ts";
import { boxRoutes, ledgerRoutes } from "./features/system/routes/box.ts";
import { clusterRoutes } from "./features/cluster/routes/cluster.ts";
import { copierRoutes } from "./features/copiers/routes/copiers.ts";
import { delegationRoutes } from "./features/people/routes/delegations.ts";
import { discoveryRoutes } from "./features/printers/routes/discovery.ts";
import { scanRoutes } from "./features/scans/routes/scans.ts";
import { cashDeskRoutes } from "./features/tills/routes/tills.ts";
import { certificateRoutes } from "./features/network/routes/certificate.ts";
import { firstRunRoutes } from "./features/system/routes/first-run.ts";
import { debtRoutes } from "./features/credit/routes/debts.ts";
import { givenBackRoutes } from "./features/credit/routes/given-back.ts";
import { grantRoutes } from "./features/credit/routes/grants.ts";
import { guestRoutes } from "./features/people/routes/guests.ts";
import { importRoutes } from "./features/directories/routes/imports.ts";
import { invitationRoutes } from "./features/cluster/routes/invitations.ts";
import { jobFieldRoutes } from "./features/jobs/routes/job-fields.ts";
import { jobRoutes } from "./features/jobs/routes/jobs.ts";
import { limitRoutes } from "./features/limits/routes/limits.ts";
import { kioskRoutes } from "./features/terminals/routes/kiosk.ts";
import { myAddressRoutes } from "./features/printers/routes/my-addresses.ts";
import { myCloudRoutes } from "./features/jobs/routes/my-clouds.ts";
import { myCardRoutes } from "./features/people/routes/my-cards.ts";
import { logRoutes } from "./features/system/routes/log.ts";
import { myHistoryRoutes } from "./features/credit/routes/my-history.ts";
import { myMessageRoutes } from "./features/notifications/routes/my-messages.ts";
import { myJobRoutes } from "./features/jobs/routes/my-jobs.ts";
import { mailRoutes } from "./features/notifications/routes/mail.ts";
import { networkRoutes } from "./features/network/routes/network.ts";
import { entryRoutes } from "./features/credit/routes/entries.ts";
import { orderRoutes } from "./features/print-room/routes/orders.ts";
import { overviewRoutes } from "./features/reports/routes/overview.ts";
import { myRoutes, sessionRoutes } from "./features/people/routes/people.ts";
import { paymentRoutes } from "./features/payments/routes/payments.ts";
import { placeRoutes } from "./features/system/routes/place.ts";
import { budgetRoutes } from "./features/limits/routes/budgets.ts";
import { pushRoutes } from "./features/notifications/routes/push.ts";
import { readerRoutes } from "./features/terminals/routes/readers.ts";
import { reportFileRoutes } from "./features/reports/routes/report-files.ts";
import { nightlyBackupRoutes } from "./features/backup/routes/nightly-backup.ts";
import { reportMailRoutes } from "./features/reports/routes/report-mails.ts";
import { reportRoutes } from "./features/reports/routes/reports.ts";
import { registrationRoutes } from "./features/people/routes/registration.ts";
import { receiptRoutes } from "./features/credit/routes/receipts.ts";
import { bookMistakeRoutes } from "./features/credit/routes/book-mistakes.ts";
import { paperRoutes } from "./features/privacy/routes/papers.ts";
import { privacyRoutes } from "./features/privacy/routes/privacy.ts";
import { printOfferRoutes } from "./features/print-servers/routes/print-offers.ts";
import { printServerRoutes } from "./features/print-servers/routes/print-servers.ts";
import {
  priceRoutes,
  printerRoutes,
  queueRoutes,
  terminalRoutes,
} from "./features/printers/routes/printing.ts";
import { secondFactorRoutes } from "./features/sign-in/routes/second-factor.ts";
import { signInServiceRoutes } from "./features/sign-in/routes/sign-in-services.ts";
import { coinRoutes } from "./features/tills/routes/coins.ts";
import { simulationRoutes } from "./features/terminals/routes/simulation.ts";
import { sourceRoutes } from "./features/directories/routes/sources.ts";
import { settingsRoutes } from "./features/system/routes/settings.ts";
import { setupRoutes } from "./features/sign-in/routes/setup.ts";
import { timelineRoutes } from "./features/reports/routes/timeline.ts";
import { unitRoutes } from "./features/people/routes/units.ts";
import { userRoutes } from "./features/people/routes/users.ts";
import { visitRoutes } from "./features/people/routes/visits.ts";
import { voucherRoutes } from "./features/vouchers/routes/vouchers.ts";

export const contract = {
  ...userRoutes,
  ...unitRoutes,
  ...guestRoutes,
  ...grantRoutes,
  ...timelineRoutes,
  ...importRoutes,
  ...limitRoutes,
  ...sourceRoutes,
  ...privacyRoutes,
  ...paperRoutes,
  ...actRoutes,
  ...overviewRoutes,
  ...entryRoutes,
  ...receiptRoutes,
  ...bookMistakeRoutes,
  ...paymentRoutes,
  ...givenBackRoutes,
  ...debtRoutes,
  ...orderRoutes,
  ...cashDeskRoutes,
  ...voucherRoutes,
  ...readerRoutes,
  ...invitationRoutes,
  ...reportRoutes,
  ...nightlyBackupRoutes,
  ...reportMailRoutes,
  ...reportFileRoutes,
  ...pushRoutes,
  ...budgetRoutes,
  ...printerRoutes,
  ...discoveryRoutes,
  ...printServerRoutes,
  ...driverRoutes,
  ...printOfferRoutes,
  ...networkRoutes,
  ...queueRoutes,
  ...priceRoutes,
  ...terminalRoutes,
  ...copierRoutes,
  ...scanRoutes,
  ...jobRoutes,
  ...jobFieldRoutes,
  ...ledgerRoutes,
  ...boxRoutes,
  ...aboutRoutes,
  ...apiKeyRoutes,
  ...approvalRoutes,
  ...schoolYearRoutes,
  ...webhookRoutes,
  ...restoreRoutes,
  ...updateRoutes,
  ...diskRoutes,
  ...settingsRoutes,
  ...mailRoutes,
  ...logRoutes,
  ...sessionRoutes,
  ...signInServiceRoutes,
  ...secondFactorRoutes,
  ...registrationRoutes,
  ...visitRoutes,
  ...setupRoutes,
  ...firstRunRoutes,
  ...placeRoutes,
  ...myRoutes,
  ...myAddressRoutes,
  ...myCardRoutes,
  ...myCloudRoutes,
  ...myHistoryRoutes,
  ...myJobRoutes,
  ...myMessageRoutes,
  ...delegationRoutes,
  ...kioskRoutes,
  ...coinRoutes,
  ...simulationRoutes,
  ...certificateRoutes,
  ...clusterRoutes,
};
export type Contract = typeof contract;
export type RouteName = keyof Contract;
