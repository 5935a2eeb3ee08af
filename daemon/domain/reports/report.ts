// Report types: sums of a period's jobs, grouped by one job attribute.
import type { UserId } from "../ids.ts";
import type { PayForm } from "../money/till.ts";

export const reportKeys = ["department", "user", "printer", "activity", "group", "format", "source"] as const;
export type ReportKey = (typeof reportKeys)[number];

/**
 * Filters that select the jobs summed in one line of a report. "" selects the jobs that have no value for
 * that attribute.
 */
export type JobFacts = Readonly<
  Partial<Record<"group" | "department" | "paidBy" | "activity" | "format" | "source", string>>
>;

export interface ReportSums {
  /** Number of jobs that printed at least one side. */
  readonly jobs: number;
  /** Printed black-and-white sides. */
  readonly mono: number;
  readonly color: number;
  /** Sides printed on A4, and on Letter; `twoSided` counts the sides printed in duplex. */
  readonly a4: number;
  readonly letter: number;
  readonly twoSided: number;
  readonly sheets: number;
  /** Copied sides, which are included in the printed sides. */
  readonly copies: number;
  /** Scanned sides, which are not included in the printed sides. */
  readonly scans: number;
  /** What charges took from people and budgets, minus the period's refunds. */
  readonly charged: number;
  /** The part of `charged` that budgets paid. People paid the rest. */
  readonly budgets: number;
  /** What went to the suspense account and was not charged to its payer since. It is not in `charged`. */
  readonly unpaid: number;
  /** The list price of offered pages and of jobs that the establishment pays. It is not in `charged`. */
  readonly establishment: number;
  /** Documents that were never released. */
  readonly unprinted: number;
  /** Money saved, in one field per cause; `savedSheets` counts the sheets saved by all causes. */
  readonly savedNotReleased: number;
  readonly savedBlack: number;
  readonly savedTwoSided: number;
  readonly savedCheaper: number;
  readonly savedSheets: number;
  /** The parts of `savedSheets` from documents that were never released, and from two-sided printing. */
  readonly sheetsNotReleased: number;
  readonly sheetsTwoSided: number;
  /** Prints for which a cheaper printer was suggested, and not taken. */
  readonly declined: number;
}

export const noSums: ReportSums = {
  jobs: 0,
  mono: 0,
  color: 0,
  a4: 0,
  letter: 0,
  twoSided: 0,
  sheets: 0,
  copies: 0,
  scans: 0,
  charged: 0,
  budgets: 0,
  unpaid: 0,
  establishment: 0,
  unprinted: 0,
  savedNotReleased: 0,
  savedBlack: 0,
  savedTwoSided: 0,
  savedCheaper: 0,
  savedSheets: 0,
  sheetsNotReleased: 0,
  sheetsTwoSided: 0,
  declined: 0,
};

/**
 * Returns the cost of printing, whoever paid: the charges to users and budgets, what nobody paid, and the list
 * price of the pages that the establishment gave free or paid for. Refunds are subtracted.
 */
export const costOf = (sums: Pick<ReportSums, "charged" | "unpaid" | "establishment">): number =>
  sums.charged + sums.unpaid + sums.establishment;

/** Money saved by all causes together. */
export const totalSavingsOf = (sums: ReportSums): number =>
  sums.savedNotReleased + sums.savedBlack + sums.savedTwoSided + sums.savedCheaper;

/** Pages in black and in colour together. */
export const pagesOf = ({ mono, color }: Pick<ReportSums, "mono" | "color">): number => mono + color;

/** Whether any of it was paid by a budget, by the establishment or by nobody. */
export const hasSharedPayer = ({ budgets, unpaid, establishment }: ReportSums): boolean =>
  budgets !== 0 || unpaid !== 0 || establishment !== 0;

/** Whether a report line has any figure to show besides its number of jobs. A late move makes pages negative. */
export const isReportLineShown = (sums: ReportSums): boolean =>
  pagesOf(sums) !== 0 ||
  sums.scans !== 0 ||
  sums.charged !== 0 ||
  hasSharedPayer(sums) ||
  sums.unprinted > 0 ||
  totalSavingsOf(sums) > 0;

/** Comparator that sorts the lines with the most pages first. */
export const compareByPages = (a: ReportLine, b: ReportLine): number =>
  pagesOf(b) - pagesOf(a) || totalSavingsOf(b) - totalSavingsOf(a) || (a.key < b.key ? -1 : 1);

export interface ReportLine extends ReportSums {
  /** The value grouped by, such as a department's name or a user's id. "" for jobs without one. */
  readonly key: string;
  /** Time of the last print, in ms since 1970. Only set for printers. */
  readonly last?: number;
}

export interface ReportResult {
  readonly lines: readonly ReportLine[];
  /**
   * The report's total, with each job counted once. It can be less than the sum of the lines, because a
   * report by group lists a job under each of its user's groups.
   */
  readonly total: ReportSums;
  /** Number and sums of the lines that were left out, if any. */
  readonly others?: { readonly n: number; readonly sums: ReportSums };
  /** Sums of the older jobs whose ledger rows were written without data for reports. */
  readonly unknown: ReportSums;
  /** The last ledger row that the report covers. */
  readonly upTo: number;
}

export interface SumsQuery {
  readonly by: ReportKey;
  /** Start of the period in ms since 1970, inclusive; `to` is exclusive. */
  readonly from: number;
  readonly to: number;
  readonly only?: Readonly<Partial<Record<ReportKey, string>>>;
  /** Jobs of these people only. */
  readonly users?: readonly UserId[];
  /**
   * Jobs recorded under these departments are included as well as the jobs of `users`, even if their owners
   * have since left the department.
   */
  readonly departments?: readonly string[];
  /**
   * Counts a job under the department whose budget paid it, or as `activity:NAME` if an activity's did. That holds
   * for the lines, for `only` and for `departments`. The same jobs have the fact `paidBy`.
   */
  readonly byPayer?: true;
  /** Ignore ledger rows after this `seq`. By default all rows count. */
  readonly upTo?: number;
  /** Maximum number of lines; those with the most pages come first. Unlimited if absent. */
  readonly maxLines?: number;
  /** Number of lines to skip, for paging. Use the same `upTo` for all pages. */
  readonly skip?: number;
  /** Puts the lines that cost most first, instead of those with the most pages. */
  readonly order?: "cost";
  /** Returns only the lines with these keys. The total still covers all lines. Not for use with `maxLines`. */
  readonly keys?: readonly string[];
}

/** Query for the totals of several periods, such as the months or days of a chart. */
export interface PeriodsQuery extends Pick<SumsQuery, "only" | "users" | "departments" | "byPayer" | "upTo"> {
  readonly periods: readonly Pick<SumsQuery, "from" | "to">[];
}

export interface PeriodSums {
  /** One total for each period of the query. */
  readonly sums: readonly ReportSums[];
  /** The time of the ledger's first job. What was printed before it is unknown. */
  readonly firstJobAt?: number;
}

/**
 * Selects the ledger rows that an earlier report missed because they arrived late, from a box that was cut
 * off.
 */
export interface LateRowsQuery extends Pick<SumsQuery, "users" | "departments" | "byPayer"> {
  /** Only rows dated before this time, in ms since 1970. */
  readonly before: number;
  /** The last row that the earlier report covered; `upTo` is the last row to include now. */
  readonly after: number;
  readonly upTo: number;
  readonly department?: string;
}

/**
 * Query for money transactions by kind and counter-account. In the result, `jobs` is their number and
 * `charged` their sum.
 */
export interface TransactionsQuery extends Pick<SumsQuery, "from" | "to" | "users" | "departments" | "upTo"> {
  /** The user's department at the time of the transaction. */
  readonly department?: string;
}

/** `after` leaves out the ledger's rows up to that one. */
export type PaymentsQuery = TransactionsQuery & { readonly after?: number; readonly tills?: TillsBySite };

/** The accounts of the tills at a reader's sites, and at other sites. All other money follows its payer. */
export interface TillsBySite {
  readonly own: readonly string[];
  readonly others: readonly string[];
}

/** The money that one account took and gave back, in one form of payment if it is a till's. */
export interface PaymentLine {
  readonly account: string;
  readonly form?: PayForm;
  readonly payments: number;
  readonly taken: number;
  readonly returned: number;
}

/** The reports that sum jobs. */
export const jobReports = [
  "departments",
  "users",
  "printers",
  "activities",
  "groups",
  "formats",
  "sources",
  "comparison",
  "largest-users",
  "rarely-used",
  "savings",
  "environment",
] as const;
export type JobReportName = (typeof jobReports)[number];
/** The reports about printers and boxes. They contain no personal data. */
export const deviceReports = ["operations", "alerts", "meters"] as const;
export type DeviceReportName = (typeof deviceReports)[number];
export const reportNames = [
  ...jobReports,
  "transactions",
  "statement",
  ...deviceReports,
  "costs",
  "takings",
  "owed",
  "sizes",
] as const;
export type ReportName = (typeof reportNames)[number];

/** The reports that can be mailed. Statements are excluded because they need a user to be chosen. */
export type MailedReport = Exclude<ReportName, "statement">;
export const mailedReports = reportNames.filter((name): name is MailedReport => name !== "statement");

/** Says whether a report sums jobs. */
export const isJobReport = (name: ReportName): name is JobReportName =>
  jobReports.some((each) => each === name);
/** Says whether a report is about printers and boxes. */
export const isDeviceReport = (name: ReportName): name is DeviceReportName =>
  deviceReports.some((each) => each === name);

export const reportFormats = ["csv", "xlsx", "pdf"] as const;
export type ReportFormat = (typeof reportFormats)[number];
