// Rows of the ledger: double entry. A row is immutable; its legs sum to zero per currency; a correction is a new row naming the old one.
import type { Alert } from "./alert.ts";
import type {
  AccountId,
  BoxId,
  ContractName,
  JobId,
  PaymentId,
  PrinterName,
  QueueName,
  ReservationId,
  RowId,
  UserId,
} from "./ids.ts";
import type { DocumentFormat, SizeClass } from "./document.ts";
import type { Grant } from "./grant.ts";
import type { JobSource, IdentityStrength } from "./job.ts";
import type { JobFieldValues } from "./job-field.ts";
import type { Money } from "./money.ts";
import { findMovement, type MoneyRowKind, type MovementName, type PaymentMeans } from "./movement.ts";
import type { Actor } from "./actor.ts";
import type { Evidence } from "./evidence.ts";
import type { Refusal } from "./refusal.ts";
import type { PriceLine } from "./price.ts";
import type { CountedUse } from "./quota-usage.ts";
import type { Savings } from "./saving.ts";
import type { CreditPart } from "./taxed-credit.ts";
import type { TillLine } from "./till.ts";
import type { Vat } from "./vat.ts";

export type { Actor } from "./actor.ts";

export type Currency = "money" | "impressions";

export interface Leg {
  readonly account: AccountId;
  readonly currency: Currency;
  readonly amount: number;
  /** Customer-side accounts only: the account's counter and balance after this leg. */
  readonly n?: number;
  readonly balance?: number;
}

export interface RowBase {
  readonly id: RowId;
  /** ms since 1970, stamped by the executor. */
  readonly at: number;
  readonly by: Actor;
  readonly box: BoxId;
  /** Makes the hashes of its personal words unguessable. Absent in rows from before feature level 2. */
  readonly salt?: string;
  /** Hashes of the personal words that were deleted from the row, by field. */
  readonly deleted?: Readonly<Partial<Record<string, string>>>;
}

export interface MoneyRow extends RowBase {
  readonly kind: MoneyRowKind;
  readonly legs: readonly Leg[];
  readonly user: UserId;
  readonly login: string;
  /** A charge and its refund have the department and the activity that were checked for the job. */
  readonly department?: string;
  readonly activity?: string;
  readonly reason?: string;
  /** Document of an order that the print room printed. */
  readonly title?: string;
  /** The row this one corrects. */
  readonly corrects?: RowId;
  readonly reservation?: ReservationId;
  readonly job?: JobId;
  readonly lines?: readonly PriceLine[];
  /** Granted money that moved, by its end. The rest of the amount is the person's own. */
  readonly grants?: readonly Grant[];
  /** Accounts of the quotas that a charge counted in, or that a refund gave something back to, with their part. */
  readonly quotas?: readonly { readonly account: AccountId; readonly amount: number }[];
  /** Use of a charge that no row of a job accounts for. */
  readonly counted?: CountedUse;
  /** A charge that no row of a job holds, such as an order that was finished after a jam: reports add it. */
  readonly standalone?: true;
  /** Pages that a refund is for, and those in colour among them. */
  readonly pages?: number;
  readonly colorPages?: number;
  /** VAT contained in what was charged to the user. */
  readonly vat?: Vat;
  /** VAT at further rates: a pay-out may give back payments of several. */
  readonly moreVat?: readonly Vat[];
  /** Pay-out of credit that bore no VAT, although VAT is due with payments by now. */
  readonly untaxed?: true;
  /** Credit that a charge used and whose payment bore the VAT, by rate. */
  readonly prepaid?: readonly CreditPart[];
  /** Way of the money, where it is not the kind's usual one. */
  readonly means?: PaymentMeans;
  /** Payment on the web that was credited, or taken back. */
  readonly payment?: PaymentId;
  /** Contract of a credited payment, and the provider's own id of it. Absent in rows from before feature level 3. */
  readonly provider?: { readonly contract: ContractName; readonly reference?: string };
  /** Reason why the amount is in suspense instead of on a user's account: an administrator has to look. */
  readonly suspense?: string;
  readonly till?: TillLine;
  /** Batch of the voucher that was redeemed. */
  readonly voucher?: string;
}

/** Row of a till that was opened, emptied, counted or closed: no user's credit moved. */
export interface TillRow extends RowBase {
  readonly kind: "till";
  readonly legs: readonly Leg[];
  /** The cashier. */
  readonly user?: UserId;
  readonly login: string;
  readonly reason?: string;
  readonly till: TillLine;
}

/** Use of a machine (PWG 5108.1). A job row without one is a print. */
export type Service = "print" | "copy" | "scan" | "fax";

/** The end of a job, charged or not: one line of the log. */
export interface JobRow extends RowBase {
  readonly kind: "job";
  readonly job: JobId;
  readonly number: number;
  /** Box whose number it is: each box counts its own jobs. */
  readonly spoolBox: BoxId;
  readonly queue: QueueName;
  readonly printer?: PrinterName;
  readonly user?: UserId;
  readonly login?: string;
  /** Sender's name as the client gave it; evidence of nothing. */
  readonly named: string;
  readonly strength: IdentityStrength;
  /** Empty where nothing was printed, or without a user. */
  readonly title: string;
  /** Activity that was checked and charged. Earlier versions also wrote the word of a client here. */
  readonly activity?: string;
  /** Code that the client sent (`job-account-id`), where no activity was charged; evidence of nothing, and in no report. */
  readonly namedActivity?: string;
  /** Extra fields, by their names. */
  readonly fields?: JobFieldValues;
  readonly ended: "completed" | "aborted" | "canceled";
  readonly impressions: number;
  readonly impressionsColor: number;
  /** Number of impressions that were to be printed, where fewer came out. */
  readonly expected?: number;
  readonly sheets: number;
  /** `lone`: one page on each sheet, sent two-sided; some printers count the backs. `drawn`: they are pages of the file; all printers do. */
  readonly blankBacks?: "lone" | "drawn";
  /** The document could not be read: `impressions` is a placeholder. */
  readonly uncounted?: true;
  /** The printer keeps it until its owner types a code there. */
  readonly lockedPrint?: true;
  /** Box that printed a cover sheet before it, which no other field includes. */
  readonly coverSheetAt?: BoxId;
  readonly charged: Money;
  /** Price of the pages where no user was charged: a tracked queue only records. */
  readonly price?: Money;
  /** Amount that was set aside for pages that did not come out, and is free again. */
  readonly refunded?: Money;
  readonly service?: Service;
  readonly evidence?: Evidence;
  /** Name of the actor in `evidence.stoppedBy`, which has none there. */
  readonly stopper?: string;
  readonly verified?: boolean;
  /** A person should look at it: the evidence was missing, late or contradictory. */
  readonly review?: string;
  readonly reservation?: ReservationId;
  /** Absent where no quota counted the job, and in rows of earlier versions. */
  readonly counted?: CountedUse;
  readonly reason?: string;
  /** Absent in rows from before feature level 2: not known, which is not 0. */
  readonly report?: JobReport;
}

/** Facts of a job that reports sum up, as they were when it ended. */
export interface JobReport {
  /** Department and groups of its owner. */
  readonly department?: string;
  readonly groups: readonly string[];
  readonly format?: DocumentFormat;
  readonly source?: JobSource;
  /** Printed sides in black and in colour, by paper size. */
  readonly sides: Readonly<Partial<Record<SizeClass, readonly [mono: number, color: number]>>>;
  /** Sheets with both sides printed. */
  readonly twoSided: number;
  /** Printed without an account: such jobs belong to no user in lists of people. */
  readonly visit?: true;
  /** Absent: nothing was saved. */
  readonly saved?: Savings;
}

/** Ends of jobs, as people search for them. */
export const jobEnds = ["printed", "partly-printed", "not-printed", "deleted", "expired"] as const;
export type JobEnd = (typeof jobEnds)[number];

/** End of a job as people read it: printed, partly printed, not printed, expired or deleted. */
export function endOfJob({
  ended,
  impressions,
  reason,
}: Pick<JobRow, "ended" | "impressions" | "reason">): JobEnd {
  if (ended === "completed") return "printed";
  if (impressions > 0) return "partly-printed";
  if (ended === "aborted") return "not-printed";
  return reason === "retention" ? "expired" : "deleted";
}

/** States in a user's timeline. */
export const timelineStates = [
  "waiting",
  "printing",
  ...jobEnds,
  "refused",
  "stopped",
  "top-up",
  "refund",
  "adjustment",
] as const;
export type TimelineState = (typeof timelineStates)[number];

/** Act of an administrator that moved no money. */
export interface AuditRow extends RowBase {
  readonly kind: "audit";
  readonly act: string;
  readonly subject: string;
  readonly reason?: string;
  readonly detail?: string;
  /** Row that was written wrongly. This entry adds `vat` and `moreVat` to it, or explains the number of its `receipt`. */
  readonly corrects?: RowId;
  readonly vat?: Vat;
  readonly moreVat?: readonly Vat[];
  readonly receipt?: string;
}

/** An attempt to print that brought no paper: refused before the printer, or stopped at it. Holds no title and no login. */
export interface AttemptRow extends RowBase {
  readonly kind: "attempt";
  readonly user: UserId;
  /** Absent where the document was not taken at all. */
  readonly job?: JobId;
  readonly queue?: QueueName;
  readonly printer?: PrinterName;
  /** Refusal, with the missing amount. */
  readonly refusal?: Refusal;
  /** Keywords of the printer for a stop. */
  readonly reason?: string;
  /** Programs sum the legs of all rows that are neither jobs nor audits: here nothing moved. */
  readonly legs: readonly [];
}

/** Beginning of an alert, or with `until` its end. */
export interface AlertRow extends RowBase, Alert {
  readonly kind: "alert";
  readonly legs: readonly [];
}

export type Row = MoneyRow | TillRow | JobRow | AuditRow | AttemptRow | AlertRow;

const moneyKinds: ReadonlySet<Row["kind"]> = new Set<MoneyRow["kind"]>([
  "charge",
  "refund",
  "top-up",
  "adjustment",
]);
/** Says whether a row is of a kind that moves credit. */
export const isMoneyRow = (row: Row): row is MoneyRow => moneyKinds.has(row.kind);

/** Names the movement of a row. undefined: the row is of no kind that this version books. */
export const movementOfRow = ({ kind, legs }: Pick<MoneyRow, "kind" | "legs">): MovementName | undefined =>
  findMovement(kind, legs[1]?.account ?? "");

/** Says whether a row moves money between accounts: its legs sum to zero. */
export const isPosted = (row: Row): row is MoneyRow | TillRow => isMoneyRow(row) || row.kind === "till";

/** The first currency whose legs do not sum to zero, or undefined. */
export function unbalanced(legs: readonly Leg[]): Currency | undefined {
  const sums = new Map<Currency, number>();
  for (const leg of legs) sums.set(leg.currency, (sums.get(leg.currency) ?? 0) + leg.amount);
  for (const [currency, sum] of sums) if (sum !== 0) return currency;
  return undefined;
}

/** Actor who stopped a job. Rows from before feature level 2 name them in their evidence. */
export const stopperOf = ({ evidence, stopper }: Pick<JobRow, "evidence" | "stopper">): Actor | undefined =>
  evidence?.stoppedBy && { ...evidence.stoppedBy, name: stopper ?? evidence.stoppedBy.name };
