// Queries: answered from this box's copy of the state, without the network. Lists belong here, never in `decide`.
import type { CloudAccess, CloudKind } from "../domain/cloud.ts";
import type { AlertDevice, OpenAlert } from "../domain/alert.ts";
import type { Incident, MailOrder } from "../domain/mail-order.ts";
import type { Overrun } from "../domain/overrun.ts";
import type { PushAddress } from "../domain/push-address.ts";
import type { ReportMail } from "../domain/report-mail.ts";
import type { ApiKey } from "../domain/api-key.ts";
import type { ApprovalRule, LargeAct } from "../domain/approval.ts";
import type { BoxRecord, JoinToken } from "../domain/box.ts";
import type { Copier, CopierTerms } from "../domain/copier.ts";
import type { Engine } from "../domain/conversion.ts";
import type { Delegation } from "../domain/delegation.ts";
import type { Tally, Ticket } from "../domain/document.ts";
import type {
  BoxId,
  ContractName,
  CopierName,
  JobId,
  PaymentId,
  PriceName,
  PrinterName,
  ProviderName,
  QueueName,
  ReservationId,
  SourceName,
  TerminalName,
  TillName,
  UserId,
} from "../domain/ids.ts";
import type { IdentityProvider, ProvenSignIn, SecondFactor } from "../domain/identity-provider.ts";
import type { Erasure } from "../domain/erasure.ts";
import type { ReaderProfiles } from "../domain/reader-profile.ts";
import type { GrantPlans } from "../domain/grant-plan.ts";
import type { Grant } from "../domain/grant.ts";
import type { Job, JobState } from "../domain/job.ts";
import type { JobField } from "../domain/job-field.ts";
import type { Message, NoticeDefaults } from "../domain/message.ts";
import type { Money } from "../domain/money.ts";
import type { BackupSecrets, NightlyBackup } from "../domain/nightly-backup.ts";
import type { Scanning } from "../domain/scan.ts";
import type { PrintRoomOrder, PrintRoom } from "../domain/order.ts";
import type { Payment, PaymentContract, RefundRequest } from "../domain/payment.ts";
import type { PaymentFinding } from "../domain/payment-finding.ts";
import type { PriceProfile, Quote } from "../domain/price.ts";
import type { Printer, Queue, Terminal, TerminalScreen } from "../domain/printing.ts";
import type { Refusal } from "../domain/refusal.ts";
import type { Reach } from "../domain/permissions.ts";
import type { Reservation, Resolution } from "../domain/reservation.ts";
import type { Quota, QuotaLine, QuotaOwner } from "../domain/quota.ts";
import type { Rights } from "../domain/right.ts";
import type { RuleBook } from "../domain/rule.ts";
import type { Retention } from "../domain/retention.ts";
import type { Source, SourceRun } from "../domain/source.ts";
import type { Till, TillState } from "../domain/till.ts";
import type { ActivityChoice, UnitKind, UnitView } from "../domain/unit.ts";
import type { BrowserSession, CardOf, PrintCode, User } from "../domain/user.ts";
import type { VatRule } from "../domain/vat.ts";
import type { VoucherBatch } from "../domain/voucher.ts";
import type { Webhook } from "../domain/webhook.ts";
import type { DebtorList, DebtorQuery } from "./debtors.ts";
import type { QueueToken } from "./keys.ts";
import type { SortPosition } from "./ordered.ts";
import type { PeopleQuery } from "./people-index.ts";

export interface CreditView {
  readonly balance: Money;
  readonly reserved: Money;
  readonly spendable: Money;
  readonly limited: boolean;
}

/** Credit with its parts. */
export interface PersonCredit extends CreditView {
  /** Part of the balance that belongs to the person, and is paid out when they leave. */
  readonly own: Money;
  /** Amount that the person owes, whatever was granted to them. */
  readonly debt: Money;
  /** Rest of what the place gave, the first to end first. */
  readonly grants: readonly Grant[];
  /** Next regular grant. Absent: none. */
  readonly coming?: { readonly amount: Money; readonly day: string };
}

export interface TillView {
  readonly till: Till;
  /** Absent: it was never opened. */
  readonly state?: TillState;
}

export interface VoucherBatchView {
  readonly batch: VoucherBatch;
  readonly used: number;
  /** Value of the cards that are not redeemed. */
  readonly open: Money;
}

export interface JobFilter {
  readonly user?: UserId;
  readonly queue?: QueueName;
  readonly held?: boolean;
  /** Jobs without an owner. */
  readonly unclaimed?: boolean;
  /** Jobs a box may try, or try again, by itself: sent for later, nothing of them left it, or their document may read better. */
  readonly open?: true;
}

/** A job that left the store lately, kept in memory so that clients can still ask how it ended. */
export interface EndedJob {
  readonly job: Job;
  readonly state: JobState;
  readonly endedAt: number;
  readonly impressions: number;
  readonly charged: Money;
  /** Fields of its row: expected impressions, price without a charge, and the reason why it stopped. */
  readonly expected?: number;
  readonly price?: Money;
  readonly reason?: string;
  /** Reason for review, where it was charged without proof. */
  readonly review?: string;
}

/** Name → [what it carries, what it answers]. */
export interface Questions {
  user: [{ id: UserId }, User | undefined];
  "user-by-login": [{ login: string }, User | undefined];
  /**
   * Finds the user meant by a name that a computer or a person gives: a login, also with its domain, or a mail address
   * (`daemon/domain/login.ts`). `present`: no user whose account has ended.
   */
  "user-by-name": [{ typed: string; present?: true }, User | undefined];
  "user-by-card": [{ indexes: readonly string[] }, User | undefined];
  "user-by-code": [{ indexes: readonly string[] }, User | undefined];
  /** A card, regardless of its holder, also after its end. */
  card: [{ indexes: readonly string[] }, CardOf | undefined];
  code: [{ user: UserId }, PrintCode | undefined];
  "user-by-token": [{ hash: string }, User | undefined];
  /** Oldest first. */
  "queue-tokens": [{ user: UserId }, readonly QueueToken[]];
  /** Time at which the first administrator was made, ms since 1970. */
  claimed: [object, number | undefined];
  session: [{ id: string }, BrowserSession | undefined];
  /** Sessions of one user, oldest first. */
  sessions: [{ user: UserId }, readonly BrowserSession[]];
  /** To one person, oldest first; those to be confirmed stay until they are. */
  messages: [{ user: UserId }, readonly Message[]];
  notices: [object, NoticeDefaults | undefined];
  retention: [object, Retention];
  /** People who were erased, while backups may hold them. */
  erasures: [object, readonly Erasure[]];
  /** Cards of one user, in the order they were added. */
  cards: [{ user: UserId }, readonly CardOf[]];
  /** A page of a list of people. */
  people: [
    PeopleQuery,
    { readonly users: readonly User[]; readonly total: number; readonly next?: SortPosition },
  ];
  debtors: [DebtorQuery, DebtorList];
  /** Delegations that a user gave, or has, and that are in force. */
  delegations: [{ user: UserId }, readonly Delegation[]];
  /**
   * Held jobs of others that a user may release, oldest first: of those who named them and, where `operates`, of those whose operator they are,
   * or of everybody where they have the right "Admin" at one of the printers.
   */
  "shared-jobs": [{ user: UserId; operates: boolean; printers?: readonly PrinterName[] }, readonly Job[]];
  /** Ids of the people whom an operator may see, also of those who left. */
  "people-within": [{ reach: Reach }, readonly UserId[]];
  /** Sites, groups, departments or activities: those that were set up, and those that people belong to. By name. */
  units: [{ kind: UnitKind }, readonly UnitView[]];
  /** One unit. undefined: it was never set up, and has no members. */
  unit: [{ kind: UnitKind; unit: string }, UnitView | undefined];
  /** Activities that a user may print for, and how many there are: the one chosen last comes first. */
  "activities-of": [
    { user: UserId; search?: string; from?: number; limit: number },
    { readonly activities: readonly ActivityChoice[]; readonly total: number },
  ];
  /** Every quota that was set. */
  quotas: [object, readonly Quota[]];
  /** Rest of the quotas of an owner now; for a user also those of their department and of an activity. Empty for a group. */
  "quota-lines": [{ owner: QuotaOwner; activity?: string }, readonly QuotaLine[]];
  "grant-plans": [object, GrantPlans];
  /** People of one page whose regular grant, or the end of one, is not in the ledger yet. */
  "due-grants": [
    { after?: UserId; limit: number },
    { readonly users: readonly UserId[]; readonly next?: UserId },
  ];
  rights: [object, Rights];
  /** Reports that go out by mail. */
  "report-mails": [object, readonly ReportMail[]];
  "api-keys": [object, readonly ApiKey[]];
  webhooks: [object, readonly Webhook[]];
  /** Extra fields on jobs, in their order. */
  "job-fields": [object, readonly JobField[]];
  "approval-rule": [object, ApprovalRule];
  /** Acts that need a second administrator, newest first. */
  "large-acts": [object, readonly LargeAct[]];
  /** Mails that no box has taken yet, oldest first. */
  "mail-orders": [object, readonly MailOrder[]];
  "push-addresses": [{ user: UserId }, readonly PushAddress[]];
  incidents: [object, Readonly<Record<string, Incident>>];
  "open-alerts": [{ device: AlertDevice }, readonly OpenAlert[]];
  /** All tills, by name. */
  tills: [object, readonly TillView[]];
  till: [{ till: TillName }, TillView | undefined];
  vat: [object, VatRule];
  /** The last first. */
  "voucher-batches": [object, readonly VoucherBatchView[]];
  "voucher-batch": [{ batch: string }, VoucherBatch | undefined];
  /** Says whether a card with this index is here, used or not. */
  "has-voucher": [{ voucher: string }, boolean];
  rules: [object, RuleBook | undefined];
  /** Earlier versions, the last first. */
  "former-rules": [object, readonly RuleBook[]];
  /** Users by their ids, closed ones too: a page at a time, so that others work in between. */
  "users-after": [{ after?: UserId; limit: number }, readonly User[]];
  /** Sources, in their order. */
  sources: [object, readonly Source[]];
  source: [{ source: SourceName }, Source | undefined];
  run: [{ source: SourceName }, SourceRun | undefined];
  /** Services where people sign in, by name. */
  providers: [object, readonly IdentityProvider[]];
  provider: [{ provider: ProviderName }, IdentityProvider | undefined];
  /** Answer of a provider. */
  "sign-in": [{ id: string }, ProvenSignIn | undefined];
  /** Some answers that cannot come again. */
  "sign-ins-over": [object, readonly string[]];
  /** Answers of sign-in services about a user that no browser has used. */
  "sign-ins-of": [{ user: UserId }, readonly string[]];
  /** `ticket` absent: all of the provider. */
  "sessions-of-ticket": [{ provider: ProviderName; ticket?: string }, readonly BrowserSession[]];
  /** People whom several directories call the same; empty: the login is one person's at most. */
  namesakes: [{ login: string }, readonly UserId[]];
  /** Only user with this mail address, entered by an administrator. */
  "user-by-email": [{ email: string }, User | undefined];
  clouds: [{ user: UserId }, Readonly<Partial<Record<CloudKind, CloudAccess>>>];
  "second-factor": [{ user: UserId }, SecondFactor | undefined];
  /** Person whom a source would give this id: they may have been here before it. */
  "person-of-source": [{ user: UserId }, User | undefined];
  /** People who left under that login. `owed`: only those whose money is still here. */
  "closed-users": [{ login: string; owed?: boolean }, readonly User[]];
  /** People whose code alone no longer signs in, because too many others came since. */
  "short-codes": [object, readonly User[]];
  /** People who left, or whose time has ended, and who are not closed yet. */
  "ended-users": [object, readonly User[]];
  "user-count": [object, number];
  "locked-until": [{ subject: string }, readonly number[]];
  "user-credit": [{ user: UserId }, PersonCredit | undefined];
  job: [{ id: JobId }, Job | undefined];
  "job-by-number": [{ number: number }, Job | undefined];
  /** Oldest first. */
  jobs: [JobFilter, readonly Job[]];
  "ended-job": [{ number?: number; id?: JobId }, EndedJob | undefined];
  /** Newest first; at most the few hundred kept. */
  "ended-jobs": [object, readonly EndedJob[]];
  quote: [{ job: JobId; printer?: PrinterName; ticket?: Ticket }, Quote | Refusal];
  /** Converters of this box, for printers that do not take a document's format. */
  engines: [object, readonly Engine[]];
  queue: [{ queue: QueueName }, Queue | undefined];
  /** Finds a queue by a typed name: exactly that name first, then without regard to capitals where only one queue fits. */
  "queue-by-name": [{ typed: string }, Queue | undefined];
  queues: [object, readonly Queue[]];
  "default-queue": [object, Queue | undefined];
  printer: [{ printer: PrinterName }, Printer | undefined];
  printers: [object, readonly Printer[]];
  price: [{ price: PriceName }, PriceProfile | undefined];
  prices: [object, readonly PriceProfile[]];
  terminal: [{ terminal: TerminalName }, Terminal | undefined];
  terminals: [object, readonly Terminal[]];
  copiers: [object, readonly Copier[]];
  /** User who has the code for copiers with this hash. */
  "copier-code-owner": [{ index: string }, UserId | undefined];
  /** undefined: the copier or the person is gone. */
  "copier-terms": [
    {
      copier: CopierName;
      user: UserId;
      /** Activity that the person chose. */
      activity?: string;
      /** Sides that they have copied in this visit: rules may limit them. */
      made?: Tally;
    },
    CopierTerms | undefined,
  ];
  /** `copier`: the name of the scanner. */
  "scan-price": [{ copier: CopierName; user: UserId; pages: number }, Money];
  overruns: [object, readonly Overrun[]];
  "reader-profiles": [object, ReaderProfiles];
  "payment-contracts": [object, readonly PaymentContract[]];
  "payment-contract": [{ contract: ContractName }, PaymentContract | undefined];
  /** Sealed, by the provider's fields; none at an observer. */
  "payment-secrets": [{ contract: ContractName }, Readonly<Record<string, string>>];
  /** `user`: of one that may be credited. */
  payment: [{ id: PaymentId; user?: UserId }, Payment | undefined];
  /** Newest first; for some weeks after their end. */
  payments: [{ user?: UserId }, readonly Payment[]];
  /** Payments that are not credited. */
  "payments-open": [object, readonly Payment[]];
  /** Oldest first. */
  "payment-findings": [object, readonly PaymentFinding[]];
  "payment-finding": [{ id: string }, PaymentFinding | undefined];
  /** Life of the state: a restore or a recovery begins the next. */
  incarnation: [object, string];
  /** Newest first. */
  "refund-requests": [object, readonly RefundRequest[]];
  /** Says whether people may give credit to each other. */
  transfers: [object, boolean];
  "print-room": [object, PrintRoom | undefined];
  scanning: [object, Scanning];
  "nightly-backup": [object, NightlyBackup | undefined];
  /** Sealed; boxes that do not vote know none. */
  "backup-secrets": [object, BackupSecrets | undefined];
  /** Newest first; for some weeks after their end. */
  orders: [{ user?: UserId }, readonly PrintRoomOrder[]];
  /** Every box of the ledger, the removed ones too. */
  boxes: [object, readonly BoxRecord[]];
  box: [{ id: BoxId }, BoxRecord | undefined];
  /** Issuer on that box's receipts at that time, ms since 1970. */
  issuer: [{ box: BoxId; at: number }, string | undefined];
  /** Feature level that every box has. */
  level: [object, number];
  /** Join tokens, also those whose time is over and that were not ended yet. */
  "join-tokens": [object, readonly JoinToken[]];
  screen: [{ id: string }, TerminalScreen | undefined];
  /** Oldest first. */
  screens: [{ terminal: TerminalName }, readonly TerminalScreen[]];
  reservation: [{ id: ReservationId }, Reservation | undefined];
  reservations: [object, readonly Reservation[]];
  /** End of a reservation of which nothing came out, while its job lives. */
  resolution: [{ id: ReservationId }, Resolution | undefined];
}

export type QueryName = keyof Questions;
export type Query<N extends QueryName = QueryName> = N extends QueryName
  ? { readonly name: N } & Questions[N][0]
  : never;
export type Answer<N extends QueryName> = Questions[N][1];
