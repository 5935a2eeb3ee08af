// Lists the tables of all commands. A new command in an existing table needs no change here.
import { type AlertCommands, alertCommands } from "./alerts.ts";
import { type AllowanceCommands, allowanceCommands } from "./allowances.ts";
import { type ApiKeyCommands, apiKeyCommands } from "./api-keys.ts";
import { type ApprovalCommands, approvalCommands } from "./approvals.ts";
import { type AuditCommands, auditCommands } from "./audit.ts";
import { type BackupCommands, backupCommands } from "./backup.ts";
import { type BookCorrectionCommands, bookCorrectionCommands } from "./book-corrections.ts";
import { type BudgetCommands, budgetCommands } from "./budgets.ts";
import { type ChargeMoveCommands, chargeMoveCommands } from "./charge-move.ts";
import { type BudgetMemberCommands, budgetMemberCommands } from "./budget-members.ts";
import { type BudgetOpeningCommands, budgetOpeningCommands } from "./budget-opening.ts";
import { type CloudCommands, cloudCommands } from "./clouds.ts";
import { type ClusterCommands, clusterCommands } from "./cluster.ts";
import type { CommandEntry, CommandOf, CommandTable } from "./command-table.ts";
import { type CopyCommands, copyCommands } from "./copier-charges.ts";
import { type CopierPanelCommands, copierPanelCommands } from "./copier-panel.ts";
import { type CopierCommands, copierCommands } from "./copier-setup.ts";
import { type CredentialCommands, credentialCommands } from "./credentials.ts";
import { type IncidentCommands, incidentCommands } from "./incidents.ts";
import { type LatePageCommands, latePageCommands } from "./late-pages.ts";
import { type SlipCommands, slipCommands } from "./slips.ts";
import { type DeadBoxCommands, deadBoxCommands } from "./dead-boxes.ts";
import { type HeldPaymentCommands, heldPaymentCommands } from "./held-payments.ts";
import { type DebtCommands, debtCommands } from "./debts.ts";
import { type DelegationCommands, delegationCommands } from "./delegations.ts";
import { type DirectoryCommands, directoryCommands } from "./directories.ts";
import { type OriginalCommands, originalCommands } from "./driver-passthrough.ts";
import { type EstablishmentCommands, establishmentCommands } from "./establishment.ts";
import { type ExecutedCommands, executedCommands } from "./executed-commands.ts";
import { type GrantPlanCommands, grantPlanCommands } from "./grant-plans.ts";
import { type JobFieldCommands, jobFieldCommands } from "./job-fields.ts";
import { type JobCommands, jobCommands } from "./jobs.ts";
import { type LeaseCommands, leaseCommands } from "./leases.ts";
import { type LeaverCommands, leaverCommands } from "./leavers.ts";
import { type MailOrderCommands, mailOrderCommands } from "./mail-queue.ts";
import { type MeterCommands, meterCommands } from "./meters.ts";
import { type MonthClosingCommands, monthClosingCommands } from "./month-closing.ts";
import { type NotificationCommands, notificationCommands } from "./notifications.ts";
import { type DrainCommands, drainCommands } from "./offline-journal-booking.ts";
import { type PayOutCommands, payOutCommands } from "./pay-outs-and-transfers.ts";
import { type PayerCommands, payerCommands } from "./payers.ts";
import { type PaymentFindingCommands, paymentFindingCommands } from "./payment-findings.ts";
import { type PaymentCommands, paymentCommands } from "./payments.ts";
import { type PeopleCommands, peopleCommands } from "./people.ts";
import { type PriceCommands, priceCommands } from "./price-profiles.ts";
import { type PrintApprovalCommands, printApprovalCommands } from "./print-approvals.ts";
import { type PrintRoomCommands, printRoomCommands } from "./print-room.ts";
import { type PrintServerCommands, printServerCommands } from "./print-servers.ts";
import { type PrinterCommands, printerCommands } from "./printers.ts";
import { type PrivacyCommands, privacyCommands } from "./privacy.ts";
import { type QueueCommands, queueCommands } from "./queues.ts";
import { type QuotaCommands, quotaCommands } from "./quotas.ts";
import { type RefundCommands, refundCommands } from "./refund.ts";
import { type RefundRequestCommands, refundRequestCommands } from "./refund-requests.ts";
import { type ReportMailCommands, reportMailCommands } from "./report-mails.ts";
import { type ReleaseCommands, releaseCommands } from "./reserve.ts";
import { type RightCommands, rightCommands } from "./rights.ts";
import { type RuleCommands, ruleCommands } from "./rights-and-print-rules.ts";
import { type ScanCommands, scanCommands } from "./scans.ts";
import { type ScimCommands, scimCommands } from "./scim.ts";
import { type SignInCommands, signInCommands } from "./sessions-and-lockout.ts";
import { type SettlementCommands, settlementCommands } from "./settle.ts";
import { type PasskeyCommands, passkeyCommands } from "./passkeys.ts";
import { type SamlMetadataCommands, samlMetadataCommands } from "./saml-metadata.ts";
import { type SignInProviderCommands, signInProviderCommands } from "./sign-in-providers.ts";
import { type SystemCommands, systemCommands } from "./system.ts";
import { type TerminalCommands, terminalCommands } from "./terminals.ts";
import { type TillCountCommands, tillCountCommands } from "./till-opening-and-closing.ts";
import { type TillShortageCommands, tillShortageCommands } from "./till-shortages.ts";
import { type TillCommands, tillCommands } from "./tills.ts";
import { type CreditCommands, creditCommands } from "./top-ups-and-corrections.ts";
import { type UnitCommands, unitCommands } from "./units.ts";
import { type VatCommands, vatCommands } from "./vat-setting.ts";
import { type VisitCommands, visitCommands } from "./visits.ts";
import { type VoucherCommands, voucherCommands } from "./vouchers.ts";
import { type WebhookCommands, webhookCommands } from "./webhooks.ts";

export interface AllCommands
  extends JobCommands,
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
    PeopleCommands,
    UnitCommands,
    CredentialCommands,
    SlipCommands,
    VisitCommands,
    ApprovalCommands,
    SignInCommands,
    SamlMetadataCommands,
    SignInProviderCommands,
    PasskeyCommands,
    DirectoryCommands,
    ScimCommands,
    QuotaCommands,
    BudgetCommands,
    ChargeMoveCommands,
    MonthClosingCommands,
    BudgetMemberCommands,
    BudgetOpeningCommands,
    PayerCommands,
    RightCommands,
    RuleCommands,
    PrintApprovalCommands,
    CreditCommands,
    GrantPlanCommands,
    PayOutCommands,
    DebtCommands,
    HeldPaymentCommands,
    RefundCommands,
    RefundRequestCommands,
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
    MailOrderCommands,
    ApiKeyCommands,
    WebhookCommands,
    CloudCommands,
    PrivacyCommands,
    LeaverCommands,
    BackupCommands,
    ClusterCommands,
    AllowanceCommands,
    DrainCommands,
    DeadBoxCommands,
    EstablishmentCommands,
    AuditCommands,
    ExecutedCommands,
    SystemCommands {}

const commands: CommandTable<AllCommands> = {
  // Jobs
  ...jobCommands,
  ...releaseCommands,
  ...settlementCommands,
  ...jobFieldCommands,
  ...latePageCommands,
  ...originalCommands,
  ...delegationCommands,
  // Printers
  ...printerCommands,
  ...queueCommands,
  ...priceCommands,
  ...alertCommands,
  ...meterCommands,
  // Terminals
  ...terminalCommands,
  // People
  ...peopleCommands,
  ...unitCommands,
  ...credentialCommands,
  ...slipCommands,
  ...visitCommands,
  ...approvalCommands,
  // Sign-in
  ...signInCommands,
  ...samlMetadataCommands,
  ...signInProviderCommands,
  ...passkeyCommands,
  // Directories
  ...directoryCommands,
  ...scimCommands,
  // Limits
  ...quotaCommands,
  ...budgetCommands,
  ...chargeMoveCommands,
  ...monthClosingCommands,
  ...budgetMemberCommands,
  ...budgetOpeningCommands,
  ...payerCommands,
  ...rightCommands,
  ...ruleCommands,
  ...printApprovalCommands,
  // Credit
  ...creditCommands,
  ...grantPlanCommands,
  ...payOutCommands,
  ...debtCommands,
  ...heldPaymentCommands,
  ...refundCommands,
  ...refundRequestCommands,
  ...vatCommands,
  ...bookCorrectionCommands,
  // Tills
  ...tillCommands,
  ...tillCountCommands,
  ...tillShortageCommands,
  // Vouchers
  ...voucherCommands,
  ...leaseCommands,
  // Payments
  ...paymentCommands,
  ...paymentFindingCommands,
  // Copiers
  ...copierCommands,
  ...copierPanelCommands,
  ...copyCommands,
  // Scans
  ...scanCommands,
  // Print room
  ...printRoomCommands,
  // Print servers
  ...printServerCommands,
  // Reports
  ...reportMailCommands,
  // Notifications
  ...notificationCommands,
  ...incidentCommands,
  ...mailOrderCommands,
  // Integrations
  ...apiKeyCommands,
  ...webhookCommands,
  ...cloudCommands,
  // Privacy
  ...privacyCommands,
  ...leaverCommands,
  // Backup
  ...backupCommands,
  // Cluster
  ...clusterCommands,
  ...allowanceCommands,
  ...drainCommands,
  ...deadBoxCommands,
  // System
  ...systemCommands,
  ...establishmentCommands,
  ...auditCommands,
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
