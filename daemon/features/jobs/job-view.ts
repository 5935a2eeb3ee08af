// Jobs, live and ended, as the API shows them.

import type { Core } from "#core.ts";
import { isPerson, isProgram } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { JobId, PrinterName } from "#domain/ids.ts";
import { copiesOf, passThroughFormats, type Tally, tallyOfCopy } from "#domain/jobs/document.ts";
import {
  hasStrength,
  isHeld,
  isOwnerOnly,
  isReleased,
  isUnowned,
  isUnverifiedMail,
  type Job,
  lockOf,
} from "#domain/jobs/job.ts";
import type { JobField } from "#domain/jobs/job-field.ts";
import { isFirstPart, isLatePages, latePagesIdOf, sentPartOf } from "#domain/jobs/job-parts.ts";
import { phaseOf, shownStateOf, stateByPhase } from "#domain/jobs/job-phase.ts";
import { causesOfQuestion } from "#domain/jobs/job-question.ts";
import { toRestView } from "#domain/jobs/job-rest.ts";
import { countSides, tallyFirstSides } from "#domain/jobs/options/output-order.ts";
import { watermarkNumberOf } from "#domain/jobs/watermark.ts";
import { budgetOwnerOf } from "#domain/limits/purse.ts";
import { type JobRow, stopperOf } from "#domain/money/ledger.ts";
import { daysAgo } from "#domain/people/personal-data-retention.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import type { Savings } from "#domain/reports/saving.ts";
import { sumBy } from "#domain/sum.ts";
import { toPapersField, withCurrentPayer } from "#features/credit/index.ts";
import { completeView } from "#http/complete-view.ts";
import { byNameOf, nameAuthor, userIdOf, userNameOf } from "#http/person-names.ts";
import type { EndedJob } from "#state/release/job-index.ts";
import { type Language, say } from "#words/index.ts";
import { delaySentence, isPrinterWorking } from "#words/printing/progress.ts";
import { type Reader, refusalSentenceFor, staffSentence } from "#words/problems/staff-sentence.ts";
import { boxLabelOf } from "./job-refs.ts";
import { isToBeDeleted } from "./job-stop.ts";
import type { JobFieldView } from "./routes/job-fields.ts";
import type { JobView } from "./routes/jobs.ts";
import { toStepsField } from "./senders/views.ts";
import type { JobsContext } from "./service.ts";

/**
 * Returns the job with `spoolBox` set to the box that is printing it, instead of the box that stores its
 * document. Only the printing box knows the job's progress.
 */
export function locateAtSettler({ accounting }: Core, { copy: _, ...job }: Job): Job {
  const settler = job.reservation && accounting.query({ name: "reservation", id: job.reservation })?.settler;
  return settler ? { ...job, spoolBox: settler } : job;
}

/**
 * Builds the API's view of a job that has not ended. The price shown is the one at `printer`, or by default
 * the one at the cheapest printer of the job's queue that keeps the pages' size.
 */
export function buildJobView(
  context: Core &
    Pick<JobsContext, "unreachableBox" | "isDocumentLost" | "deletions" | "printers" | "progressOf">,
  job: Job,
  language: Language,
  {
    printer,
    reader = "staff",
  }: { readonly printer?: PrinterName | undefined; readonly reader?: Reader } = {},
): JobView {
  const held = isHeld(job);
  const at = defined({ printer });
  const quote =
    held && job.document?.facts ? context.accounting.query({ name: "quote", job: job.id, ...at }) : undefined;
  const away = context.unreachableBox(held ? job : locateAtSettler(context, job));
  const refusal = job.document?.problem
    ? refuse(job.document.problem, job.document.exceeds)
    : isRefusal(quote)
      ? quote
      : undefined;
  return {
    ...buildCommonJobFields(context, job),
    held,
    ...describeUnprinted(context, job, language, reader),
    ...describeLoss(context, job, language, reader),
    ...(isToBeDeleted(context, job) ? { deleting: true as const } : {}),
    ...(isOwnerOnly(job) ? { confidential: true as const } : {}),
    ...defined({ waitReason: refusal ? undefined : explainWait(context, job, language) }),
    ...countImpressions(job),
    ...(held ? describeActivityChoice(context, job) : {}),
    ...defined({ rest: toRestView(job), approver: held ? findAwaitedApprover(context, job) : undefined }),
    ...(away ? { away } : {}),
    ...(quote && !isRefusal(quote)
      ? {
          price: quote.total,
          ...defined({ offer: quote.offered, purse: quote.purse }),
          impressions: quote.impressions,
          impressionsColor: quote.impressionsColor,
          sheets: quote.sheets,
        }
      : {}),
    ...(refusal
      ? {
          problem: refusal.refused,
          sentence: refusalSentenceFor[reader](language, refusal, context.currency),
        }
      : {}),
    ...describeDelay(context, job, language, reader),
    ...(away && isReleased(job) ? { sentence: say(language, "job.away.released", { box: away.box }) } : {}),
  };
}

function describeActivityChoice(
  { accounting }: Core,
  job: Job,
): Pick<JobView, "chosenActivity" | "hasActivityChoice"> {
  const { user } = job.sender;
  const found = user && accounting.query({ name: "chosen-activity", user, named: job });
  return found
    ? defined({ chosenActivity: found.chosen, hasActivityChoice: found.hasChoice || undefined })
    : {};
}

/** Says that a job's document is gone, if it is. */
export const describeLoss = (
  { isDocumentLost, currency }: Pick<JobsContext, "isDocumentLost" | "currency">,
  job: Job,
  language: Language,
  reader: Reader,
): Pick<JobView, "problem" | "sentence"> | undefined =>
  isDocumentLost?.(job)
    ? {
        problem: "document-lost",
        sentence: refusalSentenceFor[reader](language, refuse("document-lost"), currency),
      }
    : undefined;

/** Says why a job waits for its owner, unless it merely waits for a card. */
function explainWait({ accounting, currency }: Core, job: Job, language: Language): string | undefined {
  const { user, strength } = job.sender;
  if (user === undefined || phaseOf(job) !== "held") return undefined;
  if (isOwnerOnly(job)) return say(language, "refused.account-authorization-failed.owner");
  if (lockOf(job)) return say(language, "admin.job.wait.pin");
  if (isUnverifiedMail(job)) return say(language, "sender.step.unsigned-mail");
  const { mode, release } = accounting.query({ name: "queue", queue: job.queue }) ?? {};
  const unconfirmed = hasStrength(strength, "bound") ? undefined : say(language, "admin.job.wait.named");
  if (mode === "pull") return release === "automatic" ? unconfirmed : undefined;
  if (job.holdUntil || job.heldByClient) return say(language, "admin.job.wait.held");
  if (job.rest || job.isReprint) return say(language, "admin.job.wait.owner");
  if (mode === "direct" && accounting.query({ name: "user", id: user })?.release === "manual")
    return say(language, "admin.job.wait.manual");
  if (mode === "direct" && unconfirmed) return unconfirmed;
  const question = accounting.query({ name: "job-question", job: job.id });
  if (question?.refusal) return staffSentence(language, question.refusal, currency);
  return question && say(language, "admin.job.wait.confirm");
}

/** Names who was asked to approve a held job and has not answered. */
function findAwaitedApprover({ accounting }: Core, { id, approvals }: Job): string | undefined {
  const printer = approvals?.find(({ state }) => state === "asked")?.printer;
  if (printer === undefined) return undefined;
  const refusal = accounting.query({ name: "approval-need", job: id, printer })?.refusal;
  return refusal?.refused === "rule-approval-awaited" ? refusal.with?.manager : undefined;
}

/** Says why nothing came out at a held job's last release. */
function describeUnprinted(
  { currency }: Core,
  job: Job,
  language: Language,
  reader: Reader,
): Pick<JobView, "sentence"> | undefined {
  if (!isHeld(job) || !job.question || causesOfQuestion(job.question).length === 0) return undefined;
  return { sentence: refusalSentenceFor[reader](language, job.question, currency) };
}

export const describePlaceToStaff = (language: Language, ahead: number | undefined): string =>
  ahead ? say(language, "admin.job.ahead", { n: ahead }) : say(language, "admin.job.busy");

/** Says why a released job is not coming out. Of a job that another box prints, only its printer's state is known. */
function describeDelay(
  { printers, progressOf }: Pick<JobsContext, "printers" | "progressOf">,
  job: Job,
  language: Language,
  reader: Reader,
): Partial<Pick<JobView, "state" | "sentence" | "waitsForPrinter">> | undefined {
  if (!isReleased(job) || job.printer === undefined) return undefined;
  const condition = printers.condition(job.printer);
  const progress = phaseOf(job) === "queued" ? undefined : progressOf?.(job.id);
  const isExplained = progress?.state === "stopped" || progress?.reasons?.length;
  const delay = condition.state === "stopped" && !isExplained ? condition : progress;
  const sentence =
    delay && delaySentence(language, delay, reader === "staff" ? describePlaceToStaff : undefined);
  if (sentence === undefined) return undefined;
  const isStopped = delay?.state === "stopped" || condition.state === "stopped";
  return {
    sentence,
    ...(isStopped ? { state: stateByPhase.stopped } : {}),
    ...(!isStopped || isPrinterWorking(delay?.reasons ?? []) ? { waitsForPrinter: true } : {}),
  };
}

/**
 * Counts a job's printed sides without pricing it, because a job that no user has claimed has pages but no
 * price.
 */
export function countImpressions({
  document,
  ticket,
}: Job): Pick<JobView, "impressions" | "impressionsColor"> | undefined {
  if (!document?.facts) return undefined;
  const facts = document.facts;
  const impressions = countSides(facts, ticket);
  const countColored = (sides: Tally): number => sumBy(sides, ({ color, count }) => (color ? count : 0));
  const impressionsColor = ticket.resumeAt
    ? countColored(tallyFirstSides(facts, ticket, impressions))
    : countColored(tallyOfCopy(facts, ticket)) * copiesOf(facts, ticket);
  return { impressions, impressionsColor };
}

const toPartField = (id: JobId): Pick<JobView, "part"> =>
  isFirstPart(id) ? {} : { part: isLatePages(id) ? "late" : "rest" };

/**
 * Builds the view of a job that has ended but is not in the ledger yet. The view omits the activity that the
 * job was charged to, because only the job's ledger row records that.
 */
export const buildJustEndedView = (
  core: Core,
  { job: { activity: _named, ...job }, review, ...outcome }: EndedJob,
  language: Language,
): JobView => ({
  ...buildCommonJobFields(core, job),
  // The job's last record says why it waited.
  reasons: [],
  held: false,
  ...outcome,
  ...describeDoubt(core, { job: job.id, ...defined({ reservation: job.reservation, review }) }, language),
});

/** Says why an ended job awaits review, or what its printer reported afterwards, which ends the review. */
export function describeDoubt(
  { books }: Core,
  { job, reservation, review }: Pick<JobRow, "job" | "reservation" | "review">,
  language: Language,
): Pick<JobView, "review" | "sentence"> {
  if (review === undefined) return {};
  const late = books.endedJob(latePagesIdOf(job));
  if (late) return { sentence: say(language, "admin.job.came-later", { n: late.impressions }) };
  return books.isLookedAt(job, reservation) ? {} : { review };
}

/** Builds the API's view of an ended job from its ledger row. */
export function buildEndedJobView(core: Core, row: JobRow, language: Language): JobView {
  const current = withCurrentPayer(core, row);
  const budget = budgetOwnerOf(current.purse);
  const title = budget && core.accounting.query({ name: "unit-title", kind: budget.kind, unit: budget.name });
  return {
    ...toEndedJobView(core, current),
    ...defined({ purseTitle: title === budget?.name ? undefined : title }),
    ...toReleaserField(core, row, language),
    ...describeDoubt(core, row, language),
    ...toSignedInField(core, row),
  };
}

/** Names whose session it was, unless they are erased or beyond the operator's scope, or the history's names have expired. */
function toSignedInField({ accounting, clock }: Core, { signedIn, at }: JobRow): Pick<JobView, "signedIn"> {
  if (!signedIn || at < daysAgo(clock.now(), accounting.query({ name: "retention" }).history)) return {};
  const first = accounting.query({ name: "user", id: signedIn });
  const person = first?.joinedTo ? accounting.query({ name: "user", id: first.joinedTo }) : first;
  return person && person.erasedAt === undefined
    ? { signedIn: { login: person.login, name: person.name || person.login } }
    : {};
}

/** A row that has lost its logins still says that its owner released it, since both are empty. */
const isByOwner = ({ by, user, login }: Pick<JobRow, "by" | "user" | "login">): boolean =>
  by.user === undefined ? by.name === login && !isProgram(by) : by.user === user;

/** Names who printed a job, unless its owner or the box did. Copies and logged prints have no release. */
function toReleaserField(
  core: Core,
  row: JobRow,
  language: Language,
): Pick<JobView, "releasedBy" | "releasedByProgram"> {
  const { by, at } = row;
  const hasRelease = row.reservation !== undefined && row.service === undefined;
  return hasRelease && by.kind !== "box" && !isByOwner(row)
    ? { releasedBy: nameAuthor(core, by, at, language), ...(!isPerson(by) && { releasedByProgram: true }) }
    : {};
}

const toEndedJobView = (
  core: Core,
  { job, ended, at, queue, title, named, strength, ...row }: JobRow,
): JobView => ({
  id: job,
  number: row.number,
  ...toPartField(job),
  ...boxLabelOf(core, row.spoolBox),
  queue,
  title,
  state: ended,
  reasons: [],
  held: false,
  named,
  strength,
  ...toStepsField(row.report?.senderSteps),
  endedAt: at,
  impressions: row.impressions,
  impressionsColor: row.impressionsColor,
  ...toPapersField(row),
  sheets: row.sheets,
  charged: row.charged,
  ...(row.service === undefined || row.service === "print" ? {} : { service: row.service }),
  ...(row.report?.saved ? { saved: amountsOf(row.report.saved) } : {}),
  ...defined({
    queueTitle: core.accounting.query({ name: "queue", queue })?.title,
    login: row.login,
    printer: row.printer,
    price: row.price,
    offered: row.offered,
    purse: row.purse,
    activity: row.activity,
    namedActivity: row.namedActivity,
    fields: row.fields,
    expected: row.expected,
    colorSides: row.colorSides,
    reason: row.reason,
    restJob: row.restJob,
  }),
  ...toActivityCodeField(core, row.activity),
  ...userNameOf(core, row),
  ...userIdOf(core, row),
  ...toWatermarkField(job, row.watermarked),
  ...endedBy(core, { ...row, ended, at }),
  ...(passThroughFormats.some((format) => format === row.report?.format) ? { colorEstimated: true } : {}),
  ...(row.verified === false ? { unproven: true } : {}),
});

function toActivityCodeField({ accounting }: Core, name: string | undefined): Pick<JobView, "activityCode"> {
  const code = name && accounting.query({ name: "unit", kind: "activity", unit: name })?.unit.code;
  return code && code !== name ? { activityCode: code } : {};
}

export const toWatermarkField = (job: JobId, isStamped: boolean | undefined): Pick<JobView, "watermark"> =>
  isStamped ? { watermark: watermarkNumberOf(sentPartOf(job)) } : {};

const amountsOf = (saved: Savings): NonNullable<JobView["saved"]> =>
  Object.fromEntries(Object.entries(saved).map(([cause, { amount }]) => [cause, amount]));

/** Returns who deleted or stopped the job, or who released it on the owner's behalf. */
function endedBy(
  core: Pick<Core, "accounting">,
  row: Pick<JobRow, "ended" | "impressions" | "by" | "evidence" | "stopper" | "user" | "login" | "at">,
): Pick<JobView, "by" | "byName"> {
  const { ended, impressions, by } = row;
  const releaser = by.kind === "user" && !isByOwner(row) ? by : undefined;
  const actor = ended === "canceled" && impressions === 0 ? by : (stopperOf(row) ?? releaser);
  if (actor === undefined || actor.kind === "box") return {};
  return { by: actor.name, ...byNameOf(core, actor, row.at) };
}

export function buildCommonJobFields(core: Core, job: Job): Omit<JobView, "held"> {
  const owner =
    job.sender.user === undefined ? undefined : core.accounting.query({ name: "user", id: job.sender.user });
  const { document } = job;
  const copyOn = job.copy && core.accounting.query({ name: "box", id: job.copy })?.name;
  return {
    id: job.id,
    number: job.number,
    ...toPartField(job.id),
    ...boxLabelOf(core, job.spoolBox),
    queue: job.queue,
    ...defined({ queueTitle: core.accounting.query({ name: "queue", queue: job.queue })?.title }),
    title: isUnowned(job) ? "" : job.title,
    ...shownStateOf(job),
    named: job.sender.named,
    strength: job.sender.strength,
    ...toStepsField(job.sender.steps),
    createdAt: job.createdAt,
    address: job.sender.station ?? job.sender.address,
    copies: job.ticket.copies * (document?.facts?.copiesInside ?? 1),
    ...(owner ? { login: owner.login, userName: owner.name || owner.login } : {}),
    ...(copyOn ? { copyOn } : {}),
    ...defined({ printer: job.printer, activity: job.activity, fields: job.fields }),
    ...toActivityCodeField(core, job.activity),
    ...(document ? { format: document.format, bytes: document.bytes } : {}),
    ...defined({ colorEstimated: document?.facts?.estimated }),
  };
}

/** An extra field of jobs as the API shows it. */
export const toJobFieldView = (field: JobField): JobFieldView => completeView({ required: false, ...field });
