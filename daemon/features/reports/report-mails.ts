// Mails reports to their recipients once a period is over.
import type { Core } from "../../core.ts";
import { hash } from "node:crypto";
import { defined } from "../../domain/defined.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { isToSend, lastDay, lastEnded, type ReportMail } from "../../domain/report-mail.ts";
import type { Mail } from "../../runtime/mail/smtp.ts";
import { mediaTypes, reportFile } from "./files.ts";
import { reportTexts } from "./mail-texts.ts";
import { every, type ScheduledTask } from "../../runtime/schedule.ts";
import { type Language, languageOf } from "../../words/index.ts";
import { languageFor, peopleWith } from "../notifications/index.ts";
import { longReport, mostPdfRows, rowsOf } from "./long-report.ts";
import { siteName } from "./site-name.ts";
import type { ReportSources } from "./report-sources.ts";

/** A report may be late by this. */
const lookEveryMs = 10 * 60_000;

/** Mails reports whose period has ended: one box of a cluster does, whichever comes first. */
export const mailReports = (deps: ReportSources): ScheduledTask =>
  every(lookEveryMs, "mail reports", () => mailDue(deps), deps);

/** Mails the reports whose period is over and that this box can claim. Needs a mail server, and a clock that has not jumped. */
export async function mailDue(deps: ReportSources): Promise<void> {
  const { accounting, mailer, clock, box, time, log } = deps;
  const trust = time.trust();
  // A clock that was set forward would end a period that has not begun.
  if (!mailer.isSetUp || (!trust.trusted && trust.byMs !== undefined)) return;
  for (const mail of accounting.query({ name: "report-mails" })) {
    const first = lastEnded(mail.span, clock.now(), mail.zone);
    if (!isToSend(mail, first, clock.now())) continue;
    await deps.catchUp();
    try {
      // Made before it is claimed: a box that ends while making it leaves it to the others.
      const { mails, upTo } = await mailsOf(deps, mail, {
        first,
        isOnce: true,
        after: mail.sending ? mail.sending.after : mail.upTo,
      });
      const claim = {
        name: "claim-report-mail",
        by: { kind: "box", name: box },
        mail: mail.id,
        first,
      } as const;
      const claimed = await accounting.execute({ ...claim, ...defined({ upTo }) });
      if (isRefusal(claimed) || !claimed.mine) continue;
      await sendAll(deps, mails);
      await accounting.execute({ ...claim, isOver: true });
    } catch (error) {
      // The others are due all the same; this one is tried again.
      log.error("a report was not mailed", { mail: mail.id, error });
    }
  }
}

/** Mails the report of the last period that has ended, whether it is due or not. Returns how many mails were queued. */
export async function sendReportNow(
  deps: ReportSources,
  mail: ReportMail,
): Promise<{ readonly mails: number } | Refusal> {
  if (!deps.mailer.isSetUp) return refuse("mail-failed", { detail: "mail-not-set-up" });
  const { mails } = await mailsOf(deps, mail, { first: lastEnded(mail.span, deps.clock.now(), deps.zone) });
  return { mails: await sendAll(deps, mails) };
}

/** A mail with its id, which is the same at each box. */
interface ReadyMail extends Mail {
  readonly id?: string;
}

/** Answers how many are on their way. */
async function sendAll({ mailer, log }: Core, mails: readonly ReadyMail[]): Promise<number> {
  let sent = 0;
  for (const { id, ...mail } of mails) if (await mailer.send(mail, id)) sent++;
  if (sent < mails.length)
    log.error("reports were not mailed: too many mails wait", { mails: mails.length - sent });
  return sent;
}

interface Recipient {
  readonly to: string;
  readonly language: Language;
  /** "": all departments. */
  readonly department: string;
}

interface MailedPeriod {
  /** Its first day. */
  readonly first: string;
  /** Another box may send the same: both give it the same id. */
  readonly isOnce?: true;
  /** Last row of the ledger that the mail about the period before covered. Absent: what came late is not looked for. */
  readonly after?: number | undefined;
}

/** `upTo`: last row of the ledger that these mails cover. */
async function mailsOf(
  deps: ReportSources,
  mail: ReportMail,
  period: MailedPeriod,
): Promise<{ readonly mails: ReadyMail[]; readonly upTo?: number }> {
  const mails: ReadyMail[] = [];
  const site = await siteName(deps);
  const made = new Map<string, ReturnType<typeof contentOf>>();
  let upTo: number | undefined;
  for (const { to, department, language } of await recipientsOf(deps, mail)) {
    const content =
      made.get(`${language} ${department}`) ??
      contentOf(deps, mail, { ...period, department, language, site });
    made.set(`${language} ${department}`, content);
    const ready = await content;
    if (isRefusal(ready)) continue;
    // Rows that came while the first of them was made are late in the next mail, and in none twice.
    upTo = Math.min(upTo ?? ready.upTo, ready.upTo);
    const id =
      period.isOnce && hash("sha256", [mail.id, period.first, department, to].join("\n"), "base64url");
    mails.push({ ...ready.content, to, ...defined({ id }) });
  }
  return { mails, ...defined({ upTo }) };
}

/**
 * Addresses, people with the roles, and heads of departments, each once and in their language. Whose role holds in some departments gets
 * these alone, like a head; whose role holds at some sites gets none, since a report covers all of them.
 */
async function recipientsOf(deps: Core, mail: ReportMail): Promise<readonly Recipient[]> {
  const people = (await peopleWith(deps, mail.roles ?? [])).flatMap((user) => {
    const departments = user.scope === undefined ? [""] : (user.scope.departments ?? []);
    return departments.map((department) => ({
      to: user.email,
      language: languageFor(deps, user),
      department,
    }));
  });
  const addresses = mail.to.map((to) => ({ to, language: languageOf(mail.language), department: "" }));
  const all = [...addresses, ...people, ...(mail.heads ? headsOf(deps) : [])];
  return [...new Map(all.map((each) => [`${each.to.toLowerCase()} ${each.department}`, each])).values()];
}

function headsOf(deps: Core): Recipient[] {
  return deps.accounting.query({ name: "units", kind: "department" }).flatMap(({ unit }) => {
    const head =
      unit.manager === undefined ? undefined : deps.accounting.query({ name: "user", id: unit.manager });
    if (head?.email === undefined || head.closed) return [];
    return [{ to: head.email, language: languageFor(deps, head), department: unit.name }];
  });
}

interface ContentQuery extends MailedPeriod {
  readonly department: string;
  readonly language: Language;
  readonly site: string;
}

async function contentOf(
  deps: ReportSources,
  { report, span, as }: ReportMail,
  { first, after, department, language, site }: ContentQuery,
): Promise<{ readonly content: Omit<Mail, "to">; readonly upTo: number } | Refusal> {
  const period = { from: first, to: lastDay(span, first) };
  const found = await longReport(
    deps,
    report,
    { ...period, ...(department === "" ? {} : { department }) },
    language,
    after,
  );
  if (isRefusal(found)) return found;
  const { table, more } = found;
  // A PDF of so many lines would be refused on the page, too.
  const format = as === "pdf" && rowsOf(table) > mostPdfRows ? "xlsx" : as;
  const data = Buffer.from(await reportFile({ table, as: format, language, site }, { more })).toString(
    "base64",
  );
  const name = `${report}-${period.from}-${period.to}.${format}`;
  return {
    content: {
      ...reportTexts(table, language, site),
      language,
      attachments: [{ name, type: mediaTypes[format], data }],
    },
    upTo: table.upTo,
  };
}
