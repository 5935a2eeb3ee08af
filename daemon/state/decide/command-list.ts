// Lists the tables of all commands. A new command in an existing table needs no change here.

import { type LeaseCommands, leaseCommands } from "#features/leases/decide/leases.ts";
import { type PatronCommands, patronCommands } from "#features/library/decide/patrons.ts";
import { type MeterCommands, meterCommands } from "#features/meters/decide/meters.ts";
import {
  type PrintServerCommands,
  printServerCommands,
} from "#features/print-servers/decide/counted-prints.ts";
import { type ScimCommands, scimCommands } from "#features/scim/decide/scim.ts";
import { type ActivityMemberCommands, activityMemberCommands } from "../migrations/activity-members.ts";
import { type SecretWithdrawalCommands, secretWithdrawalCommands } from "../migrations/secret-withdrawal.ts";
import { type ApiKeyCommands, apiKeyCommands } from "./access/api-keys.ts";
import { type ApprovalCommands, approvalCommands } from "./access/approvals.ts";
import { type CredentialCommands, credentialCommands } from "./access/credentials.ts";
import { type PasskeyCommands, passkeyCommands } from "./access/passkeys.ts";
import { type PlainDeviceCommands, plainDeviceCommands } from "./access/plain-devices.ts";
import { type RecoveryCommands, recoveryCommands } from "./access/recovery-codes.ts";
import { type SamlMetadataCommands, samlMetadataCommands } from "./access/saml-metadata.ts";
import { type SignInCommands, signInCommands } from "./access/sessions-and-lockout.ts";
import { type SignInProviderCommands, signInProviderCommands } from "./access/sign-in-providers.ts";
import { type AllowanceCommands, allowanceCommands } from "./boxes/allowances.ts";
import { type BackupCommands, backupCommands } from "./boxes/backup.ts";
import { type CalendarCommands, calendarCommands } from "./boxes/calendar.ts";
import { type ClusterCommands, clusterCommands } from "./boxes/cluster.ts";
import { type CutPlanCommands, cutPlanCommands } from "./boxes/cut-plan.ts";
import { type DeadBoxCommands, deadBoxCommands } from "./boxes/dead-boxes.ts";
import { type EstablishmentCommands, establishmentCommands } from "./boxes/establishment.ts";
import { type LostRowCommands, lostRowCommands } from "./boxes/lost-rows.ts";
import { type DrainCommands, drainCommands } from "./boxes/offline-journal-booking.ts";
import { type PostCommands, postCommands } from "./boxes/post.ts";
import { type RolloutCommands, rolloutCommands } from "./boxes/rollouts.ts";
import { type SettingsCommands, settingsCommands } from "./boxes/settings.ts";
import { type SystemCommands, systemCommands } from "./boxes/system.ts";
import type { CommandEntry, CommandOf, CommandTable } from "./command-table.ts";
import { type ExecutedCommands, executedCommands } from "./executed-commands.ts";
import { type CloudCommands, cloudCommands } from "./jobs/clouds.ts";
import { type DelegationCommands, delegationCommands } from "./jobs/delegations.ts";
import { type OriginalCommands, originalCommands } from "./jobs/driver-passthrough.ts";
import { type JobFieldCommands, jobFieldCommands } from "./jobs/job-fields.ts";
import { type JobCommands, jobCommands } from "./jobs/jobs.ts";
import { type LatePageCommands, latePageCommands } from "./jobs/late-pages.ts";
import { type PriceCommands, priceCommands } from "./jobs/price-profiles.ts";
import { type PrintRoomCommands, printRoomCommands } from "./jobs/print-room.ts";
import { type ReleaseCommands, releaseCommands } from "./jobs/reserve.ts";
import { type ScanCommands, scanCommands } from "./jobs/scans.ts";
import { type SenderCommands, senderCommands } from "./jobs/senders.ts";
import { type SettlementCommands, settlementCommands } from "./jobs/settle.ts";
import { type BudgetMemberCommands, budgetMemberCommands } from "./limits/budget-members.ts";
import { type BudgetOpeningCommands, budgetOpeningCommands } from "./limits/budget-opening.ts";
import { type BudgetCommands, budgetCommands } from "./limits/budgets.ts";
import { type PayerCommands, payerCommands } from "./limits/payers.ts";
import { type PrintApprovalCommands, printApprovalCommands } from "./limits/print-approvals.ts";
import { type QuotaCommands, quotaCommands } from "./limits/quotas.ts";
import { type RightCommands, rightCommands } from "./limits/rights.ts";
import { type RuleCommands, ruleCommands } from "./limits/rights-and-print-rules.ts";
import { type ActivityMoveCommands, activityMoveCommands } from "./money/activity-move.ts";
import { type BookCorrectionCommands, bookCorrectionCommands } from "./money/book-corrections.ts";
import { type BookkeepingCommands, bookkeepingCommands } from "./money/bookkeeping.ts";
import { type ChargeMoveCommands, chargeMoveCommands } from "./money/charge-move.ts";
import { type DebtCommands, debtCommands } from "./money/debts.ts";
import { type GrantPlanCommands, grantPlanCommands } from "./money/grant-plans.ts";
import { type HeldPaymentCommands, heldPaymentCommands } from "./money/held-payments.ts";
import { type MonthClosingCommands, monthClosingCommands } from "./money/month-closing.ts";
import { type PayOutCommands, payOutCommands } from "./money/pay-outs-and-transfers.ts";
import { type PaymentFindingCommands, paymentFindingCommands } from "./money/payment-findings.ts";
import { type PaymentCommands, paymentCommands } from "./money/payments.ts";
import { type RefundCommands, refundCommands } from "./money/refund.ts";
import { type RefundRequestCommands, refundRequestCommands } from "./money/refund-requests.ts";
import { type SuspenseCommands, suspenseCommands } from "./money/suspense-clearing.ts";
import { type TakeBackCommands, takeBackCommands } from "./money/take-backs.ts";
import { type TillCountCommands, tillCountCommands } from "./money/till-opening-and-closing.ts";
import { type TillShortageCommands, tillShortageCommands } from "./money/till-shortages.ts";
import { type TillCommands, tillCommands } from "./money/tills.ts";
import { type CreditCommands, creditCommands } from "./money/top-ups-and-corrections.ts";
import { type VatCommands, vatCommands } from "./money/vat-setting.ts";
import { type VoucherCommands, voucherCommands } from "./money/vouchers.ts";
import { type DirectoryCommands, directoryCommands } from "./people/directories.ts";
import { type JoiningCommands, joiningCommands } from "./people/joining.ts";
import { type LeaverCommands, leaverCommands } from "./people/leavers.ts";
import { type PeopleCommands, peopleCommands } from "./people/people.ts";
import { type PrivacyCommands, privacyCommands } from "./people/privacy.ts";
import { type RememberedListCommands, rememberedListCommands } from "./people/remembered-lists.ts";
import { type SlipCommands, slipCommands } from "./people/slips.ts";
import { type UnitCommands, unitCommands } from "./people/units.ts";
import { type VisitCommands, visitCommands } from "./people/visits.ts";
import { type CopyCommands, copyCommands } from "./printers/copier-charges.ts";
import { type CopierPanelCommands, copierPanelCommands } from "./printers/copier-panel.ts";
import { type CopierCommands, copierCommands } from "./printers/copier-setup.ts";
import { type PrinterCommands, printerCommands } from "./printers/printers.ts";
import { type QueueCommands, queueCommands } from "./printers/queues.ts";
import { type TerminalCommands, terminalCommands } from "./printers/terminals.ts";
import { type DanglingNameCommands, danglingNameCommands } from "./references/dangling-names.ts";
import { type SuccessorCommands, successorCommands } from "./references/successors.ts";
import { type AlertCommands, alertCommands } from "./reports/alerts.ts";
import { type AuditCommands, auditCommands } from "./reports/audit.ts";
import { type IncidentCommands, incidentCommands } from "./reports/incidents.ts";
import { type MailOrderCommands, mailOrderCommands } from "./reports/mail-queue.ts";
import { type NoticedChangeCommands, noticedChangeCommands } from "./reports/noticed-changes.ts";
import { type NotificationCommands, notificationCommands } from "./reports/notifications.ts";
import { type ReportMailCommands, reportMailCommands } from "./reports/report-mails.ts";
import { type WebhookCommands, webhookCommands } from "./reports/webhooks.ts";
import { type UndoCommands, undoCommands } from "./undo/undo-act.ts";

export interface AllCommands
  extends JobCommands,
    SenderCommands,
    ReleaseCommands,
    SettlementCommands,
    JobFieldCommands,
    LatePageCommands,
    OriginalCommands,
    DelegationCommands,
    PrinterCommands,
    QueueCommands,
    PriceCommands,
    AlertCommands,
    MeterCommands,
    TerminalCommands,
    PlainDeviceCommands,
    PeopleCommands,
    PatronCommands,
    UnitCommands,
    CredentialCommands,
    SlipCommands,
    VisitCommands,
    ApprovalCommands,
    SignInCommands,
    SamlMetadataCommands,
    SignInProviderCommands,
    PasskeyCommands,
    RecoveryCommands,
    DirectoryCommands,
    RememberedListCommands,
    ScimCommands,
    QuotaCommands,
    BudgetCommands,
    ChargeMoveCommands,
    ActivityMoveCommands,
    MonthClosingCommands,
    BudgetMemberCommands,
    BudgetOpeningCommands,
    PayerCommands,
    RightCommands,
    RuleCommands,
    PrintApprovalCommands,
    CreditCommands,
    TakeBackCommands,
    GrantPlanCommands,
    PayOutCommands,
    DebtCommands,
    HeldPaymentCommands,
    LostRowCommands,
    SuspenseCommands,
    RefundCommands,
    RefundRequestCommands,
    BookkeepingCommands,
    VatCommands,
    BookCorrectionCommands,
    TillCommands,
    TillCountCommands,
    TillShortageCommands,
    VoucherCommands,
    LeaseCommands,
    PaymentCommands,
    PaymentFindingCommands,
    CopierCommands,
    CopierPanelCommands,
    CopyCommands,
    ScanCommands,
    PrintRoomCommands,
    PrintServerCommands,
    ReportMailCommands,
    NotificationCommands,
    IncidentCommands,
    NoticedChangeCommands,
    MailOrderCommands,
    ApiKeyCommands,
    WebhookCommands,
    CloudCommands,
    PrivacyCommands,
    LeaverCommands,
    JoiningCommands,
    BackupCommands,
    ClusterCommands,
    AllowanceCommands,
    DrainCommands,
    DeadBoxCommands,
    PostCommands,
    CutPlanCommands,
    RolloutCommands,
    CalendarCommands,
    EstablishmentCommands,
    SettingsCommands,
    SecretWithdrawalCommands,
    ActivityMemberCommands,
    AuditCommands,
    UndoCommands,
    DanglingNameCommands,
    SuccessorCommands,
    ExecutedCommands,
    SystemCommands {}

const commands: CommandTable<AllCommands> = {
  ...jobCommands,
  ...senderCommands,
  ...releaseCommands,
  ...settlementCommands,
  ...jobFieldCommands,
  ...latePageCommands,
  ...originalCommands,
  ...delegationCommands,
  ...printerCommands,
  ...queueCommands,
  ...priceCommands,
  ...alertCommands,
  ...meterCommands,
  ...terminalCommands,
  ...plainDeviceCommands,
  ...peopleCommands,
  ...patronCommands,
  ...unitCommands,
  ...credentialCommands,
  ...slipCommands,
  ...visitCommands,
  ...approvalCommands,
  ...signInCommands,
  ...samlMetadataCommands,
  ...signInProviderCommands,
  ...recoveryCommands,
  ...passkeyCommands,
  ...directoryCommands,
  ...rememberedListCommands,
  ...scimCommands,
  ...quotaCommands,
  ...budgetCommands,
  ...chargeMoveCommands,
  ...activityMoveCommands,
  ...monthClosingCommands,
  ...budgetMemberCommands,
  ...budgetOpeningCommands,
  ...payerCommands,
  ...rightCommands,
  ...ruleCommands,
  ...printApprovalCommands,
  ...creditCommands,
  ...takeBackCommands,
  ...grantPlanCommands,
  ...payOutCommands,
  ...debtCommands,
  ...heldPaymentCommands,
  ...lostRowCommands,
  ...suspenseCommands,
  ...refundCommands,
  ...refundRequestCommands,
  ...bookkeepingCommands,
  ...vatCommands,
  ...bookCorrectionCommands,
  ...tillCommands,
  ...tillCountCommands,
  ...tillShortageCommands,
  ...voucherCommands,
  ...leaseCommands,
  ...paymentCommands,
  ...paymentFindingCommands,
  ...copierCommands,
  ...copierPanelCommands,
  ...copyCommands,
  ...scanCommands,
  ...printRoomCommands,
  ...printServerCommands,
  ...reportMailCommands,
  ...notificationCommands,
  ...incidentCommands,
  ...noticedChangeCommands,
  ...mailOrderCommands,
  ...apiKeyCommands,
  ...webhookCommands,
  ...cloudCommands,
  ...privacyCommands,
  ...leaverCommands,
  ...joiningCommands,
  ...backupCommands,
  ...clusterCommands,
  ...allowanceCommands,
  ...drainCommands,
  ...postCommands,
  ...deadBoxCommands,
  ...systemCommands,
  ...cutPlanCommands,
  ...rolloutCommands,
  ...calendarCommands,
  ...establishmentCommands,
  ...settingsCommands,
  ...secretWithdrawalCommands,
  ...activityMemberCommands,
  ...auditCommands,
  ...undoCommands,
  ...danglingNameCommands,
  ...successorCommands,
  ...executedCommands,
};

/**
 * The type of a command's handler and rules, when it is not known which command they are for. Call the
 * functions only with a command that has the name under which they were looked up.
 */
export type AnyCommandEntry = CommandEntry<CommandOf<AllCommands>, AllCommands[keyof AllCommands]["answer"]>;

/** Returns undefined for a command that only a later version knows. */
export const findCommandEntry = (name: string): AnyCommandEntry | undefined =>
  Object.hasOwn(commands, name) ? (commands[name as keyof AllCommands] as AnyCommandEntry) : undefined;
