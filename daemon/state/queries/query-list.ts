// Lists the tables of all queries. A new query in an existing table needs no change here.
import { type BackupQueries, backupQueries } from "./backup.ts";
import { type BudgetQueries, budgetQueries } from "./budgets.ts";
import { type ClusterQueries, clusterQueries } from "./cluster.ts";
import { type CopierQueries, copierQueries } from "./copiers.ts";
import { type CredentialQueries, credentialQueries } from "./credentials.ts";
import { type CreditQueries, creditQueries } from "./credit.ts";
import { type DirectoryQueries, directoryQueries } from "./directories.ts";
import { type EstablishmentQueries, establishmentQueries } from "./establishment.ts";
import { type IntegrationQueries, integrationQueries } from "./integrations.ts";
import { type JobQueries, jobQueries } from "./jobs.ts";
import { type LeaseQueries, leaseQueries } from "./leases.ts";
import { type LimitQueries, limitQueries } from "./limits.ts";
import { type MeterQueries, meterQueries } from "./meters.ts";
import { type NotificationQueries, notificationQueries } from "./notifications.ts";
import { type OperatorQueries, operatorQueries } from "./operators.ts";
import { type PaymentQueries, paymentQueries } from "./payments.ts";
import { type PeopleQueries, peopleQueries } from "./people.ts";
import { type PayingFactsQueries, payingFactsQueries } from "./paying-facts.ts";
import { type PrintApprovalQueries, printApprovalQueries } from "./print-approvals.ts";
import { type PrintRoomQueries, printRoomQueries } from "./print-room.ts";
import { type PrinterQueries, printerQueries } from "./printers.ts";
import { type PrivacyQueries, privacyQueries } from "./privacy.ts";
import type { QueryTable } from "./query-table.ts";
import { type ReleaseQueries, releaseQueries } from "./releases.ts";
import { type ReportQueries, reportQueries } from "./reports.ts";
import { type ScanQueries, scanQueries } from "./scans.ts";
import { type ScimQueries, scimQueries } from "./scim.ts";
import { type SignInQueries, signInQueries } from "./sign-in.ts";
import { type StandingQueries, standingQueries } from "./standings.ts";
import { type TerminalQueries, terminalQueries } from "./terminals.ts";
import { type TillQueries, tillQueries } from "./tills.ts";
import { type VoucherQueries, voucherQueries } from "./vouchers.ts";
import { type CredentialTrustQueries, credentialTrustQueries } from "./credential-trust.ts";

export interface AllQueries
  extends JobQueries,
    ReleaseQueries,
    PrinterQueries,
    TerminalQueries,
    PeopleQueries,
    CredentialQueries,
    SignInQueries,
    DirectoryQueries,
    ScimQueries,
    LimitQueries,
    StandingQueries,
    PayingFactsQueries,
    PrintApprovalQueries,
    BudgetQueries,
    CreditQueries,
    TillQueries,
    VoucherQueries,
    LeaseQueries,
    PaymentQueries,
    CopierQueries,
    MeterQueries,
    ScanQueries,
    PrintRoomQueries,
    ReportQueries,
    NotificationQueries,
    IntegrationQueries,
    OperatorQueries,
    CredentialTrustQueries,
    PrivacyQueries,
    EstablishmentQueries,
    BackupQueries,
    ClusterQueries {}

export const queries: QueryTable<AllQueries> = {
  ...jobQueries,
  ...leaseQueries,
  ...releaseQueries,
  ...printerQueries,
  ...terminalQueries,
  ...peopleQueries,
  ...credentialQueries,
  ...signInQueries,
  ...directoryQueries,
  ...scimQueries,
  ...limitQueries,
  ...standingQueries,
  ...payingFactsQueries,
  ...printApprovalQueries,
  ...budgetQueries,
  ...creditQueries,
  ...tillQueries,
  ...voucherQueries,
  ...paymentQueries,
  ...copierQueries,
  ...meterQueries,
  ...scanQueries,
  ...printRoomQueries,
  ...reportQueries,
  ...notificationQueries,
  ...integrationQueries,
  ...operatorQueries,
  ...credentialTrustQueries,
  ...privacyQueries,
  ...establishmentQueries,
  ...backupQueries,
  ...clusterQueries,
};
