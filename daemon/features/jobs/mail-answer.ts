// Writes the answer to a mail with documents: what became of each, its price and payer, and where to print it.
// Prices and refusals come from the same explanation that the portal and the terminals show.
import { defined } from "#domain/defined.ts";
import type { JobId, PrinterName } from "#domain/ids.ts";
import { isHeld, type Job } from "#domain/jobs/job.ts";
import { type JobPhase, phaseOf } from "#domain/jobs/job-phase.ts";
import type { Purse } from "#domain/limits/purse.ts";
import { finishAtOnce } from "#domain/long-work.ts";
import { money } from "#domain/money/money.ts";
import { refuseIfSuspended } from "#domain/people/suspension.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { hourMs } from "#domain/time-units.ts";
import { boxOrigin } from "#features/network/index.ts";
import { computeVisitBill, priceVisitDocuments } from "#features/people/index.ts";
import { printerDisplayName } from "#http/printer-titles.ts";
import type { MailContents } from "#runtime/mail/received/mail-documents.ts";
import type { EndedJob } from "#state/release/job-index.ts";
import { formatPrice, formatWhen } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { type OfferedJob, offerSentences } from "#words/money/offered-pages.ts";
import { costToPayer, purseLabel } from "#words/money/purses.ts";
import { chooseLanguage } from "#words/offered-languages.ts";
import { placeCharges } from "#words/place-usage.ts";
import { effectSentences } from "#words/printing/rule-effect.ts";
import { sizeSentences } from "#words/printing/size-change.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { isPrinterDown, printersForJob } from "./job-printers.ts";
import { quoteJobs } from "./job-quotes.ts";
import { listJobWays } from "./job-ways.ts";
import { printsAutomatically } from "./my-job-view.ts";
import type { JobPlace } from "./routes/jobs.ts";
import type { JobsContext } from "./service.ts";

/** How long the answer waits for the pages of all documents to be counted. */
const pageCountWaitMs = 120_000;
/** How long it then waits for a queue that needs no card to start printing. */
const releaseWaitMs = 5_000;
const pollIntervalMs = 250;
/** The most printers, and the most documents that were left out, that the answer names. */
const maxOtherPrinters = 5;
const maxNamedFiles = 20;

export interface SubmittedDocument {
  readonly title: string;
  readonly outcome: JobId | Refusal | "not-stored";
}

/** What became of a mail. */
export interface MailResult extends Omit<MailContents, "documents"> {
  readonly to: string;
  readonly subject: string;
  readonly user: User | undefined;
  readonly isProven: boolean;
  /** Set for a sender without an account, where visitors may mail. `user` is then their visit, if any. */
  readonly isVisitor?: boolean;
  readonly submitted: readonly SubmittedDocument[];
  /** The titles of the documents that exceed the limit for one mail. */
  readonly surplus: readonly string[];
  /** Set if nothing of the mail could be read. */
  readonly problem?: "unreadable" | "too-large";
}

interface Writer {
  readonly context: JobsContext;
  readonly language: Language;
  readonly user: User | undefined;
}

type Sentence = string | false | undefined;
const join = (sentences: readonly Sentence[]): string => sentences.filter(Boolean).join(" ");

/** Waits until the documents have their prices, and sends the answer. */
export async function answerMail(context: JobsContext, result: MailResult): Promise<void> {
  const { to, subject, user, isVisitor } = result;
  const language = chooseLanguage(context, user);
  const ids = result.submitted.flatMap(({ outcome }) =>
    outcome === "not-stored" || isRefusal(outcome) ? [] : outcome,
  );
  await waitForAll(context, ids, pageCountWaitMs, isCounted);
  await waitForAll(context, ids, releaseWaitMs, (job) => !(job && isAboutToPrint(context, job, language)));
  const paragraphs =
    isVisitor || (user && !user.closed)
      ? describeMail({ context, language, user }, result, ids)
      : [say(language, "mail.print.unknown")];
  const visit = isVisitor ? user : undefined;
  const ending = visit ? describeVisit(context, language, visit) : [boxOrigin(context, "outside")];
  const answer = {
    to,
    language,
    subject:
      subject === ""
        ? say(language, "mail.print.subject")
        : `Re: ${subject.slice(0, 200).replace(/^re ?: ?/i, "")}`,
    text: [...paragraphs, ...ending].filter(Boolean).join("\n\n"),
  };
  const forgetAt = isVisitor ? (visit?.endsAt ?? context.clock.now() + hourMs) : undefined;
  await context.mailer.send(answer, {
    priority: "awaited",
    ...defined({ forgetAt, user: isVisitor ? undefined : user?.id }),
  });
}

/** Tells a visitor their code, the bill of the whole visit, its end, and the link to their page. */
function describeVisit(context: JobsContext, language: Language, user: User): Sentence[] {
  const { documents: n, total, due, printer } = computeVisitBill(context, user);
  const origin = boxOrigin(context, "outside") ?? boxOrigin(context, "site");
  return [
    say(language, "mail.visit.code", { code: context.visits.codeOf(user) ?? "" }),
    n > 0 &&
      join([
        say(language, "mail.visit.total", {
          n,
          price: formatPrice(language, total, context.currency),
          printer: printerDisplayName(context, printer as PrinterName),
        }),
        placeCharges() &&
          due !== total &&
          say(language, "mail.visit.due", { due: formatPrice(language, due, context.currency) }),
        say(language, "mail.visit.how"),
      ]),
    user.endsAt !== undefined &&
      say(language, "mail.visit.until", { until: formatWhen(language, user.endsAt, context.zone) }),
    say(language, "mail.visit.page"),
    `${origin}/guest#visit=${context.mailedVisits.linkOf(user.id)}`,
  ];
}

/** A visitor pays later, so missing credit is no refusal. The price is the one on the visitor's page. */
function describeVisitorsJob(writer: Writer, visitor: User, { id, title }: Job, n: number): string {
  const { context, language } = writer;
  const at = computeVisitBill(context, visitor).printer as PrinterName | undefined;
  const priced = at && priceVisitDocuments(context, visitor, at, language).find((each) => each.id === id);
  if (!at || !priced)
    return join([say(language, "mail.print.taken", { title }), say(language, "portal.printers.none")]);
  if (priced.refused) return say(language, "mail.print.not-together", { title, sentence: priced.refused });
  const printer = printerDisplayName(context, at);
  return say(language, "mail.print.ready", {
    title,
    n,
    price: formatPrice(language, priced.price, context.currency),
    printer,
  });
}

/** Waits until each job has ended or is ready. A job that was just accepted is not in the state yet. */
export async function waitForAll(
  { accounting, clock }: JobsContext,
  ids: readonly JobId[],
  ms: number,
  isReady: (job: Job | undefined) => boolean,
): Promise<void> {
  const until = clock.monotonic() + ms;
  for (const id of ids)
    while (
      !accounting.query({ name: "ended-job", id }) &&
      !isReady(accounting.query({ name: "job", id })) &&
      clock.monotonic() < until
    )
      await clock.sleep(pollIntervalMs);
}

const isCounted = (job: Job | undefined): boolean =>
  (job?.document?.facts ?? job?.document?.problem) !== undefined;

function isAboutToPrint(context: JobsContext, job: Job, language: Language): boolean {
  if (!isHeld(job) || !isCounted(job) || !printsAutomatically(context, job)) return false;
  const [place] = printersForJob(context, job, language, context.printers.conditions());
  return place !== undefined && !place.asksSize && refusalAt(place) === undefined;
}

const refusalAt = ({ sentence, lacks, approval }: JobPlace): string | undefined =>
  sentence ?? lacks?.sentence ?? approval?.sentence;

function describeMail(writer: Writer, result: MailResult, ids: readonly JobId[]): Sentence[] {
  const { context, language } = writer;
  const { submitted, unread, surplus, logos, problem, isProven, isVisitor } = result;
  if (problem) return [say(language, `mail.print.${problem}`)];
  const waiting = ids
    .flatMap((id) => context.accounting.query({ name: "job", id }) ?? [])
    .filter((job) => isHeld(job) && job.document?.problem === undefined);
  const notTaken = (title: string, sentence: string): string =>
    say(language, "mail.print.refused", { title: title || say(language, "portal.untitled"), sentence });
  return [
    ...submitted.map(({ title, outcome }) => {
      if (outcome === "not-stored") return notTaken(title, say(language, "mail.print.not-stored"));
      return isRefusal(outcome)
        ? describeRefusal(writer, title, outcome)
        : describeJob(writer, title, outcome);
    }),
    !isVisitor && waiting.length > 1 && describeTotal(writer, waiting),
    ...unread
      .slice(0, maxNamedFiles)
      .map(({ title, why }) => notTaken(title || result.subject, say(language, `mail.print.unread.${why}`))),
    surplus.length > 0 &&
      say(language, "mail.print.too-many", {
        n: submitted.length,
        titles: [...surplus.slice(0, maxNamedFiles), ...(surplus.length > maxNamedFiles ? ["…"] : [])].join(
          ", ",
        ),
      }),
    submitted.length === 0 && unread.length === 0 && say(language, "mail.print.nothing"),
    logos > 0 && say(language, "mail.print.logos", { n: logos }),
    !isVisitor && waiting.length > 0 && say(language, isProven ? "mail.print.how" : "mail.print.confirm"),
  ];
}

function describeRefusal({ context, language }: Writer, title: string, refusal: Refusal): string {
  const sentence =
    refusal.refused === "strength-too-low"
      ? say(language, "mail.print.unproven")
      : refusalSentence(language, refusal, context.currency);
  return say(language, "mail.print.refused", { title, sentence });
}

/** What the answer says of a job. A phase without a text is told its price, and where to print. */
const textByPhase = {
  incoming: undefined,
  unowned: undefined,
  held: undefined,
  ordered: undefined,
  deleting: undefined,
  queued: "mail.print.printing",
  printing: "mail.print.printing",
  stopped: "mail.print.printing",
  completed: "message.printed-at",
  aborted: "mail.print.stopped",
  canceled: "mail.print.stopped",
} as const satisfies Record<JobPhase, string | undefined>;

function describeJob(writer: Writer, title: string, id: JobId): string {
  const { context, language } = writer;
  const job = context.accounting.query({ name: "job", id });
  const ended = context.accounting.query({ name: "ended-job", id });
  if (!job && ended) return describeEndedJob(writer, title, ended);
  const { facts, problem, exceeds } = job?.document ?? {};
  if (problem === "document-password-error") return say(language, "message.locked", { title });
  if (problem !== undefined) return describeRefusal(writer, title, refuse(problem, exceeds));
  if (!job || !facts) return say(language, "mail.print.uncounted", { title });
  const reserved = job.reservation && context.accounting.query({ name: "reservation", id: job.reservation });
  const key = textByPhase[phaseOf(job)];
  if (key !== "mail.print.printing" || !reserved)
    return describeWaitingJob(writer, title, job, facts.pages.length);
  const { total: price, offered: offer, purse } = reserved.quote;
  const printer = printerDisplayName(context, reserved.printer);
  return join([
    say(language, key, {
      title,
      printer,
      price: formatPrice(language, price, context.currency),
    }),
    ...describePayer(writer, { price, offer }, purse),
    ...sizeSentences(language, reserved.quote.resized),
  ]);
}

function describeEndedJob(writer: Writer, title: string, ended: EndedJob): string {
  const { context, language } = writer;
  const { job, state, impressions: n, purse, offered } = ended;
  if (n === 0 && ended.review) return say(language, "message.unconfirmed", { title });
  if (state !== "completed" && n === 0) return say(language, "mail.print.not-printed", { title });
  const printer = job.printer === undefined ? job.queue : printerDisplayName(context, job.printer);
  return join([
    say(language, textByPhase[state], {
      title,
      printer,
      n,
      amount: formatPrice(language, money(costToPayer(ended)), context.currency),
    }),
    offered && offered.pages > 0 && say(language, "message.offered", { n: offered.pages }),
    ...describePayer(writer, {}, purse),
  ]);
}

/** Says what a job costs at its best printer and who pays, or why it would be refused, with the ways out. */
function describeWaitingJob(writer: Writer, title: string, job: Job, n: number): string {
  const { context, language } = writer;
  if (writer.user?.visit !== undefined) return describeVisitorsJob(writer, writer.user, job, n);
  const [place, ...others] = printersForJob(context, job, language, context.printers.conditions());
  if (!place)
    return join([say(language, "mail.print.taken", { title }), say(language, "portal.printers.none")]);
  const printer = place.title ?? place.printer;
  // The job's own refusal lacks the reason of a suspension.
  const suspended = refuseIfSuspended(writer.user, context.clock.now());
  const obstacles = place.obstacles?.filter(({ code }) => code !== suspended?.refused) ?? [];
  const refusal =
    (suspended || refusalAt(place)) &&
    join([
      suspended && refusalSentence(language, suspended, context.currency),
      ...obstacles.map(({ sentence }) => sentence),
    ]);
  const ways = refusal ? listJobWays(context, job, place.printer as PrinterName, language) : [];
  const changes = ways.flatMap(({ change, label }) => (change ? label : []));
  const alternatives = others
    .filter((other) => !refusalAt(other) && !isPrinterDown(other.state))
    .slice(0, maxOtherPrinters)
    .map(({ printer, title = printer, price = 0 }) =>
      placeCharges() ? `${title} (${formatPrice(language, price, context.currency)})` : title,
    );
  return join([
    place.price === undefined
      ? say(language, "mail.print.taken", { title })
      : say(language, "mail.print.ready", {
          title,
          n,
          price: formatPrice(language, place.price, context.currency),
          printer,
        }),
    ...(refusal ? [refusal] : describePayer(writer, place, place.purse as Purse | undefined)),
    ...(place.ruled ? effectSentences(language, { becomes: place.ruled }) : []),
    ...(place.otherwise ?? []),
    job.document?.facts?.estimated && say(language, "job.color-estimated"),
    changes.length > 0 && say(language, "way.in-portal", { ways: changes.join(" / ") }),
    ways.find(({ change }) => !change)?.label,
    isPrinterDown(place.state) && say(language, "mail.print.printer-down", { printer }),
    alternatives.length > 0 && say(language, "mail.print.also-at", { printers: alternatives.join(", ") }),
  ]);
}

/** Says what a quota offers of a job, and who pays the rest unless its owner does. */
function describePayer({ context, language, user }: Writer, job: OfferedJob, purse?: Purse): Sentence[] {
  const offer = offerSentences({ language, currency: context.currency }, job);
  if (!user || purse === undefined || purse === "credit" || !placeCharges()) return [...offer];
  const choices = context.accounting.query({ name: "purses", user: user.id, chosen: purse })?.choices;
  const payer = purseLabel(language, purse, choices?.find((choice) => choice.purse === purse)?.title);
  return [...offer, say(language, "purse.paid-by", { payer })];
}

/** Prices the documents together, since offered pages, a quota or the credit may cover each but not all. */
function describeTotal(writer: Writer, jobs: readonly Job[]): Sentence {
  const { context, language, user } = writer;
  const refs = jobs.map(({ id }) => ({ id }));
  const [quote] = user ? finishAtOnce(quoteJobs(context, user.id, refs, language)) : [];
  if (quote?.jobs.length !== jobs.length) return undefined;
  const printer = printerDisplayName(context, quote.printer);
  const { missing } = quote.printable;
  return join([
    say(language, "mail.print.total", {
      price: formatPrice(language, quote.total, context.currency),
      printer,
    }),
    missing !== undefined &&
      say(language, "portal.missing", { missing: formatPrice(language, missing, context.currency) }),
    ...(quote.refused ?? []).map(({ id, sentence }) =>
      say(language, "mail.print.not-together", {
        title: jobs.find((job) => job.id === id)?.title ?? "",
        sentence,
      }),
    ),
  ]);
}
