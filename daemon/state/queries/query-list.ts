// Lists the tables of all queries. A new query in an existing table needs no change here.

import { type LeaseQueries, leaseQueries } from "#features/leases/queries/leases.ts";
import { type MeterQueries, meterQueries } from "#features/meters/queries/meters.ts";
import { type ScimQueries, scimQueries } from "#features/scim/queries/scim.ts";
import { type CredentialTrustQueries, credentialTrustQueries } from "./access/credential-trust.ts";
import { type CredentialQueries, credentialQueries } from "./access/credentials.ts";
import { type IntegrationQueries, integrationQueries } from "./access/integrations.ts";
import { type OperatorQueries, operatorQueries } from "./access/operators.ts";
import { type SignInQueries, signInQueries } from "./access/sign-in.ts";
import { type VoterSecretQueries, voterSecretQueries } from "./access/voter-secrets.ts";
import { type BackupQueries, backupQueries } from "./boxes/backup.ts";
import { type CalendarQueries, calendarQueries } from "./boxes/calendar.ts";
import { type ClusterQueries, clusterQueries } from "./boxes/cluster.ts";
import { type EstablishmentQueries, establishmentQueries } from "./boxes/establishment.ts";
import { type JobQueries, jobQueries } from "./jobs/jobs.ts";
import { type PrintRoomQueries, printRoomQueries } from "./jobs/print-room.ts";
import { type QuestionQueries, questionQueries } from "./jobs/questions.ts";
import { type ReleaseQueries, releaseQueries } from "./jobs/releases.ts";
import { type ScanQueries, scanQueries } from "./jobs/scans.ts";
import { type SenderQueries, senderQueries } from "./jobs/senders.ts";
import { type BudgetQueries, budgetQueries } from "./limits/budgets.ts";
import { type LimitQueries, limitQueries } from "./limits/limits.ts";
import { type PayingFactsQueries, payingFactsQueries } from "./limits/paying-facts.ts";
import { type PrintApprovalQueries, printApprovalQueries } from "./limits/print-approvals.ts";
import { type StandingQueries, standingQueries } from "./limits/standings.ts";
import { type CreditQueries, creditQueries } from "./money/credit.ts";
import { type PaymentQueries, paymentQueries } from "./money/payments.ts";
import { type TillQueries, tillQueries } from "./money/tills.ts";
import { type VoucherQueries, voucherQueries } from "./money/vouchers.ts";
import { type BestMatchQueries, bestMatchQueries } from "./people/best-matches.ts";
import { type DirectoryQueries, directoryQueries } from "./people/directories.ts";
import { type PeopleQueries, peopleQueries } from "./people/people.ts";
import { type PrivacyQueries, privacyQueries } from "./people/privacy.ts";
import { type CopierQueries, copierQueries } from "./printers/copiers.ts";
import { type PrinterQueries, printerQueries } from "./printers/printers.ts";
import { type TerminalQueries, terminalQueries } from "./printers/terminals.ts";
import type { QueryTable } from "./query-table.ts";
import { type ConsequenceQueries, consequenceQueries } from "./reports/consequences.ts";
import { type NoticedChangeQueries, noticedChangeQueries } from "./reports/noticed-changes.ts";
import { type NotificationQueries, notificationQueries } from "./reports/notifications.ts";
import { type ReferenceQueries, referenceQueries } from "./reports/references.ts";
import { type ReportQueries, reportQueries } from "./reports/reports.ts";

export interface AllQueries
  extends JobQueries,
    SenderQueries,
    ReleaseQueries,
    QuestionQueries,
    PrinterQueries,
    TerminalQueries,
    PeopleQueries,
    BestMatchQueries,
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
    ConsequenceQueries,
    NoticedChangeQueries,
    NotificationQueries,
    IntegrationQueries,
    ReferenceQueries,
    VoterSecretQueries,
    OperatorQueries,
    CredentialTrustQueries,
    PrivacyQueries,
    CalendarQueries,
    EstablishmentQueries,
    BackupQueries,
    ClusterQueries {}

export const queries: QueryTable<AllQueries> = {
  ...jobQueries,
  ...senderQueries,
  ...leaseQueries,
  ...releaseQueries,
  ...questionQueries,
  ...printerQueries,
  ...terminalQueries,
  ...peopleQueries,
  ...bestMatchQueries,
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
  ...consequenceQueries,
  ...noticedChangeQueries,
  ...notificationQueries,
  ...integrationQueries,
  ...referenceQueries,
  ...voterSecretQueries,
  ...operatorQueries,
  ...credentialTrustQueries,
  ...privacyQueries,
  ...calendarQueries,
  ...establishmentQueries,
  ...backupQueries,
  ...clusterQueries,
};
