// Decides scheduled report mails: administrators set them up, and one box claims each mailing.
import { defined } from "#domain/defined.ts";
import { entryOf } from "#domain/people/group-nesting.ts";
import { badInput, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { isDeviceReport, isJobReport } from "#domain/reports/report.ts";
import { firstDayOfLastEndedSpan, isReportMailDue, type ReportMail } from "#domain/reports/report-mail.ts";
import { isEveryBoxUpdated } from "#state/feature-levels.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { appendAuditRow } from "./audit.ts";

export interface ReportMailCommands {
  "set-report-mail": { input: { mail: Omit<ReportMail, "sent"> }; answer: ReportMail };
  "remove-report-mail": { input: { mail: string }; answer: Done };
  /** A box claims the mailing of the report for the period that began on `first`. */
  "claim-report-mail": {
    input: { mail: string; first: string; upTo?: number; isOver?: true };
    answer: { mine: boolean };
  };
}

export const reportMailCommands: CommandTable<ReportMailCommands> = {
  "set-report-mail": { decide: setReportMail, ...usualRules.operator("local.change") },
  "remove-report-mail": { decide: removeReportMail, ...usualRules.operator("local.change") },
  "claim-report-mail": { decide: claimReportMail, ...usualRules.voter("administrator") },
};

type Command<N extends keyof ReportMailCommands> = CommandOf<ReportMailCommands, N>;

const maxReportMails = 1_000;

const listReportMails = (view: View): Readonly<Record<string, ReportMail>> =>
  view.get(keys.reportMails) ?? {};

/**
 * If the report is new, or the length of its period has changed, it is first sent when the current period
 * ends.
 */
function setReportMail(command: Command<"set-report-mail">, view: View): ReportMail | Refusal {
  const { report, printer, site } = command.mail;
  if (site !== undefined && !isEveryBoxUpdated(view)) return refuse("upgrade-under-way");
  if (
    printer !== undefined &&
    report !== "costs" &&
    report !== "sizes" &&
    !isJobReport(report) &&
    !isDeviceReport(report)
  )
    return refuse("bad-input", { field: "printer" });
  if (command.mail.report === "meters" && command.mail.heads) return refuse("bad-input", { field: "heads" });
  const mails = listReportMails(view);
  const before = entryOf(mails, command.mail.id);
  if (!before && Object.keys(mails).length >= maxReportMails)
    return badInput("mails", "too-many", { n: maxReportMails });
  const { span, zone, id } = command.mail;
  const progress = before?.span === span ? before : undefined;
  const sent = progress?.sent ?? firstDayOfLastEndedSpan(span, view.at, zone);
  const mail: ReportMail = {
    ...command.mail,
    sent,
    ...defined({ upTo: progress?.upTo, sending: progress?.sending }),
  };
  view.put(keys.reportMails, { ...mails, [id]: mail });
  appendAuditRow(view, command, "report mail set", mail.report, mail.to.join(", "));
  return mail;
}

function removeReportMail(command: Command<"remove-report-mail">, view: View): Done | Refusal {
  const { [command.mail]: _gone, ...rest } = listReportMails(view);
  const mail = entryOf(listReportMails(view), command.mail);
  if (!mail) return notFound("report", command.mail);
  view.put(keys.reportMails, rest);
  appendAuditRow(view, command, "report mail removed", mail.report);
  return done;
}

/**
 * Lets one box claim the sending of a periodic report. If the answer has `mine` set, this box sends the
 * report. Once the mails are queued on its disk, the box repeats the command with `isOver`.
 */
function claimReportMail(
  { mail: id, first, upTo, isOver }: Command<"claim-report-mail">,
  view: View,
): { mine: boolean } {
  const mails = listReportMails(view);
  const mail = entryOf(mails, id);
  if (!mail) return { mine: false };
  const { sending, upTo: last, ...unchanged } = mail;
  const put = (updated: ReportMail): void => view.put(keys.reportMails, { ...mails, [id]: updated });
  if (isOver) {
    if (mail.sent === first && sending) put({ ...unchanged, ...defined({ upTo: last }) });
    return { mine: false };
  }
  if (!isReportMailDue(mail, first, view.at)) return { mine: false };
  const after = sending ? sending.after : last;
  put({
    ...unchanged,
    sent: first,
    ...defined({ upTo: upTo ?? last }),
    sending: { at: view.at, ...defined({ after }) },
  });
  return { mine: true };
}
