// Reports that are mailed whenever a day, a week or a month has ended.
import { dateAt, dayAfter, firstBefore, firstDay } from "./calendar.ts";
import type { mailedReports, ReportFormat } from "./report.ts";
import type { Role } from "./user.ts";

export const mailSpans = ["day", "week", "month"] as const;
export type MailSpan = (typeof mailSpans)[number];

/** Heads of departments are chosen by themselves: each gets the own department. */
export const mailedRoles = [
  "administrator",
  "operator",
  "cashier",
  "technician",
  "auditor",
] as const satisfies readonly Role[];

export interface ReportMail {
  readonly id: string;
  readonly report: (typeof mailedReports)[number];
  readonly span: MailSpan;
  readonly as: ReportFormat;
  /** Addresses. */
  readonly to: readonly string[];
  /** Everybody with one of these roles gets it, too. */
  readonly roles?: readonly (typeof mailedRoles)[number][];
  /** Each head of a department gets the pages of theirs. */
  readonly heads?: boolean;
  /** BCP 47 tag. */
  readonly language: string;
  readonly zone: string;
  /** First day of the last period that was mailed, or that was over when this was set up. */
  readonly sent: string;
  /** Last row of the ledger that the last mail covered. What comes later about its days goes into the next one. */
  readonly upTo?: number;
  /** A box is sending that period. Absent: its mails are on the disk of that box, or delivered. */
  readonly sending?: {
    readonly at: number;
    /** `upTo` of the mail before. */
    readonly after?: number;
  };
}

/** Time after which another box sends a report whose box was lost before its mails were safe. */
const sendingMs = 10 * 60_000;

/** Says whether the period that begins on this day is still to be mailed. */
export const isToSend = (
  { sent, sending }: Pick<ReportMail, "sent" | "sending">,
  first: string,
  now: number,
): boolean => sent < first || (sent === first && sending !== undefined && now - sending.at >= sendingMs);

/** First day of the last period that is over. */
export const lastEnded = (span: MailSpan, at: number, zone: string): string =>
  firstBefore(span, firstDay(span, dateAt(at, zone)));

/** Last day of the period that begins on this day. */
export const lastDay = (span: MailSpan, first: string): string => firstBefore("day", dayAfter(span, first));
