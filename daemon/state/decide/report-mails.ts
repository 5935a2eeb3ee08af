// Reports by mail: set up by administrators, and each sent by the one box that claims it.
import { defined } from "../../domain/defined.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { isToSend, lastEnded, type ReportMail } from "../../domain/report-mail.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import { audit } from "./audit.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";

export interface ReportMailCommands {
  "set-report-mail": { input: { mail: Omit<ReportMail, "sent"> }; answer: ReportMail };
  "remove-report-mail": { input: { mail: string }; answer: { done: true } };
  /** A box is about to mail the report of the period that began on `first`. */
  "claim-report-mail": {
    input: { mail: string; first: string; upTo?: number; isOver?: true };
    answer: { mine: boolean };
  };
}

export const reportMailCommands: CommandTable<ReportMailCommands> = {
  "set-report-mail": {
    decide: setReportMail,
    level: 2,
    observer: "administrator",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "remove-report-mail": {
    decide: removeReportMail,
    level: 2,
    observer: "administrator",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "claim-report-mail": {
    decide: claimReportMail,
    level: 2,
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof ReportMailCommands> = CommandOf<ReportMailCommands, N>;

const mostMails = 100;

const all = (view: View): Readonly<Record<string, ReportMail>> => view.get(keys.reportMails) ?? {};
const own = (mails: Readonly<Record<string, ReportMail>>, id: string): ReportMail | undefined =>
  Object.hasOwn(mails, id) ? mails[id] : undefined;

/** Adds or changes a report by mail. A new one, or one with another span, is first sent when the current period ends. */
function setReportMail(command: Command<"set-report-mail">, view: View, stamp: Stamp): ReportMail | Refusal {
  const mails = all(view);
  const before = own(mails, command.mail.id);
  if (!before && Object.keys(mails).length >= mostMails)
    return refuse("bad-input", { field: "mails", detail: "too-many", n: mostMails });
  const { span, zone, id } = command.mail;
  const progress = before?.span === span ? before : undefined;
  const sent = progress?.sent ?? lastEnded(span, stamp.at, zone);
  const mail: ReportMail = {
    ...command.mail,
    sent,
    ...defined({ upTo: progress?.upTo, sending: progress?.sending }),
  };
  view.put(keys.reportMails, { ...mails, [id]: mail });
  audit(view, command, "report mail set", mail.report, mail.to.join(", "));
  return mail;
}

/** Stops mailing a report. */
function removeReportMail(command: Command<"remove-report-mail">, view: View): { done: true } | Refusal {
  const { [command.mail]: _gone, ...rest } = all(view);
  const mail = own(all(view), command.mail);
  if (!mail) return refuse("no-such-thing", { kind: "report", name: command.mail });
  view.put(keys.reportMails, rest);
  audit(view, command, "report mail removed", mail.report);
  return { done: true };
}

/** `mine`: this box sends it, and tells with `isOver` when its mails are safe. */
function claimReportMail(
  { mail: id, first, upTo, isOver }: Command<"claim-report-mail">,
  view: View,
): { mine: boolean } {
  const mails = all(view);
  const mail = own(mails, id);
  if (!mail) return { mine: false };
  const { sending, upTo: last, ...kept } = mail;
  const put = (now: ReportMail): void => view.put(keys.reportMails, { ...mails, [id]: now });
  if (isOver) {
    if (mail.sent === first && sending) put({ ...kept, ...defined({ upTo: last }) });
    return { mine: false };
  }
  if (!isToSend(mail, first, view.at)) return { mine: false };
  const after = sending ? sending.after : last;
  put({
    ...kept,
    sent: first,
    ...defined({ upTo: upTo ?? last }),
    sending: { at: view.at, ...defined({ after }) },
  });
  return { mine: true };
}
