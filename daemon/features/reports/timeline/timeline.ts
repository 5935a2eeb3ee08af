// Builds a user's timeline: waiting and printing jobs, then past events from the ledger. Each entry has a
// reason and a suggested remedy.

import type { TimelineQuery, TimelineRow } from "#books/index.ts";
import type { Core } from "#core.ts";
import { isUser } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { JobId } from "#domain/ids.ts";
import { defaultDeletionReason, isHeld, type Job } from "#domain/jobs/job.ts";
import { phaseOf, phaseOfView } from "#domain/jobs/job-phase.ts";
import { asksForAnswer } from "#domain/jobs/job-question.ts";
import { reasonOfRefusal } from "#domain/jobs/release-refusals.ts";
import { missingCreditOf } from "#domain/jobs/release-step.ts";
import { purposeOf, unpaidOriginOf } from "#domain/money/credit-origin.ts";
import {
  type Actor,
  type AttemptRow,
  type AuditRow,
  type JobRow,
  type MoneyRow,
  shownEndOf,
  stopperOf,
} from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import { isOwnerless } from "#domain/money/moved-charge.ts";
import { listOwnAccounts, type User } from "#domain/people/user.ts";
import type { RefusalCode } from "#domain/refusal.ts";
import {
  bookBeforeStatement,
  describeMovementReason,
  summarizeJobMoney,
  withCurrentPayer,
} from "#features/credit/index.ts";
import { boxLabelOf, buildJobView, isToBeDeleted } from "#features/jobs/index.ts";
import { byNameOf } from "#http/person-names.ts";
import { toObstaclesField } from "#http/schemas/obstacle-views.ts";
import type { TimelineEntry } from "#http/schemas/timeline.ts";
import { mapInTurns } from "#runtime/event-loop.ts";
import { formatMoney } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { staffObstacleSentences, staffSentence } from "#words/problems/staff-sentence.ts";
import { stopReasonsSentence } from "#words/reasons.ts";
import { describeStoredReason } from "#words/stored-reason.ts";
import type { ReportsContext } from "../service.ts";
import {
  describePart,
  describeRefund,
  explainDoubt,
  timelineStateOf,
  toPartsField,
} from "./timeline-parts.ts";
import { explainHeldJob, explainPastRefusal } from "./timeline-refusals.ts";

/** Reads one page of a person's timeline. The first page also has the jobs that wait or print now. */
export async function readTimeline(
  context: ReportsContext,
  user: User,
  query: Omit<TimelineQuery, "user"> & { readonly live?: number },
  language: Language,
) {
  const { limit, live: maxLive, ...ledgerQuery } = query;
  await bookBeforeStatement(context, user.id);
  // the extra row shows whether there is a next page
  const rows = await context.books.timeline({
    ...ledgerQuery,
    user: user.id,
    joined: user.joinedFrom,
    logins: context.accounting.query({ name: "login-spans", of: user }),
    limit: limit + 1,
  });
  const page = rows.slice(0, limit);
  const last = page.at(-1);
  const jobs = query.before === undefined ? listLiveJobs(context, user, query) : [];
  const moreLive = Math.max(0, jobs.length - (maxLive ?? jobs.length));
  const entries = await mapInTurns(jobs.slice(moreLive), (job) =>
    buildLiveEntry(context, user, job, language),
  );
  const live = entries.filter(({ state }) => query.state === undefined || state === query.state);
  const ledgerEntries = await mapInTurns(page, (row) => buildLedgerEntry(context, user, row, language));
  return {
    login: user.login,
    name: user.name,
    entries: [...live, ...ledgerEntries].sort((a, b) => b.at - a.at),
    ...(moreLive > 0 ? { moreLive } : {}),
    ...(rows.length > limit && last ? { next: last.seq } : {}),
  };
}

type TimelineFilter = Pick<TimelineQuery, "from" | "to" | "state" | "printer">;

/** Lists the jobs that can have an entry in the asked state, oldest first. */
function listLiveJobs(
  context: ReportsContext,
  user: User,
  { from = 0, to = Number.MAX_SAFE_INTEGER, state, printer }: TimelineFilter,
): Job[] {
  // Only its view tells whether a print has stopped.
  const recorded = state === "stopped" ? "printing" : state;
  const mayHaveState = (job: Job): boolean =>
    timelineStateOf[isToBeDeleted(context, job) ? "deleting" : phaseOf(job)] === recorded;
  return context.accounting
    .query({ name: "jobs", user: user.id })
    .filter((job) => state === undefined || mayHaveState(job))
    .filter(({ createdAt }) => createdAt >= from && createdAt < to)
    .filter(
      (job) =>
        printer === undefined ||
        job.printer === printer ||
        (isHeld(job) && listQueuePrinters(context, job).includes(printer)),
    );
}

const listQueuePrinters = ({ accounting }: Core, { queue }: Job): readonly string[] =>
  accounting.query({ name: "queue", queue })?.printers ?? [];

const formatQualifiedNumber = (core: Core, { number, spoolBox }: Pick<Job, "number" | "spoolBox">): string =>
  [number, boxLabelOf(core, spoolBox).box].filter((part) => part !== undefined).join("@");

function buildLiveEntry(context: ReportsContext, user: User, job: Job, language: Language): TimelineEntry {
  const view = buildJobView(context, job, language);
  const { price, impressions, sentence: problemText, problem } = view;
  const entry = {
    id: job.id,
    at: job.rest?.at ?? job.createdAt,
    ...toPartsField(context, user.id, { job: job.id }, language),
    job: job.id,
    number: formatQualifiedNumber(context, job),
    title: job.title,
    ...defined({ printer: job.printer, price, impressions }),
  };
  const state = timelineStateOf[phaseOfView(view)];
  if (!view.held) return { ...entry, ...defined({ sentence: problemText }), state, remedy: "stop" };
  if (view.deleting) return { ...entry, state, remedy: "keep" };
  const { refusal, obstacles, why } = explainHeldJob(context, job, language);
  const missing = user.limited ? missingCreditOf(refusal) : undefined;
  const waiting = {
    ...entry,
    state,
    ...(why.length > 0 ? { why } : {}),
    ...toObstaclesField(context, obstacles, language, staffObstacleSentences),
  };
  if (missing !== undefined)
    return { ...waiting, missing, sentence: describeShortfall(context, language, missing), remedy: "credit" };
  const code = problem ?? refusal?.refused;
  const remedy =
    code === undefined
      ? price === undefined
        ? undefined
        : "release"
      : reasonOfRefusal(code as RefusalCode).remedy;
  const sentence = problemText ?? (refusal && staffSentence(language, refusal, context.currency));
  return { ...waiting, ...defined({ remedy, sentence }) };
}

const describeShortfall = ({ currency }: Core, language: Language, amount: number): string =>
  say(language, "staff.account-limit-reached.missing", {
    missing: formatMoney(language, amount as Money, currency),
  });

function buildLedgerEntry(
  context: ReportsContext,
  user: User,
  { row }: TimelineRow,
  language: Language,
): TimelineEntry {
  if (row.kind === "job") return buildEndedJobEntry(context, user, row, language);
  if (row.kind === "audit") {
    const { id, at, by } = row;
    return {
      id,
      at,
      state: accessStateOf(row),
      ...buildActorFields(context, user, by, at),
    };
  }
  return row.kind === "attempt"
    ? buildAttemptEntry(context, user, row, language)
    : buildMoneyEntry(context, user, row, language);
}

function accessStateOf({ act, undone, changes }: AuditRow): TimelineEntry["state"] {
  if (act === "card added") return undone ? "card-removed" : "card-added";
  if (act === "card removed") return undone ? "card-restored" : "card-removed";
  const start = changes?.find(({ field }) => field === "suspension.since");
  return start?.after === undefined ? "suspension-lifted" : "suspended";
}

/**
 * Returns the fields of an entry in a user's timeline that name whoever acted. They are left out
 * if the actor was a box or the user themselves. An empty actor name also means the user, because that is how
 * ledger rows about print attempts record them.
 */
const buildActorFields = (
  core: Core,
  user: User,
  by: Actor,
  at: number,
): Pick<TimelineEntry, "by" | "byName"> =>
  by.kind === "box" || by.name === "" || isUser(by, user) ? {} : { by: by.name, ...byNameOf(core, by, at) };

function buildEndedJobEntry(core: Core, user: User, row: JobRow, language: Language): TimelineEntry {
  const { id, at, job, title, printer, service, impressions, expected, reason } = row;
  // Pages that were nobody's are listed only once an operator has charged them, which ended the doubt.
  const wasOwnerless = isOwnerless(row);
  const { charged } = wasOwnerless ? withCurrentPayer(core, row) : row;
  const state = shownEndOf(row);
  // Name who released the job, unless someone stopped it.
  const releaser = row.by.kind === "user" || row.reservation ? row.by : undefined;
  const by = state === "deleted" ? row.by : (stopperOf(row) ?? releaser);
  const hasPrinted = impressions > 0;
  const spared =
    !hasPrinted && expected !== undefined ? say(language, "timeline.spared", { n: expected }) : undefined;
  const reasonText =
    state === "deleted" && reason !== defaultDeletionReason && by?.kind === "operator"
      ? describeStoredReason(language, reason ?? "")
      : stopReasonsSentence(language, reason);
  const jobMoney = summarizeJobMoney(core, row);
  const explanation = [
    describePart(row, language),
    wasOwnerless ? undefined : explainDoubt(core, row, language),
    reasonText,
    state === "expired" ? spared : undefined,
    describeRefund(core, jobMoney, language),
  ]
    .filter(Boolean)
    .join(" · ");
  return {
    id,
    at,
    state,
    job,
    number: formatQualifiedNumber(core, row),
    title,
    ...(by ? buildActorFields(core, user, by, at) : {}),
    ...defined({ printer, service: service === "print" ? undefined : service }),
    ...toPartsField(core, row.user ?? user.id, row, language),
    ...(hasPrinted ? { impressions, price: charged } : {}),
    ...(explanation === "" ? {} : { sentence: explanation }),
    ...(jobMoney.refundablePages === undefined ? {} : { remedy: "refund" }),
  };
}

/**
 * Builds the timeline entry for an attempt to print that was refused or stopped. The title comes from the
 * job, or from the job's ledger row if the job has ended.
 */
function buildAttemptEntry(
  context: ReportsContext,
  user: User,
  row: AttemptRow,
  language: Language,
): TimelineEntry {
  const { id, at, job: jobId, printer, refusal, reason } = row;
  const job = jobId && context.accounting.query({ name: "job", id: jobId });
  const jobRecord = job ?? (jobId && context.books.endedJob(jobId as JobId));
  const shortfall = missingCreditOf(refusal) ?? 0;
  const explanation =
    shortfall > 0
      ? describeShortfall(context, language, shortfall)
      : refusal
        ? staffSentence(language, refusal, context.currency)
        : stopReasonsSentence(language, reason);
  const current = job && isHeld(job) ? buildLiveEntry(context, user, job, language) : undefined;
  const why = refusal ? explainPastRefusal(context, refusal, language) : [];
  // Point the administrator to the setting that refused the job, unless the job has ended, when changing the
  // setting would no longer help.
  const setting =
    refusal && (current || jobId === undefined) ? reasonOfRefusal(refusal.refused).remedy : undefined;
  const remedy = current?.missing === undefined ? (setting ?? current?.remedy) : current.remedy;
  return {
    id,
    at,
    state: refusal ? "refused" : "stopped",
    ...(asksForAnswer(refusal?.refused) ? { asked: true } : {}),
    ...buildActorFields(context, user, row.by, at),
    ...(jobRecord && jobId
      ? { job: jobId, number: formatQualifiedNumber(context, jobRecord), title: jobRecord.title }
      : {}),
    ...defined({ printer }),
    ...(explanation === "" ? {} : { sentence: explanation }),
    ...(why.length > 0 ? { why } : {}),
    ...defined({ missing: current?.missing, obstacles: current?.obstacles, remedy }),
  };
}

function buildMoneyEntry(core: Core, user: User, row: MoneyRow, language: Language): TimelineEntry {
  const { id, at, kind, legs, by, job } = row;
  const amount = legs.find(({ account }) => listOwnAccounts(user).includes(account))?.amount ?? 0;
  return {
    id,
    at,
    state: kind === "charge" || (kind === "top-up" && amount < 0) ? "adjustment" : kind,
    amount,
    ...buildActorFields(core, user, by, at),
    ...defined({
      job,
      sentence: describeMovementReason(language, row),
      origin: unpaidOriginOf(row),
      purpose: purposeOf(row),
    }),
  };
}
