// Reports that are mailed whenever a day, a week or a month has ended.
import { dateAt, firstDayOfNextSpan, firstDayOfPreviousSpan, firstDayOfSpan } from "../calendar.ts";
import { defined } from "../defined.ts";
import type { Role, RoleScope } from "../people/user.ts";
import type { MailedReport, ReportFormat, ReportKey } from "./report.ts";

export const mailSpans = ["day", "week", "month"] as const;
export type MailSpan = (typeof mailSpans)[number];

/**
 * Roles that can receive a report. Department heads are a separate option, since each gets only their own
 * department.
 */
export const mailedRoles = [
  "administrator",
  "operator",
  "cashier",
  "technician",
  "auditor",
  "director",
] as const satisfies readonly Role[];

export interface ReportMail {
  readonly id: string;
  readonly report: MailedReport;
  /** The only device to report. For meter readings, each lessor has its own. */
  readonly printer?: string;
  /** The rows and the filters of the report, as its page had them. */
  readonly by?: ReportKey;
  readonly site?: string;
  readonly department?: string;
  readonly activity?: string;
  readonly group?: string;
  readonly span: MailSpan;
  readonly as: ReportFormat;
  /** The recipients' mail addresses. */
  readonly to: readonly string[];
  /** Everybody with one of these roles gets it, too. */
  readonly roles?: readonly (typeof mailedRoles)[number][];
  /** If true, each department head gets the report for their department. */
  readonly heads?: boolean;
  /** Set if an administrator of these sites or departments ordered the report. It then covers only those. */
  readonly within?: Required<RoleScope>;
  /** BCP 47 tag. */
  readonly language: string;
  readonly zone: string;
  /** First day of the last period that was mailed, or that had already ended when this mail was set up. */
  readonly sent: string;
  /**
   * The last ledger row that the previous report mail covered. Rows for the same period that arrive later go
   * into the next mail.
   */
  readonly upTo?: number;
  /**
   * Set while a box is preparing the report mails for the period in `sent`; cleared once they are queued on
   * its disk or delivered.
   */
  readonly sending?: {
    readonly at: number;
    /** The last ledger row that the previous report mail covered (its `upTo`). */
    readonly after?: number;
  };
}

type ReportChoices = Pick<ReportMail, "by" | "site" | "printer" | "department" | "activity" | "group">;

export const toReportChoices = ({
  by,
  site,
  printer,
  department,
  activity,
  group,
}: ReportChoices): ReportChoices => defined({ by, site, printer, department, activity, group });

/** Whether a mail chooses rows or filters, other than the printer of a report of meters. */
export const isReportMailNarrowed = (mail: ReportChoices & Pick<ReportMail, "report">): boolean =>
  Object.keys(toReportChoices(mail)).some((name) => name !== "printer" || mail.report !== "meters");

/**
 * How long a box may take to queue a report's mails after setting `sending`. After that, another box sends
 * the report.
 */
const sendingLeaseMs = 10 * 60_000;

/** Says whether the period that begins on this day is still to be mailed. */
export const isReportMailDue = (
  { sent, sending }: Pick<ReportMail, "sent" | "sending">,
  first: string,
  now: number,
): boolean => sent < first || (sent === first && sending !== undefined && now - sending.at >= sendingLeaseMs);

/** First day of the most recent period that has ended. */
export const firstDayOfLastEndedSpan = (span: MailSpan, at: number, zone: string): string =>
  firstDayOfPreviousSpan(span, firstDayOfSpan(span, dateAt(at, zone)));

/** Last day of the period that begins on this day. */
export const lastDayOfSpan = (span: MailSpan, first: string): string =>
  firstDayOfPreviousSpan("day", firstDayOfNextSpan(span, first));
