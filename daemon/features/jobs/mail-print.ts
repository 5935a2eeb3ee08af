// Mail-to-print: verifies the sender, submits each document of the mail as a job, and has the mail answered.

import { hasStrength } from "#domain/jobs/job.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, notFound, refuse } from "#domain/refusal.ts";
import { findSendingScanner, isForAnotherBox, takeMailedScans } from "#features/scans/index.ts";
import { identifySender } from "#printing/jobs/job-sender.ts";
import { isFault } from "#runtime/faults.ts";
import { type MailResolver, type SenderProof, verifyMailSender } from "#runtime/mail/received/dmarc-check.ts";
import { fetchMail } from "#runtime/mail/received/imap-mailbox.ts";
import {
  type FetchedMail,
  type FetchedMailHandler,
  MailboxBacklog,
} from "#runtime/mail/received/mailbox-backlog.ts";
import {
  type MailHeader,
  type MailOrigin,
  parseMailHeader,
  parseReceivedMail,
  type ReceivedMail,
} from "#runtime/mail/received/received-mail.ts";
import { isConfirmedByService } from "#runtime/mail/received/server-verdict.ts";
import type { MailOutcome } from "#runtime/mail/received/smtp-listener.ts";
import { runEvery, type ScheduledTask } from "#runtime/periodic-tasks.ts";
import { say } from "#words/index.ts";
import { answerMail, type MailResult, type SubmittedDocument, waitForAll } from "./mail-answer.ts";
import type { JobsContext } from "./service.ts";
import { chooseUploadQueue, uploadDocument } from "./upload-rules.ts";

/**
 * Maximum documents taken from one mail. More is probably a mistake, and would flood the user's job list.
 */
const maxDocuments = 20;
const recordWaitMs = 5_000;
const fetchEveryMs = 30_000;

/**
 * Processes one mail. Resolves once its documents are stored durably, and replies to the sender afterwards.
 * Also returns `done` if another box has already processed the mail.
 */
export async function printMail(
  context: JobsContext,
  raw: Buffer,
  origin: MailOrigin | undefined,
  resolver: MailResolver,
  fetched?: FetchedMail,
): Promise<MailOutcome> {
  const mail = fetched?.isTooLarge ? undefined : await parseReceivedMail(raw);
  if (!mail) {
    const problem = fetched?.isTooLarge ? "too-large" : "unreadable";
    context.log.warn("a mail cannot be read, and is refused", { problem });
    // Over SMTP the sender's own mail server tells them of the refusal.
    return origin ? problem : answerRefusedMail(context, raw, problem);
  }
  const verifySender = async (): Promise<SenderProof> =>
    mail.from !== undefined && isConfirmedByService(raw, mail.from, origin, context.config.mailToPrint)
      ? "proven"
      : verifyMailSender(raw, mail, origin, { resolver, clock: context.clock });
  const scanner = await findSendingScanner(context, mail, origin, verifySender);
  if (scanner === "unknown") return "later";
  if (scanner === "forged") return "done";
  // A mail that a scanner delivers directly reaches only this box, so there is no need to agree with the
  // other boxes on who processes it. Such a mail is therefore processed even while this box is cut off from
  // the cluster.
  if (scanner && origin) return takeMailedScans(context, scanner, raw, mail);
  if (scanner && !fetched?.isOverdue && isForAnotherBox(context, scanner, mail)) return "later";
  if (scanner) return takeOnce(context, mail, () => takeMailedScans(context, scanner, raw, mail));
  const author = findAuthor(context, mail);
  if (!author) return "done";
  const { to, user } = author;
  const hasDocuments = mail.documents.length > 0;
  // A group address also passes on mail that is not meant for printing, and which needs no answer.
  if (mail.isFromList && !(user && hasDocuments)) return "done";
  const proof = to === mail.from ? await verifySender() : "named";
  const isVisitor = (!user || user.closed) && !mail.isFromList && context.mailedVisits.isOpen;
  // Only programs send with an empty return path (RFC 3834).
  if (isVisitor && origin?.returnPath === "") return "done";
  // If DNS did not answer, try the mail again later, but only if somebody's documents depend on it.
  if (proof === "unknown" && (user || isVisitor) && hasDocuments && !fetched?.isOverdue) return "later";
  const isProven = proof === "proven";
  if (isVisitor) return isProven ? takeOnce(context, mail, () => takeVisitorMail(context, mail, to)) : "done";
  return takeOnce(context, mail, async () => {
    const submitted =
      user && !user.closed
        ? await submitDocuments(context, mail, { user, isProven, address: origin?.address ?? "" })
        : [];
    // Reply only to a known user or a verified sender, because a reply to a forged address would reach
    // somebody who sent nothing.
    if (user || isProven)
      answerInBackground(context, { ...summarizeMail(mail), to, user, isProven, submitted });
    return "done";
  });
}

/** Adds the documents of a proven sender without an account to their visit. A mail above a limit waits. */
async function takeVisitorMail(context: JobsContext, mail: ReceivedMail, to: string): Promise<MailOutcome> {
  const { mailedVisits } = context;
  if (isRefusal(await mailedVisits.admit(to))) return "later";
  const user = mail.documents.length > 0 ? await mailedVisits.findOrBegin(to) : undefined;
  if (isRefusal(user)) return "later";
  const submitted = user ? await submitDocuments(context, mail, { user, isProven: true, address: "" }) : [];
  answerInBackground(context, {
    ...summarizeMail(mail),
    to,
    user,
    isProven: true,
    isVisitor: true,
    submitted,
  });
  return "done";
}

const summarizeMail = ({ subject, unread, logos, documents }: ReceivedMail) => ({
  subject,
  unread,
  logos,
  surplus: documents.slice(maxDocuments).map(({ title }) => title),
});

/** Finds the address to answer, and the user who has it. Undefined for a program or several authors. */
function findAuthor(
  { accounting }: JobsContext,
  { from, listAuthor, isAutomatic }: MailHeader,
): Pick<MailResult, "to" | "user"> | undefined {
  if (isAutomatic || from === undefined) return undefined;
  const authors = [from, listAuthor ?? from].map((to) => ({
    to,
    user: accounting.query({ name: "user-by-email", email: to }),
  }));
  return authors.find(({ user }) => user) ?? authors[0];
}

/** Runs `take` unless another box is processing the mail or has done so. */
async function takeOnce(
  { accounting, box }: JobsContext,
  { id }: MailHeader,
  take: () => Promise<MailOutcome>,
): Promise<MailOutcome> {
  const claim = { name: "claim-received-mail", by: { kind: "box", name: box }, mail: id } as const;
  const claimed = await accounting.execute(claim);
  if (!("state" in claimed)) return "later";
  if (claimed.state !== "mine") return claimed.state === "over" ? "done" : "later";
  const outcome = await take();
  if (outcome === "done") await accounting.execute({ ...claim, isOver: true });
  return outcome;
}

/** Tells a user that their mail in the mailbox cannot be taken, if its header can be read. */
async function answerRefusedMail(
  context: JobsContext,
  raw: Buffer,
  problem: "unreadable" | "too-large",
): Promise<MailOutcome> {
  const header = await parseMailHeader(raw);
  const author = header && findAuthor(context, header);
  if (!header || !author?.user) return problem;
  const outcome = await takeOnce(context, header, async () => {
    const nothing = { isProven: false, submitted: [], surplus: [], unread: [], logos: 0 };
    answerInBackground(context, { ...author, ...nothing, subject: header.subject, problem });
    return "done";
  });
  return outcome === "later" ? outcome : problem;
}

function answerInBackground(context: JobsContext, result: MailResult): void {
  answerMail(context, result).catch((error: unknown) =>
    context.log.error("a mail was not answered", { error }),
  );
}

interface MailSender {
  readonly user: User;
  readonly isProven: boolean;
  readonly address: string;
}

/** Finds the account in a subject such as `Worksheet [payer: Physics]`. */
const accountInSubject = /\[(?:payer|payeur)\s?:([^[\]]{1,200})\]/i;

async function submitDocuments(
  context: JobsContext,
  { documents, subject }: ReceivedMail,
  { user, isProven, address }: MailSender,
): Promise<SubmittedDocument[]> {
  const queue = chooseUploadQueue(context, user, undefined);
  const account = user.visit === undefined ? accountInSubject.exec(subject)?.[1]?.trim() : undefined;
  const way = isProven ? "signed-mail" : "unsigned-mail";
  const sender = identifySender({ way, user, named: user.login, address }, context.accounting);
  const submitted: SubmittedDocument[] = [];
  for (const { title: named, declared, content } of documents.slice(0, maxDocuments)) {
    const title = named || subject || say(context.config.language, "portal.untitled");
    const submit = async (): Promise<SubmittedDocument["outcome"]> => {
      if (!queue) return notFound("queue", "");
      if (!hasStrength(sender.strength, queue.leastStrength)) return refuse("strength-too-low");
      const job = await uploadDocument(context, user, queue.name, {
        title,
        address,
        document: toStream(content),
        declared,
        sender,
        source: "mail",
        account: account || undefined,
      });
      if (isRefusal(job)) return job;
      // A visit's limits count the jobs in the state, so its next document waits until this one is there.
      if (user.visit !== undefined) await waitForAll(context, [job.id], recordWaitMs, Boolean);
      return job.id;
    };
    // If one document fails, the others are still submitted, and the answer names the one that failed.
    const outcome = await submit().catch((error: unknown) => {
      context.log[isFault(error) ? "warn" : "error"]("a mailed document was not stored", { error });
      return "not-stored" as const;
    });
    submitted.push({ title, outcome });
  }
  return submitted;
}

async function* toStream(content: Uint8Array): AsyncGenerator<Uint8Array> {
  yield content;
}

/** Polls the configured mailbox. Several boxes may poll it, because only one can claim each mail. */
export function fetchMailToPrint(context: JobsContext, resolver: MailResolver): ScheduledTask {
  const backlog = new MailboxBacklog(context.clock);
  const printFetched: FetchedMailHandler = (raw, fetched) =>
    printMail(context, raw, undefined, resolver, fetched).catch((error: unknown) => {
      context.log.error("a mail could not be taken", { error });
      return isFault(error) ? "later" : "unreadable";
    });
  const pollMailbox = async (): Promise<void> =>
    void (await fetchMail(context.mailbox, printFetched, backlog));
  return runEvery(fetchEveryMs, "mail to print", pollMailbox, context);
}
