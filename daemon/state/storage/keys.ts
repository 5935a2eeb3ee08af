// The keys of the core and the record that each holds; an extra has its own in its `records.ts`. Values are JSON;
// readers keep fields they do not know.

import type { RecentActs } from "#domain/access/account-control.ts";
import type { ApiKey } from "#domain/access/api-key.ts";
import type { ApprovalRule, LargeAct } from "#domain/access/approval.ts";
import type {
  IdentityProvider,
  ProvenSignIn,
  SamlKey,
  SecondFactor,
} from "#domain/access/identity-provider.ts";
import type { PlainDeviceList } from "#domain/access/plain-device.ts";
import type { Recovery } from "#domain/access/recovery-code.ts";
import type { ExposedSecret, SecretOwner } from "#domain/access/secret-owner.ts";
import type { BrowserSession } from "#domain/access/session-lifetime.ts";
import type { NoticedAddress } from "#domain/access/shared-address.ts";
import type { Lock } from "#domain/access/sign-in-lockout.ts";
import type { BoxRecord } from "#domain/boxes/box.ts";
import type { CutPlan } from "#domain/boxes/cut-plan.ts";
import type { Establishment } from "#domain/boxes/establishment.ts";
import type { DeclinableStep } from "#domain/boxes/first-steps.ts";
import type { JoinToken } from "#domain/boxes/join-token.ts";
import type { BackupSecrets, NightlyBackup, PassphraseHashes } from "#domain/boxes/nightly-backup.ts";
import type { DayTakings } from "#domain/boxes/observer-takings-limit.ts";
import type { Allowance } from "#domain/boxes/offline-allowance.ts";
import type { PlaceCalendar } from "#domain/boxes/place-calendar.ts";
import type { Rollout, UpdateReport } from "#domain/boxes/rollout.ts";
import type {
  SettingsHead,
  SettingsLayer,
  SettingsReport,
  StoredSettings,
} from "#domain/boxes/stored-settings.ts";
import type {
  AccountId,
  BoxId,
  CommandId,
  ContractName,
  CopierName,
  JobId,
  OrderId,
  PaymentId,
  PriceName,
  PrinterName,
  ProviderName,
  QueueName,
  ReservationId,
  RowId,
  SourceName,
  TerminalName,
  TillName,
  UserId,
} from "#domain/ids.ts";
import type { PriceProfile } from "#domain/jobs/charges/price.ts";
import type { Reservation, Resolution } from "#domain/jobs/charges/reservation.ts";
import type { Delegation } from "#domain/jobs/delegation.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { JobField } from "#domain/jobs/job-field.ts";
import type { PrintRoom, PrintRoomOrder } from "#domain/jobs/print-room-order.ts";
import type { CloudAccess, CloudKind } from "#domain/jobs/scans/cloud.ts";
import type { Scanning } from "#domain/jobs/scans/scan.ts";
import type { ScanPreferences } from "#domain/jobs/scans/scan-preferences.ts";
import type { TaughtNames } from "#domain/jobs/taught-name.ts";
import type { Rights } from "#domain/limits/access-right.ts";
import type { Budget, BudgetMembership } from "#domain/limits/budget.ts";
import type { RuleBook } from "#domain/limits/print-rule.ts";
import type { OwnedPayerSetting } from "#domain/limits/purse.ts";
import { encodeOwnerName, type Quota, type QuotaOwner } from "#domain/limits/quota.ts";
import type { QuotaUsage } from "#domain/limits/quota-usage.ts";
import type { Account } from "#domain/money/account.ts";
import type { SavedBookkeeping } from "#domain/money/bookkeeping.ts";
import type { GrantPlans } from "#domain/money/grant-plan.ts";
import type { HeldPayment } from "#domain/money/held-payment.ts";
import type { Row } from "#domain/money/ledger.ts";
import type { Payment, PaymentContract } from "#domain/money/payment.ts";
import type { PaymentFinding } from "#domain/money/payment-finding.ts";
import type { RefundRequest } from "#domain/money/refund-request.ts";
import type { TaxedCredit } from "#domain/money/taxed-credit.ts";
import type { Till, TillState } from "#domain/money/till.ts";
import type { VatRule } from "#domain/money/vat.ts";
import type { Voucher, VoucherBatch } from "#domain/money/voucher.ts";
import type { Erasure } from "#domain/people/erasure.ts";
import type { Unit, UnitKind } from "#domain/people/organisational-unit.ts";
import type { Retention } from "#domain/people/personal-data-retention.ts";
import type { RememberedList } from "#domain/people/remembered-list.ts";
import type { SetterRights, User } from "#domain/people/user.ts";
import type { Source, SourceRun } from "#domain/people/user-source.ts";
import type { Copier } from "#domain/printers/copier.ts";
import type { Printer, Queue, Terminal, TerminalScreen } from "#domain/printers/printing.ts";
import type { ReaderProfiles } from "#domain/printers/reader-profile.ts";
import type { AlertDevice, OpenAlert } from "#domain/reports/alert.ts";
import type { Incident, MailOrder, MailWay, ReceivedMail } from "#domain/reports/mail-queue.ts";
import type { NoticedChange, NoticedChangeList } from "#domain/reports/noticed-change.ts";
import type { PushAddress } from "#domain/reports/push-address.ts";
import type { ReportMail } from "#domain/reports/report-mail.ts";
import type { Message, NoticeDefaults } from "#domain/reports/user-notification.ts";
import type { Webhook } from "#domain/reports/webhook.ts";
import { foldForSearch } from "#domain/search-text.ts";
import type { KeptAct, KeptStep } from "#domain/undo.ts";
import type { ExtraRecords } from "./record-list.ts";
import type { TableName, TableRecords } from "./table-records.ts";

export interface Meta {
  /**
   * Feature level that all boxes support (`daemon/state/feature-levels.ts`); a box with older code must not
   * read or change this state. Never lowered. The first release wrote none.
   */
  readonly level?: number;
  readonly incarnation: string;
  /** Earlier incarnations, newest first. A box that still has one of them switches to the current one. */
  readonly former?: readonly string[];
  /** Set by a restore: for each earlier incarnation, the revision up to which the state has its credentials. */
  readonly credentialsUpTo?: Readonly<Record<string, number>>;
  /** Currency of every amount in the state and the ledger. */
  readonly currency: string;
  /** Set from the upgrade to level 5 until the secrets that only voters need have left the observers' records. */
  readonly isWithdrawalDue?: true;
  /** When they had left, if observers held any. */
  readonly secretsWithdrawnAt?: number;
  /** The box whose UUIDs the queues have under a shared name, even once it is gone; and the time of that upgrade. */
  readonly sharedUuids?: { readonly box: BoxId; readonly since?: number };
  /** When older data was raised. Since then, codes for printers outlast their slips, and visitors pay whole coins. */
  readonly lastingCodesSince?: number;
}

/** The token in a personal queue URI, which authenticates the user. */
export interface QueueToken {
  /** Hash of the token, so that someone who reads the state cannot print with it. */
  readonly id: string;
  readonly user: UserId;
  readonly queue: QueueName;
  /** Name that the owner gave the device. */
  readonly device?: string;
  readonly createdAt: number;
  /** When the first job was sent to it. */
  readonly firstUsedAt?: number;
  /** The rights of whoever made it, if they were limited. */
  readonly setWith?: SetterRights;
}

/** A box's epoch, and how much of its journal is booked. */
export interface Epoch {
  /** Work that carries a lower number dates from before the box was declared dead. */
  readonly epoch: number;
  /** The sequence number and the hash of the last booked entry, if there is one. */
  readonly drained?: number;
  readonly head?: string;
  /** The last entries that the latest backup and the one before cover. The box may discard up to `safe`. */
  readonly held?: number;
  readonly safe?: number;
  /**
   * The end of the box's journal when the box last rejoined with a token. Payments up to that entry wait for
   * an administrator.
   */
  readonly distrustedUpTo?: number;
}

/** The stored result of a command, so that a retry with the same id is not executed twice. */
export interface IdempotencyRecord {
  /** Hash of the request, to tell a retry from another command under the same id. */
  readonly fingerprint: string;
  readonly outcome: unknown;
  readonly at: number;
  /** Set once a row says that the command was executed (`daemon/state/decide/executed-commands.ts`). */
  readonly recorded?: true;
}

/**
 * The print rules as they are stored: `rules` is followed by those of `moreParts` records (`rule-books.ts`).
 */
export type StoredRuleBook = RuleBook & { readonly moreParts?: number };

/** Makes an id of any length and characters fit into a key. */
const toKeyPart = (id: string): string => id.slice(0, 300).toWellFormed();

export const keys = {
  meta: "/q/meta",
  levels: "/q/levels",
  config: "/q/config",
  calendar: "/q/calendar",
  cutPlan: "/q/cut-plan",
  establishment: "/q/establishment",
  logo: "/q/logo",
  settingsHead: "/q/settings-head",
  settings: (layer: SettingsLayer) => `/q/settings/${layer}` as const,
  /** Under `/k/`, which only voters can read. */
  settingSecrets: (layer: SettingsLayer) => `/k/settings/${layer}` as const,
  voterSecrets: ({ kind, name }: SecretOwner) => `/k/secret/${kind}/${name}` as const,
  exposedSecrets: "/k/exposed-secrets",
  settingsReport: (box: BoxId) => `/q/settings-report/${box}` as const,
  declinedSteps: "/q/declined-steps",
  user: (id: UserId) => `/q/user/${id}` as const,
  login: (realm: string, login: string) => `/q/login/${realm}/${login}` as const,
  /** The users who share this login across directories; stored only if there are several. */
  namesakes: (login: string) => `/q/namesake/${login}` as const,
  /** Maps the id derived from a directory entry to that of a user who existed before it. */
  linked: (id: UserId) => `/q/linked/${id}` as const,
  delegation: (from: UserId, to: UserId) => `/q/delegation/${from}/${to}` as const,
  unit: (kind: UnitKind, name: string) =>
    `/q/unit/${kind}/${encodeURIComponent(name.toWellFormed())}` as const,
  quota: (kind: Exclude<QuotaOwner["kind"], "group">, name: string) =>
    `/q/quota/${kind}/${encodeURIComponent(foldForSearch(name).toWellFormed())}` as const,
  quotaUsage: (owner: QuotaOwner) => `/q/usage/${owner.kind}/${encodeOwnerName(owner)}` as const,
  table: (table: TableName) => `/q/table/${table}` as const,
  page: (table: TableName, page: number) => `/q/page/${table}/${page}` as const,
  rightCells: (row: number, kind: string, page: number) =>
    `/q/page/right-cells/${row}/${kind}/${page}` as const,
  /** A part of the text of the long record under `key`. */
  part: (key: string, part: number) => `/q/page/part${key}/${part}` as const,
  groupQuotas: "/q/quotas/group",
  grantPlans: "/q/grant-plans",
  budget: (account: AccountId) => `/q/budget/${account}` as const,
  budgetMember: (user: UserId) => `/q/budget-member/${user}` as const,
  payer: (user: UserId) => `/q/payer/${user}` as const,
  rights: "/q/rights",
  bookkeeping: "/q/bookkeeping",
  closedMonths: "/q/closed-months",
  reportMails: "/q/report-mails",
  apiKeys: "/q/api-keys",
  webhooks: "/q/webhooks",
  jobFields: "/q/job-fields",
  approvalRule: "/q/approval-rule",
  largeActs: "/q/large-acts",
  administratorRemovals: "/q/administrator-removals",
  mailOrders: "/q/mail-orders",
  mailOrder: (way: MailWay, id: string) => `/q/mail-order/${way}/${toKeyPart(id)}` as const,
  incidents: "/q/incidents",
  noticedChanges: "/q/noticed-changes",
  noticedChange: (id: string) => `/q/noticed-change/${toKeyPart(id)}` as const,
  alerts: ({ kind, name }: AlertDevice) => `/q/alert/${kind}/${name}` as const,
  receivedMails: "/q/received-mails",
  receivedMail: (id: string) => `/q/received-mail/${toKeyPart(id)}` as const,
  rules: "/q/rules",
  /** Earlier versions of the rules. */
  formerRules: (version: number) => `/q/rules-before/${version}` as const,
  rulePart: (version: number, part: number) => `/q/rule-part/${version}/${part}` as const,
  source: (name: SourceName) => `/q/source/${name}` as const,
  rememberedLists: "/q/remembered-lists",
  run: (name: SourceName) => `/q/run/${name}` as const,

  provider: (name: ProviderName) => `/q/provider/${name}` as const,
  samlKey: "/q/saml-key",
  signIn: (id: string) => `/q/sign-in/${id}` as const,
  secondFactor: (user: UserId) => `/q/factor/${user}` as const,
  clouds: (user: UserId) => `/q/cloud/${user}` as const,
  card: (index: string) => `/q/card/${index}` as const,
  code: (index: string) => `/q/code/${index}` as const,
  lock: (subject: string) => `/q/lock/${subject}` as const,
  userCount: "/q/count/user",
  /** Number of current visits. */
  visitCount: "/q/count/visit",
  auditCount: "/q/count/audit",
  activityBudgetCount: "/q/count/activity-budget",
  recovery: "/q/recovery",
  claim: "/q/claim",
  session: (id: string) => `/q/session/${id}` as const,
  screen: (id: string) => `/q/screen/${id}` as const,
  token: (hash: string) => `/q/token/${hash}` as const,
  joinToken: (hash: string) => `/q/join/${hash}` as const,
  account: (id: AccountId) => `/q/account/${id}` as const,
  allowance: (box: BoxId, account: AccountId) => `/q/allowance/${box}/${account}` as const,
  taken: (box: BoxId) => `/q/taken/${box}` as const,
  heldPayment: (id: string) => `/q/held-payment/${id}` as const,
  contract: (name: ContractName) => `/q/contract/${name}` as const,
  /** Under `/k/`, which only voters can read. */
  contractSecrets: (name: ContractName) => `/k/contract/${name}` as const,
  payment: (id: PaymentId) => `/q/payment/${id}` as const,
  paid: (user: UserId, id: PaymentId) => `/q/paid/${user}/${id}` as const,
  paymentFinding: (id: string) => `/q/payment-finding/${id}` as const,
  paymentFindingCount: "/q/count/payment-finding",
  refundRequest: (reservation: string) => `/q/refund/${reservation}` as const,
  transfers: "/q/transfers",
  reservation: (id: ReservationId) => `/q/reservation/${id}` as const,
  resolve: (id: ReservationId) => `/q/resolve/${id}` as const,
  job: (id: JobId) => `/q/job/${id}` as const,
  taughtNames: (user: UserId) => `/q/taught-names/${user}` as const,
  noticedAddress: (address: string) => `/q/noticed-address/${toKeyPart(address)}` as const,
  queue: (name: QueueName) => `/q/queue/${name}` as const,
  defaultQueue: "/q/default/queue",
  printer: (name: PrinterName) => `/q/printer/${name}` as const,
  price: (name: PriceName) => `/q/price/${name}` as const,
  terminal: (name: TerminalName) => `/q/terminal/${name}` as const,
  copier: (name: CopierName) => `/q/copier/${name}` as const,
  /** A user's copier code, by its hash. A code is never reassigned, because copiers keep counters for it. */
  copierCode: (index: string) => `/q/copier-code/${index}` as const,
  readerProfiles: "/q/reader-profiles",
  plainDevices: "/q/plain-devices",
  till: (name: TillName) => `/q/till/${name}` as const,
  tillState: (name: TillName) => `/q/till-state/${name}` as const,
  tillCount: "/q/count/till",
  explainedTillLines: (name: TillName) => `/q/till-explained/${name}` as const,
  vat: "/q/vat",
  taxedCredit: (user: UserId) => `/q/taxed-credit/${user}` as const,
  voucherBatch: (id: string) => `/q/voucher-batch/${id}` as const,
  printRoom: "/q/print-room",
  /** The number of the latest order. */
  orderCount: "/q/count/order",
  scanning: "/q/scanning",
  scanPreferences: (user: UserId) => `/q/scan-preferences/${user}` as const,
  order: (id: OrderId) => `/q/order/${id}` as const,
  voucher: (index: string) => `/q/voucher/${index}` as const,
  notices: "/q/notices",
  retention: "/q/retention",
  nightlyBackup: "/q/nightly-backup",
  lastBackup: "/q/last-backup",
  /** Under `/k/`, which only voters can read. */
  backupSecrets: "/k/nightly-backup",
  erased: (id: UserId) => `/q/erased/${id}` as const,
  pushAddresses: (user: UserId) => `/q/push/${user}` as const,
  messages: (user: UserId) => `/q/message/${user}` as const,
  box: (id: BoxId) => `/q/box/${id}` as const,
  rollout: "/q/rollout",
  updateReport: (box: BoxId) => `/q/update-report/${box}` as const,
  issuers: (id: BoxId) => `/q/issuer/${id}` as const,
  epoch: (id: BoxId) => `/q/epoch/${id}` as const,
  keptAct: (id: string) => `/q/kept-act/${id}` as const,
  keptStep: (id: string, step: number) => `/k/kept-step/${id}/${step}` as const,
  row: (id: RowId) => `/k/row/${id}` as const,
  ack: (box: string) => `/k/ack/${box}` as const,
  trimmed: "/k/trimmed",
  receipt: (id: CommandId) => `/k/receipt/${id}` as const,
} as const;

/** The record type for each key prefix. The longest matching prefix decides. */
export interface Records extends TableRecords, ExtraRecords {
  "/q/meta": Meta;
  /**
   * For each feature level, the number of boxes that support that level and no higher one. Only boxes that
   * can hold back an upgrade of the cluster are counted.
   */
  "/q/levels": Readonly<Record<string, number>>;
  "/q/config": number;
  "/q/cut-plan": CutPlan;
  "/q/establishment": Establishment;
  /** The establishment's logo: a PNG in base64. */
  "/q/logo": string;
  "/q/settings-head": SettingsHead;
  "/q/settings/": StoredSettings;
  "/k/settings/": Readonly<Record<string, string>>;
  /** The encrypted secrets of one record, by their placeholders there (`voter-secrets.ts`). */
  "/k/secret/": Readonly<Record<string, string>>;
  "/k/exposed-secrets": readonly ExposedSecret[];
  "/q/settings-report/": SettingsReport;
  /** The first steps that an administrator took off the checklist. */
  "/q/declined-steps": readonly DeclinableStep[];
  "/q/user/": User;
  "/q/login/": UserId;
  "/q/namesake/": readonly UserId[];
  "/q/linked/": UserId;
  "/q/delegation/": Delegation;
  "/q/unit/": Unit;
  "/q/quota/": Quota;
  "/q/usage/": QuotaUsage;
  /** Apart from the establishment's record, because most decisions read it. */
  "/q/calendar": PlaceCalendar;
  /** Read these two through `tables.ts`, which also knows the tables that take their place. */
  "/q/quotas/group": Readonly<Record<string, Quota>>;
  "/q/grant-plans": GrantPlans;
  /** The terms of a budget, by the id of its account. */
  "/q/budget/": Budget;
  "/q/budget-member/": BudgetMembership;
  "/q/payer/": OwnedPayerSetting;
  /** Read it through `rights.ts`, which also knows the table that takes its place. */
  "/q/rights": Rights;
  /** The first and the last closed month, and the end of the last in ms since 1970. */
  "/q/closed-months": { readonly first: string; readonly last: string; readonly to: number };
  "/q/report-mails": Readonly<Record<string, ReportMail>>;
  /** API keys by name. */
  "/q/api-keys": Readonly<Record<string, ApiKey>>;
  "/q/webhooks": Readonly<Record<string, Webhook>>;
  "/q/job-fields": readonly JobField[];
  "/q/approval-rule": ApprovalRule;
  "/q/large-acts": Readonly<Record<string, LargeAct>>;
  /** The people who took another administrator's rights away, each with the time. */
  "/q/administrator-removals": RecentActs;
  /** Outgoing mails and push messages that wait for a box to send them. */
  "/q/mail-order/mail/": MailOrder;
  "/q/mail-order/push/": MailOrder;
  /** Recently received mails with documents. */
  "/q/received-mail/": ReceivedMail;
  /** Earlier releases wrote the next three records instead of the keys above and the table of incidents. */
  "/q/mail-orders": readonly MailOrder[];
  "/q/received-mails": Readonly<Record<string, ReceivedMail>>;
  "/q/incidents": Readonly<Record<string, Incident>>;
  "/q/noticed-changes": NoticedChangeList;
  "/q/noticed-change/": NoticedChange;
  /** Alerts of a printer or a box that have not ended. */
  "/q/alert/": readonly OpenAlert[];
  "/q/rules": StoredRuleBook;
  "/q/rules-before/": StoredRuleBook;
  "/q/rule-part/": RuleBook;
  "/q/source/": Source;
  "/q/run/": SourceRun;
  /** Newest first. */
  "/q/remembered-lists": { readonly lists: readonly RememberedList[] };

  "/q/provider/": IdentityProvider;
  "/q/saml-key": SamlKey;
  /** Sign-in responses of identity providers, kept for as long as they could be replayed. */
  "/q/sign-in/": ProvenSignIn;
  "/q/factor/": SecondFactor;
  "/q/cloud/": Readonly<Partial<Record<CloudKind, CloudAccess>>>;
  /**
   * Finds a user by the keyed hash of a card number. `ends` (the number's last characters) and `addedAt` are
   * absent in old records. `endsAt` is when a lent card expires.
   */
  "/q/card/": {
    readonly user: UserId;
    readonly ends?: string;
    readonly addedAt?: number;
    readonly endsAt?: number;
    /** The rights of whoever added it, if they were limited. */
    readonly setWith?: SetterRights;
  };
  /**
   * Finds a user by their sign-in code. `digits` is the code's length, and is absent in old records. The
   * required length grows with the number of users, so `digits` is used to warn users whose code no longer
   * meets it.
   */
  "/q/code/": { readonly user: UserId; readonly digits?: number };
  "/q/lock/": Lock;
  "/q/count/user": number;
  "/q/count/visit": number;
  "/q/count/audit": number;
  /** Tells a decision, which cannot list them, whether access to every activity opens any budget. */
  "/q/count/activity-budget": number;
  /** Who became the first administrator, and when. Nobody can claim the box afterwards. */
  "/q/claim": { readonly user: UserId; readonly at: number };
  "/q/recovery": Recovery;
  "/q/session/": BrowserSession;
  "/q/screen/": TerminalScreen;
  "/q/token/": QueueToken;
  "/q/join/": JoinToken;
  "/q/account/": Account;
  "/q/allowance/": Allowance;
  "/q/taken/": DayTakings;
  /** A counter that earlier releases kept. Nothing reads it. */
  "/q/suspense": object;
  "/q/held-payment/": HeldPayment;
  "/q/contract/": PaymentContract;
  /** Online payments that have not been credited to a user's account. */
  "/q/payment/": Payment;
  /** Credited payments, by user. */
  "/q/paid/": Payment;
  "/q/payment-finding/": PaymentFinding;
  "/q/count/payment-finding": number;
  "/q/refund/": RefundRequest;
  /** Whether users may transfer credit to each other. */
  "/q/transfers": { readonly open: boolean };
  "/q/reservation/": Reservation;
  "/q/resolve/": Resolution;
  "/q/job/": Job;
  "/q/taught-names/": TaughtNames;
  "/q/noticed-address/": NoticedAddress;
  "/q/queue/": Queue;
  "/q/default/queue": QueueName;
  "/q/printer/": Printer;
  "/q/price/": PriceProfile;
  "/q/terminal/": Terminal;
  "/q/copier/": Copier;
  "/q/copier-code/": { readonly user: UserId };
  "/q/reader-profiles": ReaderProfiles;
  "/q/plain-devices": PlainDeviceList;
  "/q/till/": Till;
  /** Kept when its till is removed, so that receipt numbering continues. */
  "/q/till-state/": TillState;
  "/q/count/till": number;
  /** The numbers of the lines whose shortage was explained. The explanations are in the audit rows. */
  "/q/till-explained/": readonly number[];
  "/q/bookkeeping": SavedBookkeeping;
  "/q/vat": VatRule;
  "/q/taxed-credit/": TaxedCredit;
  "/q/voucher-batch/": VoucherBatch;
  "/q/voucher/": Voucher;
  "/q/print-room": PrintRoom;
  "/q/count/order": number;
  "/q/scanning": Scanning;
  "/q/scan-preferences/": ScanPreferences;
  "/q/order/": PrintRoomOrder;
  "/q/notices": NoticeDefaults;
  "/q/retention": Retention;
  "/q/nightly-backup": NightlyBackup;
  "/q/last-backup": { readonly at?: number; readonly passphrases?: PassphraseHashes };
  "/k/nightly-backup": BackupSecrets;
  /** Users whose data was erased; recorded because backups may still contain them. */
  "/q/erased/": Erasure;
  /** Messages of one user, oldest first; few, and old ones are dropped. */
  "/q/message/": readonly Message[];
  "/q/push/": readonly PushAddress[];
  "/q/box/": BoxRecord;
  "/q/rollout": Rollout;
  "/q/update-report/": UpdateReport;
  /**
   * The names printed at the head of a box's receipts, each with the time from which it applied, newest
   * first.
   */
  "/q/issuer/": readonly { readonly name: string; readonly since: number }[];
  "/q/epoch/": Epoch;
  /** Encrypted secrets of a payment contract, by the provider's field name. */
  "/k/contract/": Readonly<Record<string, string>>;
  /** An operator's recent request, and what its commands changed, for its undo. */
  "/q/kept-act/": KeptAct;
  "/k/kept-step/": KeptStep;
  "/k/row/": OutboxRow;
  "/k/receipt/": IdempotencyRecord;
  /** The revision up to which one box has copied the outbox, and that up to which it was emptied. */
  "/k/ack/": { readonly incarnation: string; readonly revision: number };
  "/k/trimmed": { readonly incarnation: string; readonly revision: number };
}

/** `index` is the row's position among those of its transaction. */
export type OutboxRow = Row & { readonly index: number };

export type Prefix = keyof Records;
export type Key = { [P in Prefix]: P extends `${string}/` ? `${P}${string}` : P }[Prefix];
export type RecordOf<K extends string> = {
  [P in Prefix]: K extends (P extends `${string}/` ? `${P}${string}` : P) ? Records[P] : never;
}[Prefix];
