// Types of the ledger's rows, which follow double-entry bookkeeping. The amounts that a row posts to accounts
// (its legs) sum to zero in each currency. A row is never changed: a correction is a new row that refers to
// the old one.

import type { SideRanges } from "#domain/jobs/side-ranges.ts";
import type { Actor } from "../access/actor.ts";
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
} from "../ids.ts";
import type { Evidence } from "../jobs/charges/page-count-evidence.ts";
import type { PriceLine } from "../jobs/charges/price.ts";
import type { DocumentFormat, SizeClass, Tally } from "../jobs/document.ts";
import type { IdentityStrength, JobSource } from "../jobs/job.ts";
import type { JobFieldValues } from "../jobs/job-field.ts";
import type { SenderStep } from "../jobs/sender-steps.ts";
import type { Purse, SharedPurse } from "../limits/purse.ts";
import type { CountedUse, QuotaUse } from "../limits/quota-usage.ts";
import type { MeterReading } from "../printers/meter-reading.ts";
import type { Refusal } from "../refusal.ts";
import type { Alert } from "../reports/alert.ts";
import type { AuditChange } from "../reports/audit-changes.ts";
import type { Savings } from "../reports/saving.ts";
import type { SavedBookkeeping } from "./bookkeeping.ts";
import type { ClosedBudget, MonthClosing } from "./closed-month.ts";
import type { Grant } from "./grant.ts";
import type { Money } from "./money.ts";
import {
  findMovement,
  type MoneyRowKind,
  type MovementName,
  moneyRowKinds,
  type PaymentMeans,
} from "./movement.ts";
import type { SuspenseReason } from "./suspense.ts";
import type { CreditPart } from "./taxed-credit.ts";
import type { TillLine } from "./till.ts";
import type { Vat } from "./vat.ts";

export type { Actor } from "../access/actor.ts";

export type Currency = "money" | "impressions";

export interface Leg {
  readonly account: AccountId;
  readonly currency: Currency;
  readonly amount: number;
  /**
   * Set only on the accounts of users and budgets: the number of ledger rows posted to the account, including this one.
   * `balance` is the account's balance afterwards.
   */
  readonly n?: number;
  readonly balance?: number;
}

export interface RowBase {
  readonly id: RowId;
  /** When the command that wrote this row was run, in ms since 1970. */
  readonly at: number;
  readonly by: Actor;
  readonly box: BoxId;
  /**
   * Salt for the hashes of the row's personal fields. Absent in older rows, written before the cluster
   * reached feature level 2.
   */
  readonly salt?: string;
  /**
   * Set if the row's hash covers further texts as salted hashes, so that they can be erased: from feature level 3
   * on a job's `fields` and `namedActivity`, and from level 4 on those in {@link fieldsWithInnerTexts}.
   */
  readonly erasableFields?: true;
  /** Hashes of the personal values that were deleted from the row, by field. */
  readonly deleted?: Readonly<Partial<Record<string, string>>>;
}

export interface MoneyRow extends RowBase {
  readonly kind: MoneyRowKind;
  readonly legs: readonly Leg[];
  /** Both are empty in an allocation to a budget. */
  readonly user: UserId;
  readonly login: string;
  /** The budget whose money moved, or the establishment. Absent if it is the user's credit. */
  readonly purse?: SharedPurse;
  /** On a charge and its refund: the department and activity that were validated for the job. */
  readonly department?: string;
  readonly activity?: string;
  readonly reason?: string;
  /** Document title, for a print-room order. */
  readonly title?: string;
  /** The row this one corrects. */
  readonly corrects?: RowId;
  /** On the refund and on the charge with which a charge changed its payer: the other payer. */
  readonly movedTo?: Purse;
  readonly movedFrom?: Purse;
  /**
   * On a charge that was moved to the establishment, and so takes no money: what its pages cost. On a refund to the
   * establishment, from level 6: what the refunded pages cost, if that is known. Otherwise the average holds.
   */
  readonly price?: Money;
  readonly reservation?: ReservationId;
  readonly job?: JobId;
  readonly lines?: readonly PriceLine[];
  /** The granted money that moved, by expiry. The rest of the amount is the user's own money. */
  readonly grants?: readonly Grant[];
  /** The quota accounts that a charge used or a refund restored, with the amount for each. */
  readonly quotas?: readonly { readonly account: AccountId; readonly amount: number }[];
  /** The usage to count against quotas, for a charge whose job has no ledger row of its own. */
  readonly counted?: CountedUse;
  /**
   * Marks a charge that is not included in any job's ledger row, such as a print-room order finished after a
   * jam. Reports add it separately.
   */
  readonly standalone?: true;
  /** On a print that was reported after its reservation or its job had ended. `vat` is its prices' rate. */
  readonly printed?: { readonly printer?: PrinterName; readonly sheets: number; readonly vat?: number };
  /** Number of pages refunded or moved; `colorPages` is how many of them were in colour. */
  readonly pages?: number;
  readonly colorPages?: number;
  /** On a refund: the offered pages that came back, and their value at list price. */
  readonly offered?: QuotaUse;
  /** VAT contained in what was charged to the user. */
  readonly vat?: Vat;
  /** VAT at further rates, since one pay-out may return payments taxed at different rates. */
  readonly moreVat?: readonly Vat[];
  /** Marks a pay-out of credit that was paid in without VAT, although payments now carry VAT. */
  readonly untaxed?: true;
  /**
   * The part of a charge that was paid with credit that had already been taxed, broken down by VAT rate. VAT
   * on that credit fell due when the user paid it in.
   */
  readonly prepaid?: readonly CreditPart[];
  /**
   * The part of a charge that became a debt; with a rate if its VAT is due when it is paid. Written from feature
   * level 4 on, once the VAT rule has changed.
   */
  readonly debt?: CreditPart;
  /** Set if the row's VAT departs from the rule of its day, because it met money that another rule taxes. */
  readonly vatOffset?: true;
  /** How the money moved, if not in the usual way for this kind of row. */
  readonly means?: PaymentMeans;
  /** The online payment that was credited or reversed. */
  readonly payment?: PaymentId;
  /**
   * For a credited payment: the site's contract with the payment provider, and the provider's own id for the
   * payment. Absent in ledger rows written before feature level 3.
   */
  readonly provider?: { readonly contract: ContractName; readonly reference?: string };
  /** Why the amount went to the suspense account instead of a user's. An administrator must review it. */
  readonly suspense?: SuspenseReason;
  readonly till?: TillLine;
  /** The batch of vouchers to which the redeemed voucher belongs. */
  readonly voucher?: string;
}

/** How the ids of the rows begin that move the money of a joined account. */
export const joiningActPrefix = "join.";

/** Records that a till was opened, emptied, counted or closed. No user's credit changes. */
export interface TillRow extends RowBase {
  readonly kind: "till";
  readonly legs: readonly Leg[];
  /** The cashier. */
  readonly user?: UserId;
  readonly login: string;
  readonly reason?: string;
  readonly till: TillLine;
}

/** What a machine was used for (PWG 5108.1). A job row without a service is a print. */
export type Service = "print" | "copy" | "scan" | "fax";

/** Records the end of a job, whether or not it was charged. */
export interface JobRow extends RowBase {
  readonly kind: "job";
  readonly job: JobId;
  readonly number: number;
  /** The box that assigned `number`; each box numbers its own jobs. */
  readonly spoolBox: BoxId;
  readonly queue: QueueName;
  readonly printer?: PrinterName;
  readonly user?: UserId;
  readonly login?: string;
  /** The sender's name as the client gave it; not authenticated. */
  readonly named: string;
  readonly strength: IdentityStrength;
  /** The document's title. Empty if nothing was printed or the job had no user. */
  readonly title: string;
  /** Set if only its owner may read the title. Absent in rows of releases before level 7. */
  readonly confidential?: true;
  /**
   * The activity code that the job was charged to, after validation. In rows written by older versions, it
   * can also be an unvalidated code that the client sent.
   */
  readonly activity?: string;
  /**
   * The activity code that the client sent (IPP `job-account-id`), kept if the job was not charged to any
   * activity. It is not validated and appears in no report.
   */
  readonly namedActivity?: string;
  /** Extra fields, by their names. */
  readonly fields?: JobFieldValues;
  readonly ended: "completed" | "aborted" | "canceled";
  readonly impressions: number;
  readonly impressionsColor: number;
  /** The sides that were charged as colour, if that is known. Absent in rows of releases before level 7. */
  readonly colorSides?: SideRanges;
  /** The print room's order that was printed. Absent in rows of releases before level 7. */
  readonly ordered?: { readonly number?: number; readonly copies: number };
  /** The held job that the rest of this stopped print became. */
  readonly restJob?: JobId;
  /** Number of impressions that were to be printed, where fewer came out. */
  readonly expected?: number;
  readonly sheets: number;
  /**
   * Blank backs that a printer may count. `lone`: the backs of one-page copies sent as duplex, for which some
   * printers count two sides. `drawn`: blank pages in the file itself, which all printers count.
   */
  readonly blankBacks?: "lone" | "drawn";
  /** Set if the document could not be read; `impressions` is then a placeholder. */
  readonly uncounted?: true;
  /** Set if the printer holds the job until its owner enters a code at the panel. */
  readonly lockedPrint?: true;
  /** Set if the pages carry a watermark. */
  readonly watermarked?: true;
  /** The box that printed a cover sheet for the job. The sheet is not included in the other counts. */
  readonly coverSheetAt?: BoxId;
  readonly charged: Money;
  /** The budget that was charged, or the establishment. Absent if the user paid, or nobody. */
  readonly purse?: SharedPurse;
  /** What the pages would have cost, where the establishment pays or a tracked queue only records them. */
  readonly price?: Money;
  /**
   * The lines of its price, if they say more than `report.sides` and a charge do: the dimensions of an unusual
   * sheet, or the parts of a price that nobody was charged. Absent in rows of releases before level 6.
   */
  readonly lines?: readonly PriceLine[];
  /** The VAT rate of the job's prices, in permille, whoever paid. Absent in rows of releases before level 4. */
  readonly vatRate?: number;
  /** The sides, sheets and colour sides that quotas offered, and their value at list price (`amount`). */
  readonly offered?: QuotaUse;
  /** The reserved amount that was released because its pages were not printed. */
  readonly refunded?: Money;
  readonly service?: Service;
  readonly evidence?: Evidence;
  /**
   * Name of whoever stopped the job. It is stored here instead of in `evidence.stoppedBy` so that it can be
   * erased from the ledger like other personal data.
   */
  readonly stopper?: string;
  readonly verified?: boolean;
  /** Why an administrator should review the job: its page count was missing, late or contradictory. */
  readonly review?: string;
  /** For copies that are nobody's: in whose session they came out. Only the id, which leads to no name after an erasure. */
  readonly signedIn?: UserId;
  readonly reservation?: ReservationId;
  /** Usage counted against quotas. Absent if no quota applied, and in rows from older versions. */
  readonly counted?: CountedUse;
  readonly reason?: string;
  /**
   * The job's data for reports. Absent in older rows (before feature level 2), whose figures are then unknown
   * and not zero.
   */
  readonly report?: JobReport;
}

/** Facts of a job that reports sum up, as they were when it ended. */
export interface JobReport {
  /** Department and groups of its owner. */
  readonly department?: string;
  readonly groups: readonly string[];
  readonly format?: DocumentFormat;
  readonly source?: JobSource;
  readonly senderSteps?: readonly SenderStep[];
  /** Printed sides in black and in colour, by paper size. */
  readonly sides: Readonly<Partial<Record<SizeClass, readonly [mono: number, color: number]>>>;
  /** Sheets with both sides printed. */
  readonly twoSided: number;
  /** Set if printed without an account. Reports by user attribute such jobs to nobody. */
  readonly visit?: true;
  /** Money and paper saved, by cause; absent if there were no savings. */
  readonly saved?: Savings;
}

/** Returns a row under another activity, or under none if that is "". */
export function withActivity<T extends JobRow | MoneyRow>(row: T, activity: string): T {
  const { activity: _former, ...others } = row;
  return (activity === "" ? others : { ...others, activity }) as T;
}

export const tallyReportedSides = (sides: JobReport["sides"]): Tally =>
  Object.entries(sides).flatMap(([size, counts]) =>
    counts.flatMap((count, nth) => (count > 0 ? { size: size as SizeClass, color: nth > 0, count } : [])),
  );

/** The job outcomes that users can search for. */
export const jobEnds = ["printed", "partly-printed", "not-printed", "deleted", "expired"] as const;
export type JobEnd = (typeof jobEnds)[number];

/** Classifies a job's outcome for display: printed, partly printed, not printed, expired or deleted. */
function endOfJob({ ended, impressions, reason }: Pick<JobRow, "ended" | "impressions" | "reason">): JobEnd {
  if (ended === "completed") return "printed";
  if (impressions > 0) return "partly-printed";
  if (ended === "aborted") return "not-printed";
  return reason === "retention" ? "expired" : "deleted";
}

/** Like {@link endOfJob}, but without a count nobody knows that nothing was printed. */
export const shownEndOf = (row: JobRow): JobEnd | "stopped" =>
  row.impressions === 0 && row.ended === "aborted" && (row.restJob || row.verified === false)
    ? "stopped"
    : endOfJob(row);

/** The states that an entry can have in a user's history of jobs and payments. */
export const timelineStates = [
  "waiting",
  "printing",
  ...jobEnds,
  "refused",
  "stopped",
  "top-up",
  "refund",
  "adjustment",
  "card-added",
  "card-removed",
  "card-restored",
  "suspended",
  "suspension-lifted",
] as const;
export type TimelineState = (typeof timelineStates)[number];

/** Records an administrator's action that moved no money. */
export interface AuditRow extends RowBase {
  readonly kind: "audit";
  /** A name in `daemon/domain/reports/audit-acts.ts`, or one that a later version wrote. */
  readonly act: string;
  readonly subject: string;
  readonly reason?: string;
  readonly detail?: string;
  /** The values before and after. Absent in rows written before feature level 3. */
  readonly changes?: readonly AuditChange[];
  /** The row records the undo of such an act, and `changes` are those of the undo. */
  readonly undone?: true;
  /**
   * The faulty ledger row that this row corrects. The correction either adds `vat` and `moreVat` to that row,
   * or explains that row's receipt number (`receipt`).
   */
  readonly corrects?: RowId;
  readonly vat?: Vat;
  readonly moreVat?: readonly Vat[];
  readonly receipt?: string;
  /** Set on the row that moves an ended job to another activity, or to none (""), and leaves its payer. */
  readonly move?: {
    readonly job: JobId;
    readonly from?: string;
    readonly activity: string;
    readonly counted?: CountedUse;
  };
  /** Set on the row that records new settings of the bookkeeper's journal. */
  readonly bookkeeping?: SavedBookkeeping;
  /** Set on the row that closes a month. */
  readonly closing?: MonthClosing;
  /** Set on a row that lists further budgets of a month that is being closed. */
  readonly budgets?: readonly ClosedBudget[];
}

/**
 * Records a print attempt that was refused or stopped before any paper came out. It holds no title and no
 * login.
 */
export interface AttemptRow extends RowBase {
  readonly kind: "attempt";
  readonly user: UserId;
  /** The job that the user tried to print. Absent if the document was never accepted as a job. */
  readonly job?: JobId;
  readonly queue?: QueueName;
  readonly printer?: PrinterName;
  /** Why the attempt to print was refused, including any amount of credit that was missing. */
  readonly refusal?: Refusal;
  /** The printer's state-reason keywords, if it stopped. */
  readonly reason?: string;
  /**
   * Always empty. The field exists because external programs sum the `legs` of every ledger row other than
   * job and audit rows.
   */
  readonly legs: readonly [];
}

/** Records that a device alert began or, if `until` is set, that it ended. */
export interface AlertRow extends RowBase, Alert {
  readonly kind: "alert";
  readonly legs: readonly [];
}

/** Records a device's own counters and supplies of one day. */
export interface MeterRow extends RowBase {
  readonly kind: "meter";
  readonly reading: MeterReading;
  readonly legs: readonly [];
}

export type Row = MoneyRow | TillRow | JobRow | AuditRow | AttemptRow | AlertRow | MeterRow;

const moneyKinds: ReadonlySet<Row["kind"]> = new Set(moneyRowKinds);
/** Says whether a row is of a kind that moves credit. */
export const isMoneyRow = (row: Row): row is MoneyRow => moneyKinds.has(row.kind);

/**
 * Returns which kind of money movement a ledger row records, or undefined if this version does not know that
 * kind of row.
 */
export const movementOfRow = ({ kind, legs }: Pick<MoneyRow, "kind" | "legs">): MovementName | undefined =>
  findMovement(kind, legs[1]?.account ?? "");

/**
 * Says whether a ledger row moves money between accounts. Its amounts per account (`legs`) then sum to zero.
 */
export const isPosted = (row: Row): row is MoneyRow | TillRow => isMoneyRow(row) || row.kind === "till";

/**
 * Returns the first currency in which a ledger row's amounts (`legs`) do not sum to zero, or undefined if the
 * row is balanced.
 */
export function findUnbalancedCurrency(legs: readonly Leg[]): Currency | undefined {
  const sums = new Map<Currency, number>();
  for (const leg of legs) sums.set(leg.currency, (sums.get(leg.currency) ?? 0) + leg.amount);
  for (const [currency, sum] of sums) if (sum !== 0) return currency;
  return undefined;
}

/**
 * Returns who stopped a job. Ledger rows written before feature level 2 have the name in `evidence.stoppedBy`
 * instead of in `stopper`.
 */
export const stopperOf = ({ evidence, stopper }: Pick<JobRow, "evidence" | "stopper">): Actor | undefined =>
  evidence?.stoppedBy && { ...evidence.stoppedBy, name: stopper ?? evidence.stoppedBy.name };

/** The fields of a row that repeat typed texts: budgets' titles, changed values, a print rule's message. */
export const fieldsWithInnerTexts = ["closing", "budgets", "changes", "refusal"] as const;
