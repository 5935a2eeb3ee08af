// Exports the closed sets and rules that the console uses, because it imports the pure rules only through this folder.

export { keyScopes, roleScopes } from "#domain/access/api-key.ts";
export { providerKinds } from "#domain/access/identity-provider.ts";
export { withoutImpliedLogins } from "#domain/access/place-networks.ts";
export { firstSteps } from "#domain/boxes/first-steps.ts";
export { spans } from "#domain/calendar.ts";
export type { OrderMark } from "#domain/jobs/print-room-order.ts";
export { scanTargets } from "#domain/jobs/scans/scan.ts";
export { printerFunctions } from "#domain/limits/access-right.ts";
export { logLevels } from "#domain/log-level.ts";
export { jobEnds } from "#domain/money/ledger.ts";
export { moneyRowKinds } from "#domain/money/movement.ts";
export { payForms } from "#domain/money/till.ts";
export { describeActivity } from "#domain/people/activity.ts";
export { createActivityFilter, type SearchedActivity } from "#domain/people/activity-search.ts";
export { audiences } from "#domain/people/group-nesting.ts";
export { retentionKinds } from "#domain/people/personal-data-retention.ts";
export { releaseModes } from "#domain/people/user.ts";
export { counterFeatures } from "#domain/printers/copier.ts";
export { cardNotations } from "#domain/printers/copier-panel.ts";
export { paymentKinds } from "#domain/printers/device-kinds.ts";
export { alertCauses } from "#domain/reports/alert.ts";
export { auditThings } from "#domain/reports/audit-acts.ts";
export { mailedRoles, mailSpans } from "#domain/reports/report-mail.ts";
