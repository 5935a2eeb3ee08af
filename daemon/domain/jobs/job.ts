// A job, from acceptance to its end.

import type { Actor } from "../access/actor.ts";
import { isSameComputer } from "../access/network-address.ts";
import { defined } from "../defined.ts";
import type { BoxId, JobId, OrderId, PrinterName, QueueName, ReservationId, UserId } from "../ids.ts";
import type { PrintApproval } from "../limits/print-approval.ts";
import type { Purse } from "../limits/purse.ts";
import { type DocumentCode, type Refusal, refuse } from "../refusal.ts";
import type { RefusalFacts } from "../refusal-facts.ts";
import type { DocumentFormat, PackedFacts, Ticket } from "./document.ts";
import type { HoldPeriod } from "./hold-until.ts";
import type { JobFieldValues } from "./job-field.ts";
import { type JobReason, type JobState, rulesOf } from "./job-phase.ts";
import type { SenderStep } from "./sender-steps.ts";
import type { Watermark } from "./watermark.ts";

/**
 * How certain it is who sent a job, from weakest to strongest. `named` is an unverified name; `bound` is, for
 * example, a name sent by a trusted computer.
 */
export type IdentityStrength = (typeof identityStrengths)[number];
export const identityStrengths = ["none", "named", "bound", "proven"] as const;

/** Whether the sender is identified at least as strongly as `minimum` requires. */
export const hasStrength = (strength: IdentityStrength, minimum: IdentityStrength): boolean =>
  identityStrengths.indexOf(strength) >= identityStrengths.indexOf(minimum);

/** How a job arrived: the web portal, IPP, LPD, a raw TCP socket, or mail. */
export const jobSources = ["portal", "ipp", "lpd", "socket", "mail"] as const;
export type JobSource = (typeof jobSources)[number];

export interface Sender {
  readonly strength: IdentityStrength;
  /** The user who sent the job. Set only if their identity is as certain as the queue requires. */
  readonly user?: UserId;
  /** `requesting-user-name`, as sent. */
  readonly named: string;
  /** Source address, without port. */
  readonly address: string;
  /**
   * Set if `address` is not that of the owner's computer: a print server passed the job on, or an administrator
   * gave it to its owner.
   */
  readonly notOwnersAddress?: true;
  /** Set if the place called `address` shared when the job arrived. */
  readonly sharedAddress?: true;
  /** Who had a page open at the address when a job without an owner came. Nobody else can claim it. */
  readonly boundUser?: UserId;
  /** How the box came to this result. Absent in jobs accepted by older versions. */
  readonly steps?: readonly SenderStep[];
  readonly station?: string;
  /** The id of the personal address that the job came by. It is dropped when the job is accepted. */
  readonly tokenHash?: string;
  /** Set if sent without an account. All such jobs share one spool limit. */
  readonly visit?: true;
}

/**
 * Returns the key under which a job counts against the limit on stored jobs. That is the user if the sender's
 * identity is reliable (`bound` or `proven`), or else the sender's network address. Someone who forges a user
 * name thus uses up only the limit of their own address. At a shared address, each named user has a limit.
 */
export function spoolLimitKeyOf({ user, strength, address, sharedAddress, visit }: Sender): string {
  if (visit) return "visits";
  if (user && hasStrength(strength, "bound")) return `user ${user}`;
  return user && sharedAddress ? `address ${address} ${user}` : `address ${address}`;
}

export interface FileDigest {
  readonly bytes: number;
  /** SHA-256 in hex. */
  readonly hash: string;
}

/** A document as it was received, after decompression. */
export interface JobDocument extends FileDigest {
  readonly format: DocumentFormat;
  /** The PDF that it was converted to and priced by, if the spool keeps that. */
  readonly pdf?: FileDigest;
  /** What inspecting the document found, such as its pages. Absent until it has been inspected. */
  readonly facts?: PackedFacts;
  /** Why inspection failed, if it did. The job then stays held. */
  readonly problem?: DocumentCode;
  /** The limit that a document exceeds, as its refusal names it. */
  readonly exceeds?: RefusalFacts["document-too-large"];
  /**
   * Set if the same document was sent just before (`daemon/domain/jobs/duplicate-job.ts`). The job then prints
   * only if it is selected explicitly.
   */
  readonly sentTwice?: true;
}

/** The file that is printed, shown and handed to other boxes. */
export const printedFileOf = (document: JobDocument): FileDigest & Pick<JobDocument, "format"> =>
  document.pdf ? { format: "application/pdf", ...document.pdf } : document;

/** Classification headings of CUPS banner pages. */
export const coverMarkings = ["Classified", "Confidential", "Secret", "Top Secret", "Unclassified"] as const;
export type CoverMarking = (typeof coverMarkings)[number];

/** The stopped print of which a job is the rest. */
export interface RestOrigin {
  readonly printer: PrinterName;
  /** When it was stopped, in ms since 1970. */
  readonly at: number;
  /** Set if the printer did not confirm the cancellation, so that pages may still come out there. */
  readonly mayComeOut?: true;
  /** Set if the printer proved where it broke down, so that a card alone may print the rest. */
  readonly certain?: true;
  /** The watermark of the stopped print. The rest bears it even where its rule no longer applies. */
  readonly watermark?: Watermark;
  /** The sides of the stopped print, and their number over all its copies. */
  readonly output?: { readonly sides: Ticket["sides"]; readonly impressions: number };
}

export interface Job {
  readonly id: JobId;
  /** IPP's job-id. Unique only among the jobs of the box that stores the document (`spoolBox`). */
  readonly number: number;
  readonly queue: QueueName;
  readonly title: string;
  readonly sender: Sender;
  /** Ask `phaseOf`, rather than read this or the reasons. */
  readonly state: JobState;
  readonly reasons: readonly JobReason[];
  readonly ticket: Ticket;
  readonly document?: JobDocument;
  /** The box that stores the document. */
  readonly spoolBox: BoxId;
  /** A second box that stores the document, in case the spool box fails. */
  readonly copy?: BoxId;
  /** Number of attempts to print this job so far. The next reservation gets this number plus one. */
  readonly attempt: number;
  /**
   * Set if the last attempt to print started automatically, sent nothing to the printer and was not stopped
   * by a person. The box is then allowed to retry automatically.
   */
  readonly unsent?: true;
  /**
   * The reservations of finished attempts to print. The store keys that record how they ended are deleted
   * together with the job.
   */
  readonly resolved: readonly ReservationId[];
  /**
   * The id of the open reservation, which sets the price aside while the job is being printed. Absent if
   * there is none.
   */
  readonly reservation?: ReservationId;
  readonly printer?: PrinterName;
  /** ms since 1970. */
  readonly createdAt: number;
  /** True if the client held the job with job-hold-until. Only Release-Job releases it then, not a card. */
  readonly heldByClient: boolean;
  /** Set once the owner has confirmed a print rule's prompt. */
  readonly agreed?: true;
  /** The requests to those who must approve the job, with their answers. */
  readonly approvals?: readonly PrintApproval[];
  /** Why the job did not print when it was expected to, as its owner was told. */
  readonly question?: Refusal;
  /** The printer at which a print rule refused the job and told the user to use another printer. */
  readonly turnedAway?: PrinterName;
  /** Activity that its owner chose, or the account or project named by the client (`job-account-id`). */
  readonly activity?: string;
  /** Who was chosen to pay. If absent, the preset purse pays (`daemon/state/money/purse-choice.ts`). */
  readonly purse?: Purse;
  /** Extra fields that the administrator asks for. */
  readonly fields?: JobFieldValues;
  /** Hash of the job's `job-password`. The job prints only after this PIN is entered. */
  readonly pin?: string;
  /** Only the owner may release the job: no delegate, no operator, and no queue by itself. Nobody else reads its title. */
  readonly confidential?: true;
  /** Print a cover sheet with the owner's name before the job. */
  readonly coverSheet?: true;
  /** The cover sheet's marking, taken from the banner page that it replaces. */
  readonly coverMarking?: CoverMarking;
  /** Set on the repeat of a printed job. It waits for its owner, also on a queue that prints at once. */
  readonly isReprint?: true;
  /**
   * The first job of a multi-document submission that this one belongs to. The parts print in job-number
   * order.
   */
  readonly partOf?: JobId;
  /** Present if the job is the rest of a print that stopped. */
  readonly rest?: RestOrigin;
  /** How the job arrived. Absent in jobs accepted by older versions. */
  readonly source?: JobSource;
  /**
   * The period, such as "night", in which the job prints automatically. Applies only to queues that print
   * without waiting for the user's card. Presenting a card prints the job at any time.
   */
  readonly holdUntil?: HoldPeriod;
  /**
   * The print-room order that the job belongs to. Only the print room can release the job, and the user pays
   * for the order instead of the job.
   */
  readonly order?: OrderId;
  /** Set once the owner has been warned that the job will soon be deleted. */
  readonly warned?: true;
  /**
   * A pending deletion that can be undone until `until` (ms since 1970). No box releases the job meanwhile.
   */
  readonly leaving?: { readonly by: Actor; readonly until: number };
}

/** Whether a job is marked as confidential by its owner, its ticket or the heading of its cover sheet. */
export const isLabelledConfidential = ({ confidential, ticket, coverMarking }: Job): boolean =>
  confidential === true ||
  ticket.confidential === true ||
  (coverMarking ?? "Unclassified") !== "Unclassified";

/** Whether only its owner may print a job. By placing an order, they hand it to the print room. */
export const isOwnerOnly = ({ confidential, order }: Job): boolean =>
  confidential === true && order === undefined;

/** Whether a job came in a mail that anybody could have sent in its owner's name. */
export const isUnverifiedMail = ({ source, sender }: Pick<Job, "source" | "sender">): boolean =>
  source === "mail" && sender.strength === "named" && !sender.steps?.includes("assigned");

/**
 * Whether a job bears its owner's name only because somebody typed it: as a mail's sender, in a print dialog, or as
 * the account of a computer on a network whose logins are not believed. Such a job is marked, and never printed along
 * with others unless its owner has chosen it.
 */
export function hasOnlyTypedName(job: Job): boolean {
  const { user, strength, steps = [] } = job.sender;
  if (user === undefined || hasStrength(strength, "bound") || wasAssigned(job)) return false;
  return isUnverifiedMail(job) || steps.includes("typed-user") || steps.includes("name-not-believed");
}

/** Returns the id of the first job of a multi-document submission, which all its documents share. */
export const firstDocumentOf = ({ id, partOf }: Pick<Job, "id" | "partOf">): JobId => partOf ?? id;

/**
 * The kind of secret that the owner must enter before a job can print: the document's password, or the job's
 * PIN.
 */
export type Lock = "document" | "pin";

/**
 * Returns which secret a job needs next: the document's password, then the PIN. Undefined if it needs none.
 */
export function lockOf({ document, pin, order }: Pick<Job, "document" | "pin" | "order">): Lock | undefined {
  if (document?.problem === "document-password-error") return "document";
  // The owner typed the PIN to place the order. It protects the job again if the order ends unprinted.
  return pin === undefined || order !== undefined ? undefined : "pin";
}

type CarriedFields = Pick<
  Job,
  "activity" | "purse" | "fields" | "pin" | "confidential" | "coverSheet" | "holdUntil" | "source"
>;

/** Picks the fields to carry over when a new job is made from a job's document. */
export const pickCarriedFields = ({
  activity,
  purse,
  fields,
  pin,
  confidential,
  coverSheet,
  holdUntil,
  source,
}: CarriedFields): CarriedFields => ({
  ...defined({ activity, purse, fields, pin }),
  ...(confidential ? { confidential } : {}),
  ...(coverSheet ? { coverSheet } : {}),
  ...(holdUntil ? { holdUntil } : {}),
  ...defined({ source }),
});

/**
 * Returns the job as held. Its reasons say what it waits for: a user to claim it, a card, its client to release
 * it, or its PIN.
 */
export function toHeldJob(job: Job): Job {
  const reasons: JobReason[] = [isUnowned(job) ? "account-info-needed" : "job-release-wait"];
  if (job.heldByClient || job.holdUntil) reasons.push("job-hold-until-specified");
  if (job.pin !== undefined) reasons.push("job-password-wait");
  if (!job.document) reasons.push("job-incoming");
  return { ...job, state: "pending-held", reasons };
}

/** Returns the job as reserved. One that is reserved `ahead` waits for its turn. */
export const toPrintingJob = (
  job: Job,
  { id, attempt, printer }: { id: ReservationId; attempt: number; printer: PrinterName },
  ahead?: true,
): Job => ({
  ...job,
  state: "processing",
  reasons: [ahead ? "job-queued" : "job-printing"],
  attempt,
  reservation: id,
  printer,
});

/** Default reason for deleting a job. */
export const defaultDeletionReason = "deleted by an operator";

/**
 * Says whether a job has no known owner: its title is hidden, and only its sender or an administrator can
 * claim it.
 */
export const isUnowned = (job: Job): boolean => job.sender.user === undefined;

/** Says whether a job comes from the computer that a user is at, and was not sent by another signed-in user. */
export const maySenderBe = ({ sender }: Job, user: UserId, address: string): boolean =>
  !sender.sharedAddress && isSameComputer(sender.address, address) && (sender.boundUser ?? user) === user;

/** Says whether a job's owner may say that it is not theirs. What they uploaded, ordered or began to print is. */
export const mayDisown = (job: Job): boolean =>
  rulesOf(job).mayChange === true && job.source !== "portal" && !job.rest;

/** Says whether the staff chose a job's owner, who may therefore not be its sender. */
export const wasAssigned = ({ sender }: Job): boolean => sender.steps?.includes("assigned") ?? false;

export const isHeld = (job: Job): boolean => rulesOf(job).stage === "held";

export const isReleased = (job: Job): boolean => rulesOf(job).stage === "released";

/** A held job that may not be released, such as one that is being deleted, counts as absent. */
export const refuseUnlessReleasable = (job: Job, now: number): Refusal | undefined =>
  rulesOf(job, now).mayRelease ? undefined : refuse(isHeld(job) ? "job-not-found" : "job-not-possible");

/** Whether inspection gave up on the document, so that a retry on a less busy box might succeed. */
export const mayRetryInspection = ({ document }: Job): boolean =>
  document?.facts === undefined &&
  (document?.problem === "document-unreadable" ||
    document?.problem === "document-out-of-memory" ||
    document?.exceeds?.["seconds"] !== undefined);

/** So many waiting jobs pass to another account in one transaction, beside all else that a joining writes. */
export const maxJobsPerJoining = 200;
