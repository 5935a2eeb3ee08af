// Reports: the sums of jobs in a period, by one of their facts.
import type { UserId } from "./ids.ts";

export const reportKeys = ["department", "user", "printer", "activity", "group", "format", "source"] as const;
export type ReportKey = (typeof reportKeys)[number];

/** Facts that lead from a line of a report to its jobs. "": none. */
export type JobFacts = Readonly<
  Partial<Record<"group" | "department" | "activity" | "format" | "source", string>>
>;

export interface ReportSums {
  /** Jobs of which something came out. */
  readonly jobs: number;
  /** Printed sides. */
  readonly mono: number;
  readonly color: number;
  /** Sides on A4, and sides that share their sheet. */
  readonly a4: number;
  readonly twoSided: number;
  readonly sheets: number;
  /** Sides that were copied, and are among the printed ones. */
  readonly copies: number;
  /** Sides that were scanned: no paper, and not among the printed ones. */
  readonly scans: number;
  /** Less what was given back in that time. */
  readonly charged: number;
  /** Documents that were never released. */
  readonly unprinted: number;
  /** Money that was saved, by cause, and sheets by all of them. */
  readonly savedNotReleased: number;
  readonly savedBlack: number;
  readonly savedTwoSided: number;
  readonly savedCheaper: number;
  readonly savedSheets: number;
  /** Prints for which a cheaper printer was suggested, and not taken. */
  readonly declined: number;
}

export const noSums: ReportSums = {
  jobs: 0,
  mono: 0,
  color: 0,
  a4: 0,
  twoSided: 0,
  sheets: 0,
  copies: 0,
  scans: 0,
  charged: 0,
  unprinted: 0,
  savedNotReleased: 0,
  savedBlack: 0,
  savedTwoSided: 0,
  savedCheaper: 0,
  savedSheets: 0,
  declined: 0,
};

/** Money saved by all causes together. */
export const savedBy = (sums: ReportSums): number =>
  sums.savedNotReleased + sums.savedBlack + sums.savedTwoSided + sums.savedCheaper;

/** Pages in black and in colour together. */
export const pagesOf = ({ mono, color }: Pick<ReportSums, "mono" | "color">): number => mono + color;

/** Says whether there is anything to show; sums can also be of nothing but jobs. */
export const isShown = (sums: ReportSums): boolean =>
  pagesOf(sums) > 0 || sums.scans > 0 || sums.charged !== 0 || sums.unprinted > 0 || savedBy(sums) > 0;

/** Most pages first. */
export const byPages = (a: ReportLine, b: ReportLine): number =>
  pagesOf(b) - pagesOf(a) || savedBy(b) - savedBy(a) || (a.key < b.key ? -1 : 1);

export interface ReportLine extends ReportSums {
  /** Name of a unit, id of a user. "": none. */
  readonly key: string;
  /** Last print, ms since 1970. Known of printers. */
  readonly last?: number;
}

export interface ReportResult {
  readonly lines: readonly ReportLine[];
  /** Sums of all jobs, each once: one whose user is in two groups is in two lines. */
  readonly total: ReportSums;
  /** Lines that were left out, and their sums. Absent: none. */
  readonly others?: { readonly n: number; readonly sums: ReportSums };
  /** Jobs from before these facts were kept. */
  readonly unknown: ReportSums;
  /** Last row of the ledger that it covers. */
  readonly upTo: number;
}

export interface SumsQuery {
  readonly by: ReportKey;
  /** ms since 1970: from it on, and before `to`. */
  readonly from: number;
  readonly to: number;
  readonly only?: Readonly<Partial<Record<ReportKey, string>>>;
  /** Jobs of these people only. */
  readonly users?: readonly UserId[];
  /** Departments whose jobs count beside those of `users`, regardless of their present members. */
  readonly departments?: readonly string[];
  /** Last row of the ledger that counts. Absent: all of them. */
  readonly upTo?: number;
  /** Number of lines, those with the most pages. Absent: all of them. */
  readonly most?: number;
  /** Lines before these, which were read with the same `upTo`. */
  readonly skip?: number;
}

/** Rows that a report of earlier days lacked: they came after it, from a box that was cut off. */
export interface LateRowsQuery {
  /** ms since 1970: before it. */
  readonly before: number;
  /** Last row that the earlier report covered, and the last that counts now. */
  readonly after: number;
  readonly upTo: number;
  readonly department?: string;
}

/** Movements of money, by kind and the account on the other side: `jobs` counts them, `charged` sums them up. */
export interface TransactionsQuery extends Pick<SumsQuery, "from" | "to" | "users" | "departments" | "upTo"> {
  /** Department that the person was in. */
  readonly department?: string;
}

/** Reports about jobs, and those about money. */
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
/** About printers and boxes: they hold nothing about people. */
export const deviceReports = ["operations", "alerts"] as const;
export type DeviceReportName = (typeof deviceReports)[number];
export const reportNames = [...jobReports, "transactions", "statement", ...deviceReports] as const;
export type ReportName = (typeof reportNames)[number];

/** A statement is of one person, who is asked for on the page. */
export const mailedReports = [...jobReports, "transactions", ...deviceReports] as const;

/** Says whether a report sums jobs. */
export const isJobReport = (name: ReportName): name is JobReportName =>
  jobReports.some((each) => each === name);
/** Says whether a report is about printers and boxes. */
export const isDeviceReport = (name: ReportName): name is DeviceReportName =>
  deviceReports.some((each) => each === name);

export const reportFormats = ["csv", "xlsx", "pdf"] as const;
export type ReportFormat = (typeof reportFormats)[number];
