// A job, from acceptance to its end. States are IPP's, verbatim (RFC 8011 §5.3.7).
import { defined } from "./defined.ts";
import type { DocumentFormat, PackedFacts, Ticket } from "./document.ts";
import type { Actor } from "./actor.ts";
import type { BoxId, JobId, OrderId, PrinterName, QueueName, ReservationId, UserId } from "./ids.ts";
import type { JobFieldValues } from "./job-field.ts";
import type { HoldPeriod } from "./period.ts";
import type { RefusalCode } from "./refusal.ts";

export type JobState =
  | "pending"
  | "pending-held"
  | "processing"
  | "processing-stopped"
  | "canceled"
  | "aborted"
  | "completed";

/** Certainty about the sender of a job, weakest first. */
export type IdentityStrength = "none" | "named" | "bound" | "proven";

const strengths: readonly IdentityStrength[] = ["none", "named", "bound", "proven"];
/** Says whether the sender of a job is known at least as surely as `least` asks. */
export const atLeast = (strength: IdentityStrength, least: IdentityStrength): boolean =>
  strengths.indexOf(strength) >= strengths.indexOf(least);

/** Way by which a job came in: the pages, IPP, LPD, a bare TCP connection, or mail. */
export type JobSource = "portal" | "ipp" | "lpd" | "socket" | "mail";

export interface Sender {
  readonly strength: IdentityStrength;
  /** The person, where the strength and the queue's least allow one to be told. */
  readonly user?: UserId;
  /** `requesting-user-name`, as sent. */
  readonly named: string;
  /** Source address, without port. */
  readonly address: string;
  readonly station?: string;
  /** Sent without an account: all of these fill one share. */
  readonly visit?: true;
}

/** Subject whose limits a job fills: the user if bound or proven, else the address it came from. A forged name fills its forger's share. */
export const fillsFor = ({ user, strength, address, visit }: Sender): string =>
  visit ? "visits" : user && atLeast(strength, "bound") ? `user ${user}` : `address ${address}`;

export interface JobDocument {
  readonly format: DocumentFormat;
  /** Size as received, after decompression. */
  readonly bytes: number;
  /** SHA-256 in hex, of the document's bytes. */
  readonly hash: string;
  /** Present once inspected. */
  readonly facts?: PackedFacts;
  /** Present when inspection ended without facts; the job stays held. */
  readonly problem?: RefusalCode;
  /** The same document was sent just before (`daemon/domain/twice.ts`): printed only on an order for this very job. */
  readonly sentTwice?: true;
}

/** Headings of the banner pages of CUPS that classify a document. */
export const coverMarkings = ["Classified", "Confidential", "Secret", "Top Secret", "Unclassified"] as const;
export type CoverMarking = (typeof coverMarkings)[number];

export interface Job {
  readonly id: JobId;
  /** IPP's job-id: unique in its spool box. */
  readonly number: number;
  readonly queue: QueueName;
  readonly title: string;
  readonly sender: Sender;
  readonly state: JobState;
  /** IPP job-state-reasons. */
  readonly reasons: readonly string[];
  readonly ticket: Ticket;
  readonly document?: JobDocument;
  /** The box that holds the bytes. */
  readonly spoolBox: BoxId;
  /** Another box that has them, too, for the day on which that one is dead. */
  readonly copy?: BoxId;
  /** Releases tried so far; the next reservation's attempt is one more. */
  readonly attempt: number;
  /** Nothing was sent in the last attempt, which the box made by itself and no person stopped: it may try again by itself. */
  readonly unsent?: true;
  /** Reservations of attempts that are over; their resolve keys leave the store with the job. */
  readonly resolved: readonly ReservationId[];
  /** The open reservation, while one is. */
  readonly reservation?: ReservationId;
  readonly printer?: PrinterName;
  /** ms since 1970. */
  readonly createdAt: number;
  /** The client's own job-hold-until: released by Release-Job, never by the card. */
  readonly heldByClient: boolean;
  /** Its owner said yes to what a rule asks. */
  readonly agreed?: true;
  /** Printer at which a rule refused it, for another one. */
  readonly turnedAway?: PrinterName;
  /** Activity that its owner chose, or the account or project named by the client (`job-account-id`). */
  readonly activity?: string;
  /** Extra fields that the administrator asks for. */
  readonly fields?: JobFieldValues;
  /** Hash of the `job-password` it was sent with: it is printed only where that is typed. */
  readonly pin?: string;
  /** Released by its owner alone, even where delegates may release their other documents. */
  readonly confidential?: true;
  /** A sheet with its owner's name is to come before it. */
  readonly coverSheet?: true;
  /** Word on that sheet, from the banner page that it stands for. */
  readonly coverMarking?: CoverMarking;
  /** Its client sent it as a further document of that job: they print in the order of their numbers. */
  readonly partOf?: JobId;
  /** Absent in jobs taken by older versions. */
  readonly source?: JobSource;
  /** Period in which the job prints by itself, on queues that need no card; a card prints it at any time. */
  readonly holdUntil?: HoldPeriod;
  /** Order of the print room that it is printed for: only the print room releases it, and the order pays. */
  readonly order?: OrderId;
  /** Its owner was told that it will soon be deleted. */
  readonly warned?: true;
  /** Its deletion can be undone: no box releases it before `until`, ms since 1970. */
  readonly leaving?: { readonly by: Actor; readonly until: number };
}

/** Job under which a client sent this document: the same for all documents that it sent together. */
export const firstDocumentOf = ({ id, partOf }: Pick<Job, "id" | "partOf">): JobId => partOf ?? id;

/** Says whether a job is being deleted, and that can still be undone. */
export const isLeaving = ({ leaving }: Job, now: number): boolean =>
  leaving !== undefined && now < leaving.until;

/** Secret that is needed before a job can be printed, besides being its owner. */
export type Lock = "document" | "pin";

/** Secret that a job needs: the document's password comes before a PIN. undefined: none. */
export const lockOf = ({ document, pin }: Pick<Job, "document" | "pin">): Lock | undefined =>
  document?.problem === "document-password-error" ? "document" : pin === undefined ? undefined : "pin";

type CarriedFields = Pick<
  Job,
  "activity" | "fields" | "pin" | "confidential" | "coverSheet" | "holdUntil" | "source"
>;

/** Fields that go with a document when another job is made of it. */
export const alongWith = ({
  activity,
  fields,
  pin,
  confidential,
  coverSheet,
  holdUntil,
  source,
}: CarriedFields): CarriedFields => ({
  ...defined({ activity, fields, pin }),
  ...(confidential ? { confidential } : {}),
  ...(coverSheet ? { coverSheet } : {}),
  ...(holdUntil ? { holdUntil } : {}),
  ...defined({ source }),
});

/** job-state-reasons of a job that waits: for an owner, for its client, for a card, for its PIN (RFC 8011, PWG 5100.11). */
export const waitingReasons = (
  job: Pick<Job, "sender" | "heldByClient" | "document" | "pin" | "holdUntil">,
): readonly string[] => [
  ...(job.sender.user === undefined ? ["account-info-needed"] : ["job-release-wait"]),
  ...(job.heldByClient || job.holdUntil ? ["job-hold-until-specified"] : []),
  ...(job.pin === undefined ? [] : ["job-password-wait"]),
  ...(job.document ? [] : ["job-incoming"]),
];

/** Reason of a deletion for which none was given. */
export const unexplained = "deleted by an operator";

/** Says whether a state is final: canceled, aborted or completed. */
export const isEnded = (state: JobState): boolean =>
  state === "canceled" || state === "aborted" || state === "completed";

/** Says whether a job has no known owner: its title is hidden, and only its sender or an administrator can claim it. */
export const isUnowned = (job: Job): boolean => job.sender.user === undefined;

/** Waiting for its owner: complete, not being printed. */
export const isHeld = (job: Job): boolean => job.state === "pending-held" && job.reservation === undefined;

/** An engine gave up on its document; another look may find it a quieter machine. */
export const mayReadBetter = ({ document }: Job): boolean =>
  document?.problem === "document-unreadable" && !document.facts;
