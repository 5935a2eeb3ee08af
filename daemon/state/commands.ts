// Commands: every act that changes the replicated state. A command carries facts and identities, never a decision.
import type { CountedPrint } from "../domain/counted-print.ts";
import type { Ticket } from "../domain/document.ts";
import type { BoxRecord, BoxRole, InvitedBox } from "../domain/box.ts";
import type { CloudAccess, CloudKind } from "../domain/cloud.ts";
import type { Engine } from "../domain/conversion.ts";
import type { WordMarks } from "../domain/erasure.ts";
import type { Delegation } from "../domain/delegation.ts";
import type { Evidence } from "../domain/evidence.ts";
import type {
  AccountId,
  BoxId,
  CommandId,
  JobId,
  PrinterName,
  ProviderName,
  QueueName,
  ReservationId,
  PaymentId,
  SourceName,
  UserId,
} from "../domain/ids.ts";
import type { IdentityProvider, ProvenSignIn } from "../domain/identity-provider.ts";
import type { Job, JobDocument, Sender, IdentityStrength } from "../domain/job.ts";
import type { JobFieldValues } from "../domain/job-field.ts";
import type { Actor } from "../domain/ledger.ts";
import type { NoticeLevel, NoticeDefaults, NoticeEvent } from "../domain/message.ts";
import type { Money } from "../domain/money.ts";
import type { HoldPeriod } from "../domain/period.ts";
import type { Alert } from "../domain/alert.ts";
import type { IncidentTexts } from "../domain/mail-order.ts";
import type { PushAddress } from "../domain/push-address.ts";
import type { ReportMail } from "../domain/report-mail.ts";
import type { Quota, QuotaOwner } from "../domain/quota.ts";
import type { Refusal } from "../domain/refusal.ts";
import type { Reservation, ReservationAnswer } from "../domain/reservation.ts";
import type { Retention } from "../domain/retention.ts";
import type { Settlement } from "../domain/settlement.ts";
import type { GroupRights, PrinterFunction } from "../domain/right.ts";
import type { Rule, RuleBook } from "../domain/rule.ts";
import type { RunCounts, Source, SourceRun, SyncedFields } from "../domain/source.ts";
import type { Unit, UnitKind } from "../domain/unit.ts";
import type { RoleScope, TryLimit, User } from "../domain/user.ts";
import type { BackupCommandTypes } from "./backup-commands.ts";
import type { CopierCommandTypes } from "./copier-commands.ts";
import type { IntegrationCommandTypes } from "./integration-commands.ts";
import type { MoneyCommandTypes } from "./money-commands.ts";
import type { OrderCommandTypes } from "./order-commands.ts";
import type { PrinterCommandTypes } from "./printer-commands.ts";
import type { ScanCommandTypes } from "./scan-commands.ts";
import type { SeenVersion } from "./seen-version.ts";

/** Name → [what it carries, what it answers]. */
export interface CommandTypes
  extends MoneyCommandTypes,
    OrderCommandTypes,
    PrinterCommandTypes,
    CopierCommandTypes,
    ScanCommandTypes,
    IntegrationCommandTypes,
    BackupCommandTypes {
  "init-box": [{ box: BoxId; boxName: string; incarnation: string; currency: string }, { done: true }];

  /**
   * Adds a join token. `hash` of the secret: the first box that shows it within its time is admitted. `replaces`: the box whose place it
   * takes, which is removed. `invited`: the box is named before it exists, and has thirty days to come.
   */
  "add-join-token": [{ hash: string; replaces?: BoxId; invited?: InvitedBox }, { done: true }];
  "end-join-token": [{ hash: string }, { done: true }];
  "join-box": [
    {
      hash: string;
      box: BoxId;
      boxName: string;
      fingerprint: string;
      serial: string;
      addresses: readonly string[];
      version: string;
      /** Feature level of its code. Absent: 1. */
      level?: number;
      /** Returns after a restore, with the journal it kept. */
      returns?: boolean;
    },
    BoxRecord,
  ];
  /** Reports from a box about itself. A field that is not given stays as it is. */
  "report-box": [
    {
      box: BoxId;
      boxName?: string;
      addresses?: readonly string[];
      version?: string;
      level?: number;
      /** Overdraft in all, in one outage. */
      overdraft?: Money;
      /** Fingerprints of its keys; those it told before stay. */
      keys?: Readonly<Record<string, string>>;
      /** Time of the last erasure whose words it has deleted. */
      erasedUpTo?: number;
      /** Issuer on its receipts from now on; empty: none. */
      issuer?: string;
      role?: BoxRole;
      /** New certificate that it was given. */
      renewed?: { fingerprint: string; serial: string };
      /** Fingerprint of the certificate that it holds and shows from now on. */
      shows?: string;
    },
    { done: true },
  ];
  /** Allows a box to become a voter: it receives what voters keep. */
  "promote-box": [{ box: BoxId }, { done: true }];
  /** Takes the vote from a box that is lost, at least for now; `standIn` votes in its place. */
  "demote-box": [{ box: BoxId; standIn: BoxId }, { done: true }];
  /** Removes a box for ever: the others refuse all its requests. */
  "remove-box": [{ box: BoxId; reason: string }, { done: true }];
  /** Goes on alone after the `others` that voted are lost: the ledger begins the life `incarnation`. Only the box itself may ask for it. */
  "recover-cluster": [{ box: BoxId; others: readonly BoxId[]; incarnation: string }, { done: true }];
  /** No upgrade waits for it any more; refused where it said something within the last 30 days. */
  "pass-over-box": [{ box: BoxId }, { done: true }];
  /** Raises the feature level if every box can do it. Answers the new one. */
  "raise-level": [object, { level: number }];

  /** The first administrator; refused ever after. */
  "claim-box": [
    { user: UserId; login: string; displayName: string; password: string; language?: string },
    User,
  ];
  "add-user": [
    {
      user: UserId;
      login: string;
      displayName: string;
      limited: boolean;
      department?: string;
      groups?: readonly string[];
      email?: string;
    } & Partial<LaterProfile>,
    User,
  ];
  /**
   * Lets a visitor without an account in: `index` and `digits` are those of the code with which they print. Their browser's session begins
   * with the visit, as `open-session` has it.
   */
  "begin-visit": [
    {
      user: UserId;
      login: string;
      displayName: string;
      language: string;
      group?: string;
      index: string;
      digits: number;
      session: { hash: string; address: string; agent: string };
    },
    User,
  ];
  /** Turns the visit of a card's buyer into an account: their money stays on it, and the card opens it. The same card again is the same. */
  "sell-card": [{ user: UserId; login: string; displayName: string; index: string; ends?: string }, User];
  "change-user": [
    {
      user: UserId;
      /** An empty text or list takes the field away. `enteredEmail` goes with an `email` that an administrator enters. */
      change: Partial<
        Pick<
          User,
          | (
              | "name"
              | "limited"
              | "department"
              | "groups"
              | "email"
              | "enteredEmail"
              | "password"
              | "pin"
              | "roles"
              | "language"
            )
          | ("release" | "titlesHidden" | "moreTime")
        >
      > &
        Partial<LaterProfile> & {
          readonly logins?: readonly string[];
          readonly scope?: RoleScope;
          readonly overdraft?: Money;
        };
    } & SeenVersion,
    User,
  ];
  /** Adds or changes a site, group, department or activity. An empty text takes the field away. */
  "set-unit": [
    {
      unit: Pick<Unit, "kind" | "name"> & Partial<Omit<Unit, "closed">> & { closed?: boolean };
    } & SeenVersion,
    Unit,
  ];
  /** Forgets what was set for a unit. The word stays on the people who have it. */
  "remove-unit": [{ kind: UnitKind; unit: string }, { done: true }];
  /** Sets the quota of a user, a department or an activity, or of each person in a group. Without limits it is removed. */
  "set-quota": [{ quota: Omit<Quota, "version"> } & SeenVersion, Quota];
  "reset-quota": [{ owner: QuotaOwner }, { done: true }];
  /** Sets the ticks of one group: for all printers, a group of printers, or one. `null` takes a tick away; `everybody` is a group, too. */
  "set-right": [
    {
      group: string;
      ticks: { readonly [F in PrinterFunction]?: boolean | null };
      printer?: PrinterName;
      printerGroup?: string;
    },
    GroupRights,
  ];
  "set-report-mail": [{ mail: Omit<ReportMail, "sent"> }, ReportMail];
  "remove-report-mail": [{ mail: string }, { done: true }];
  /** A box is about to mail the report of the period that began on `first`. */
  "claim-report-mail": [{ mail: string; first: string; upTo?: number; isOver?: true }, { mine: boolean }];
  /** Reports a problem at a box, or `texts` absent: its end. */
  "report-incident": [{ box: BoxId; incident: string; texts?: IncidentTexts }, { done: true }];
  /** Reports an alert that a box sees, or with `until` sees no longer. One that it could not report in time comes as a whole. */
  "report-alert": [{ id: CommandId; box: BoxId } & Alert, { done: true }];
  /** A mail with documents is about to be taken by this box, or `isOver`: was. Answers whose it is. */
  "claim-received-mail": [{ mail: string; isOver?: true }, { state: "mine" | "taken" | "over" }];
  /** Mails of these orders are about to be written by this box, or `isOver`: are on its disk. */
  "claim-mail-orders": [{ ids: readonly string[]; isOver?: true }, { mine: readonly string[] }];
  /** All rules, in their order. The former ones are kept, so that they can be brought back. */
  "set-rules": [{ rules: readonly Rule[]; zone: string } & SeenVersion, RuleBook];
  /** `user` lets `to` release their waiting documents until `endsAt`, ms since 1970. Given again, the new end counts. */
  "set-delegation": [{ user: UserId; to: UserId; endsAt: number }, Delegation];
  "remove-delegation": [{ user: UserId; to: UserId }, { done: true }];
  "set-source": [
    {
      source: Pick<Source, "name" | "kind"> & Partial<Omit<Source, "paused">> & { paused?: boolean };
    } & SeenVersion,
    Source,
  ];
  /** Its people stay, with every field free to change. */
  "remove-source": [{ source: SourceName }, { done: true }];
  /** `run`: the number after that of the last one; two boxes that begin at once have one run. */
  "begin-run": [{ source: SourceName; run: number; box: BoxId; full: boolean }, SourceRun];
  "end-run": [
    /** `confirmed`: an administrator said yes to the leavers, who therefore count for nothing in the next runs. */
    { source: SourceName; run: number; counts: RunCounts; confirmed?: boolean } & Partial<
      Pick<SourceRun, "problem" | "detail" | "awaits" | "marker">
    >,
    SourceRun,
  ];
  /**
   * Adds or changes a person as a source has them. `user` is derived from the source and `personId`, so that the same person is found again.
   * `adopts`: a user here with that login, whom no source has, is this person. `cards` absent: the source gives none.
   */
  "sync-person": [
    {
      source: SourceName;
      run: number;
      user: UserId;
      personId: string;
      /** Id for a user who was removed since: the ledger has rows of the account that belongs to `user`. */
      returning: UserId;
      /** Hash of all that follows, by which the next run knows that nothing changed. */
      digest: string;
      login: string;
      fields: SyncedFields;
      cards?: readonly { readonly index: string; readonly ends?: string }[];
      adopts: boolean;
    },
    SyncAnswer,
  ];
  /** The source has them no more. Who is in no other one leaves: cards, codes and sign-ins end at once, whatever is printing. */
  "leave-source": [{ source: SourceName; run: number; user: UserId }, User];
  "set-provider": [
    { provider: Pick<IdentityProvider, "name" | "kind" | "address"> & ProviderChange } & SeenVersion,
    IdentityProvider,
  ];
  "remove-provider": [{ provider: ProviderName }, { done: true }];
  /** Records a provider's answer. One that came before is refused. `over`: earlier ones that could not come again, as the caller saw them. */
  "record-sign-in": [{ signIn: Omit<ProvenSignIn, "at" | "used">; over: readonly string[] }, { done: true }];
  "set-cloud-access": [{ user: UserId; access: Omit<CloudAccess, "since"> }, { done: true }];
  "remove-cloud-access": [{ user: UserId; kind: CloudKind }, { done: true }];
  "set-second-factor": [
    { user: UserId; secret: string; recovery: readonly string[]; period: number },
    { done: true },
  ];
  "remove-second-factor": [{ user: UserId }, { done: true }];
  /** Spends a code of the app, by its period, or a recovery code, by its hash. */
  "spend-second-factor": [{ user: UserId; period?: number; recovery?: string }, { done: true }];
  /** Cards off, held jobs canceled, money kept and listed; refused while a release is open. `jobs` are the held jobs the caller saw. */
  "close-user": [{ user: UserId; jobs: readonly JobId[]; reason: string }, User];
  /**
   * Removes a person without money who was closed long ago. `linked`: ids by which their sources know them. One whose time of closing is not known is
   * given today's, and stays.
   */
  "remove-user": [{ user: UserId; linked: readonly UserId[] }, { removed: boolean }];
  /** Sets how long personal data is kept, in days. A kind that is not given stays as it is. */
  "set-retention": [{ retention: Partial<Retention> }, Retention];
  /**
   * Erases a closed person without credit: their name, mail address and devices leave the state. `tokens`, `sessions`: theirs, as the caller
   * saw them. `marks`: hashes of their names, for rows that hold no id.
   */
  "erase-user": [
    {
      user: UserId;
      marks: WordMarks;
      tokens: readonly string[];
      sessions: readonly string[];
      signIns?: readonly string[];
      /** Reservations of the refunds that they asked for. */
      refunds?: readonly string[];
      /** Their payments on the web: an open one stops the erasure. */
      payments?: readonly PaymentId[];
    },
    { done: true },
  ];
  /**
   * `index` is `<keyversion>.<hmac>` of the normalised number, made by people/secrets; `ends`: its last characters, for its owner. `endsAt`:
   * it opens nothing from then on, and may be given to another user.
   */
  "add-card": [{ user: UserId; index: string; ends?: string; endsAt?: number }, User];
  "remove-card": [{ user: UserId; index: string }, User];
  "set-code": [{ user: UserId; index: string; digits: number }, User];
  /** Refused where they have another code by now. */
  "remove-code": [{ user: UserId; index: string }, User];
  "add-queue-token": [{ user: UserId; hash: string; queue: QueueName; device?: string }, { done: true }];
  "remove-queue-token": [{ user: UserId; hash: string }, { done: true }];

  /** Beyond the most of one person the `oldest` the caller saw ends. */
  /** `signIn`: the provider's answer that proves the user. It opens one session. */
  "open-session": [
    { user: UserId; hash: string; address: string; agent: string; oldest?: string; signIn?: string },
    { done: true },
  ];
  "see-session": [{ hash: string }, { done: true }];
  "end-session": [{ hash: string }, { done: true }];

  /** Counts a wrong try against each subject before the answer leaves. */
  "count-wrong-try": [{ subjects: readonly { subject: string; limit: TryLimit }[] }, { done: true }];
  "forgive-tries": [{ subject: string }, { done: true }];

  /** A backup is in force: when it was made, as people write it, and how many rows of the ledger that it replaced are not in it. */
  "record-restore": [{ made: string; rowsLost: number }, { done: true }];

  /** Sets the notifications of users who chose nothing. */
  "set-notices": [{ notices: NoticeDefaults }, { done: true }];
  /** `notice` absent: as the box is set. `mail`: also by mail, or not; absent: as before. */
  "choose-notice": [{ user: UserId; event: NoticeEvent; notice?: NoticeLevel; mail?: boolean }, User];
  /** A job that was not taken, or not printed, by itself: its sender is told why. `job`: it waits. */
  /** `strength`: of the sender of a document that was not taken. */
  "tell-refusal": [
    { user: UserId; title: string; refusal: Refusal; job?: JobId; strength?: IdentityStrength },
    { done: true },
  ];
  /** A browser that shows a person's messages while no page is open. */
  "add-push": [{ user: UserId; push: PushAddress }, { done: true }];
  "remove-push": [{ user: UserId; endpoint: string }, { done: true }];
  "confirm-message": [{ user: UserId; message: string }, { done: true }];
  /** A release that was refused, for the history of whose job it is. */
  "record-refusal": [{ job: JobId; printer: PrinterName; refusal: Refusal }, { done: true }];

  /** The job's record follows its acceptance; the same job twice is one job. */
  "accept-job": [{ job: Job }, Job];
  "describe-document": [{ job: JobId; document: JobDocument }, Job];
  /** Client's hold, ticket changes while held. */
  /** `holdUntil` is as told wherever `heldByClient` is. */
  "change-job": [
    {
      job: JobId;
      ticket?: Ticket;
      heldByClient?: boolean;
      holdUntil?: HoldPeriod;
      title?: string;
      /** One of the owner's activities. */
      activity?: string;
      /** Extra fields. An empty text takes one away; others stay. */
      fields?: JobFieldValues;
      /** The owner says yes to what a rule asks. */
      agreed?: true;
      confidential?: boolean;
    },
    Job,
  ];
  "claim-job": [{ job: JobId; sender: Sender }, Job];
  /** Gives a job to another user, who pays for it. */
  "assign-job": [{ job: JobId; user: UserId; reason: string }, Job];
  /** Confirms a charge without proof after an administrator looked at it. */
  "approve-charge": [{ job: JobId }, { done: true }];
  /** To another queue, whose printers and rules hold from now on. */
  "move-job": [{ job: JobId; queue: QueueName }, Job];
  "cancel-job": [{ job: JobId; reason: string }, { done: true }];
  /** Documents that were printed without a box, from the log of a print server or a computer. */
  "count-prints": [
    { printer: PrinterName; prints: readonly CountedPrint[] },
    { counted: number; impressions: number },
  ];
  /** Warns the owner of a job that will expire. `until`: when it does unless it is released, ms since 1970. */
  "warn-expiry": [{ job: JobId; until: number }, { done: true }];
  /** Keeps every box from releasing a job whose deletion can be undone for `ms`; 0: it was undone. */
  "delete-later": [{ job: JobId; ms: number }, Job];
  /** The box that says so has its document durably, too. */
  "keep-copy": [{ job: JobId }, { done: true }];

  /**
   * Prices again and refuses `price-changed`; all accounts in one transaction or none. `shown` undefined: no price was shown; `ticket`
   * undefined: the job's own; `attempt`: refused where it is not the next, so that a late one has no effect; `engines`: converters of the
   * settler, absent: none; `instead`: dearer printer that the person was about to use.
   */
  reserve: [
    {
      job: JobId;
      printer: PrinterName;
      ticket?: Ticket;
      shown?: Money;
      /** Effect of the rules that was shown with the price (`effectOf`). Absent: only the price is compared. */
      effect?: string;
      settler: BoxId;
      attempt?: number;
      engines?: readonly Engine[];
      instead?: PrinterName;
    },
    ReservationAnswer,
  ];
  /** Captures what the evidence says, voids the rest, ends the job, or holds it again when nothing came out. */
  settle: [{ reservation: ReservationId; evidence: Evidence }, SettlementAnswer];
  /** Undoes a reservation of which nothing was sent; the job is held again. Writes the resolve key even if there is none. */
  void: [{ reservation: ReservationId; job: JobId; reason: string }, { done: true }];

  /** Sets credit aside for a box where its user is; `wanted`: the price of their jobs that wait there. */
  "grant-allowance": [{ box: BoxId; account: AccountId; wanted: Money }, { granted: Money }];
  /** The box is to give back what it has not spent. */
  "recall-allowance": [{ box: BoxId; account: AccountId }, { done: true }];
  /** Books what a box did while it was cut off: the next entries of its journal, in order, each once. None is refused. */
  drain: [{ box: BoxId; entries: readonly JournalEntry[] }, DrainPosition];
  /** A backup is complete: what it holds of the boxes' journals, and what they may forget since. */
  "record-backup": [{ boxes: readonly { box: BoxId; held: number; safe: number }[] }, { done: true }];
  /** `epoch`: the one that ends. Its open reservations and what is set aside for it, as the caller saw them; a few at a time, until none is left. */
  "declare-dead": [
    {
      box: BoxId;
      epoch: number;
      reason: string;
      reservations: readonly ReservationId[];
      accounts: readonly AccountId[];
    },
    { done: true },
  ];
}

/** Fields of a user that exist from feature level 2 on. */
type LaterProfile = Pick<
  User,
  "comment" | "homeFolder" | "activities" | "asksActivity" | "site" | "kind" | "endsAt"
>;

/** Fields of a provider that may be changed. An empty text or no takes the field away. */
type ProviderChange = Partial<
  Omit<IdentityProvider, "name" | "kind" | "address" | "addsPeople" | "offered" | "version"> & {
    addsPeople: boolean;
    offered: boolean;
  }
>;

export interface SyncAnswer {
  readonly user: User;
  readonly change: "added" | "changed";
  /** Number of cards that stay with their owners. */
  readonly cardsTaken: number;
}

/** Progress of booking a box's journal. */
export interface DrainPosition {
  readonly epoch: number;
  readonly drained: number;
  /** Hash of that entry; "": none. */
  readonly head: string;
}

export type { CopiesAnswer } from "./copier-commands.ts";

export interface SettlementAnswer {
  readonly charged: Money;
  readonly refunded: Money;
  readonly impressions: number;
  readonly verified: boolean;
  readonly review?: string;
  /** The job is held again: nothing came out. */
  readonly heldAgain: boolean;
  /** Reasons why nothing came out, as keywords. */
  readonly reasons?: readonly string[];
}

export type CommandName = keyof CommandTypes;

/** `id` is given where the act must happen once however often it is sent (money from people, CLI and HTTP); jobs and reservations carry their own identity. */
export type Command<N extends CommandName = CommandName> = N extends CommandName
  ? { readonly name: N; readonly by: Actor; readonly id?: CommandId } & CommandTypes[N][0]
  : never;

export type Outcome<N extends CommandName = CommandName> = CommandTypes[N][1] | Refusal;

/** Acts that pin nothing: done again, in order, as far as they still can be. */
export type PlainAct =
  | ("accept-job" | "describe-document" | "change-job" | "claim-job" | "cancel-job")
  | (
      | "count-wrong-try"
      | "forgive-tries"
      | "open-session"
      | "see-session"
      | "end-session"
      | "tell-refusal"
      | "confirm-message"
      | "record-refusal"
      | "spend-second-factor"
    )
  | ("open-till" | "empty-till" | "close-till" | "hand-out-receipt" | "report-unclaimed");

/** Fact in the journal of a box that is cut off, with the prices and amounts at which it was decided. Booked later unchanged. */
export type JournalFact =
  | { readonly kind: "act"; readonly command: Command<PlainAct> }
  /** `here`: set aside for this box, where it may have been spent since. Not where the same payment may have been booked before. */
  /** `receipt`: as it was handed out. */
  | {
      readonly kind: "paid-in";
      readonly command: Command<"top-up">;
      readonly here: boolean;
      readonly receipt?: string;
    }
  /** `instead`: the reservation this attempt would have been elsewhere; should it come late, it is void. */
  | {
      readonly kind: "reserved";
      readonly command: Command<"reserve">;
      readonly reservation: Reservation;
      readonly instead: ReservationId;
    }
  | {
      readonly kind: "settled";
      readonly command: Command<"settle">;
      readonly settlement: Settlement;
      readonly of: PrintOwner;
    }
  | { readonly kind: "voided"; readonly command: Command<"void"> }
  /** Allowance given back. 0: there was nothing. */
  | { readonly kind: "returned"; readonly account: AccountId; readonly amount: Money };

/** User who printed, for a row that has to be complete without its job. */
type PrintOwner = Pick<Reservation, "job" | "by"> & { readonly user?: UserId; readonly login?: string };

export interface JournalEntry {
  /** Epoch of the box when it wrote the entry. */
  readonly epoch: number;
  /** Number in the journal: from 1, without holes. */
  readonly sequence: number;
  /** Hash of the entry before; "" of the first. */
  readonly after: string;
  /** Time of the event by the clock of the box, ms since 1970. */
  readonly at: number;
  readonly fact: JournalFact;
  readonly hash: string;
}
