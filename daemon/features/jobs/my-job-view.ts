// A job as its owner sees it in the portal.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { layoutOf } from "#domain/jobs/document.ts";
import { isSentTwice } from "#domain/jobs/duplicate-job.ts";
import { hasOnlyTypedName, hasStrength, type Job, mayDisown } from "#domain/jobs/job.ts";
import { findMissingJobField } from "#domain/jobs/job-field.ts";
import { answerDeadlineOf } from "#domain/jobs/job-question.ts";
import { finishings } from "#domain/jobs/options/finishings.ts";
import { formatPageRanges } from "#domain/jobs/options/page-ranges.ts";
import { type ChosenPaper, mediaSize, selectablePapers } from "#domain/jobs/paper/paper-size.ts";
import { toBudgetName } from "#domain/limits/purse.ts";
import { noActivity } from "#domain/people/organisational-unit.ts";
import { listOfferedFinishings } from "#domain/printers/printer-capabilities.ts";
import { isRefusal } from "#domain/refusal.ts";
import { isUploadedFromAfar } from "#printing/jobs/auto-print-policy.ts";
import type { PrinterCondition } from "#printing/printers/printer-monitor.ts";
import type { Language } from "#words/index.ts";
import { questionSentence } from "#words/messages.ts";
import { placeCharges } from "#words/place-usage.ts";
import { nameUnusualSizes } from "#words/printing/page-sizes.ts";
import { otherObstaclesText } from "#words/problems/obstacle-sentences.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { describePictures } from "./job-contents.ts";
import { printersForJob } from "./job-printers.ts";
import { buildJobView, countImpressions, describeLoss, toJobFieldView } from "./job-view.ts";
import { listJobOptions } from "./print-options-view.ts";
import type { MyJobView } from "./routes/my-jobs.ts";
import type { JobsContext } from "./service.ts";

/**
 * Builds the owner's view of a job for the portal: its options and, while it is held, its printers with their
 * prices.
 */
export function buildMyJobView(
  context: JobsContext,
  job: Job,
  language: Language,
  conditions: readonly PrinterCondition[],
): MyJobView {
  const facts = job.document?.facts;
  const loss = describeLoss(context, job, language, "owner");
  const lock = loss ? undefined : context.locks.of(job);
  const view = buildJobView(context, job, language, { reader: "owner" });
  const { held } = view;
  const places = held && facts ? printersForJob(context, job, language, conditions) : [];
  return {
    ...view,
    ...loss,
    ...(held && facts ? pursesOf(context, job, view.problem) : {}),
    places,
    ...describeQuestion(context, job, places, language),
    color: job.ticket.color,
    sides: job.ticket.sides,
    layout: layoutOf(job.ticket),
    ...finishingChoicesOf(context, job),
    options: listJobOptions(context, job),
    ...paperChoicesOf(context, job),
    ...defined({ activity: job.activity, order: job.order }),
    ...(held ? customFieldsOf(context) : {}),
    ...(held && facts ? findOpenQuestions(context, job, language) : {}),
    ...(held && !lock ? describePictures(context, job) : {}),
    colored:
      (countImpressions({ ...job, ticket: { ...job.ticket, color: "auto" } })?.impressionsColor ?? 0) > 0,
    pages: formatPageRanges(job.ticket.pageRanges),
    ...defined({ pageSizes: nameUnusualSizes(job, job.ticket) }),
    ...(held && isSentTwice(job) ? { sentTwice: true as const } : {}),
    ...(held && hasOnlyTypedName(job) ? { unverified: true as const } : {}),
    ...(held && job.holdUntil && !lock && printsAutomatically(context, job) ? { later: job.holdUntil } : {}),
    ...(held && lock ? { lock } : {}),
    ...(mayDisown(job) ? { mayDisown: true as const } : {}),
    ...(facts ? { documentPages: facts.pages.length } : {}),
  };
}

/** Only the owner may see the preview of the first page. */
export const buildDelegatedJobView: typeof buildMyJobView = (...args) => {
  const { picture: _, ...view } = buildMyJobView(...args);
  return view;
};

/** The question's printer is the best of the job's queue, other than one that has turned the job away. */
function describeQuestion(
  { accounting, currency, clock }: Core,
  job: Job,
  places: MyJobView["places"],
  language: Language,
): Pick<MyJobView, "question"> {
  const found = accounting.query({ name: "job-question", job: job.id });
  if (!found) return {};
  const own: readonly string[] = accounting.query({ name: "queue", queue: job.queue })?.printers ?? [];
  const place =
    places.find(({ printer }) => printer !== job.turnedAway && own.includes(printer)) ?? places[0];
  if (!place) return {};
  const obstacles = accounting.query({ name: "job-obstacles", job: job.id });
  const msLeft = (answerDeadlineOf(job) ?? 0) - clock.now();
  return {
    question: {
      ...defined({ code: found.refusal?.refused, msLeft: msLeft > 0 ? msLeft : undefined }),
      sentence:
        questionSentence(language, found.refusal, currency) +
        otherObstaclesText(language, found.refusal?.refused, obstacles, currency),
      printer: place.printer,
      ...(own.length > 1 ? { isPool: true as const } : {}),
    },
  };
}

/** Maximum number of activities offered with a job; the user finds others by searching. */
const maxActivityChoices = 50;

/** A job that names a budget which its owner may not charge gets the choice too, so that it can be printed. */
function pursesOf(
  { accounting }: Core,
  { sender: { user }, purse: chosen, activity: typed }: Job,
  problem: string | undefined,
): Pick<MyJobView, "purses" | "hasMorePurses"> {
  const activity = user && accounting.query({ name: "named-activity", user, named: { activity: typed } });
  const likely =
    chosen ?? (activity === undefined ? undefined : toBudgetName({ kind: "activity", name: activity }));
  const found = user && accounting.query({ name: "purses", user, ...defined({ chosen: likely }) });
  const purses = found?.choices ?? [];
  return problem === "purse-not-allowed" || (placeCharges() && purses.some(({ purse }) => purse !== "credit"))
    ? { purses: [...purses], ...(found?.hasMore ? { hasMorePurses: true as const } : {}) }
    : {};
}

function customFieldsOf({ accounting }: Core): Pick<MyJobView, "extras"> {
  const fields = accounting.query({ name: "job-fields" });
  return fields.length === 0 ? {} : { extras: fields.map(toJobFieldView) };
}

/**
 * Returns the questions that a job's owner must answer before the job is printed: which activity to charge,
 * any required fields, and any confirmation that a print rule demands.
 */
function findOpenQuestions(
  { accounting, currency }: Core,
  job: Job,
  language: Language,
): Pick<MyJobView, "asked"> {
  const user = job.sender.user && accounting.query({ name: "user", id: job.sender.user });
  const isOpen = user && accounting.query({ name: "activity-asked", user: user.id, named: job });
  const quote = job.agreed ? undefined : accounting.query({ name: "quote", job: job.id });
  const agree = quote && !isRefusal(quote) ? quote.ruled?.asks : undefined;
  const lacks = findMissingJobField(accounting.query({ name: "job-fields" }), job.fields) !== undefined;
  if (!isOpen && !lacks && agree === undefined) return {};
  const activities = isOpen
    ? accounting.query({ name: "activities-of", user: user.id, limit: maxActivityChoices }).activities
    : [];
  const doubt = isOpen?.question.with?.account;
  const hasPayer = ({ name }: { readonly name: string }): boolean =>
    name === noActivity || user?.optionalActivities?.includes(name) === true;
  return {
    asked: {
      ...(isOpen && doubt ? { doubt: refusalSentence(language, isOpen.question, currency) } : {}),
      ...(isOpen?.isOptional && !doubt && activities.every(hasPayer) ? { byPayer: true as const } : {}),
      ...(isOpen ? { activities: activities.map(({ name }) => name) } : {}),
      ...defined({ agree }),
      ...(lacks ? { fields: true as const } : {}),
    },
  };
}

/**
 * Says whether a scheduled job will print by itself when its time comes, without a card or a confirmation
 * from its owner.
 */
export function printsAutomatically({ accounting }: Core, job: Job): boolean {
  const mode = accounting.query({ name: "queue", queue: job.queue })?.mode;
  const owner = job.sender.user && accounting.query({ name: "user", id: job.sender.user });
  const isAutomatic = mode === "tracked" || (mode === "direct" && owner?.release !== "manual");
  return (
    isAutomatic &&
    hasStrength(job.sender.strength, "bound") &&
    !isSentTwice(job) &&
    !job.confidential &&
    !isUploadedFromAfar({ accounting }, job) &&
    job.document?.problem === undefined
  );
}

function finishingChoicesOf(
  { accounting }: Core,
  { queue, ticket }: Job,
): Pick<MyJobView, "finishing" | "finishings"> {
  const { finishing = "none" } = ticket;
  const printers = accounting.query({ name: "queue", queue })?.printers ?? [];
  const supported = listOfferedFinishings(
    printers.map((printer) => accounting.query({ name: "printer", printer })?.capabilities),
  );
  return {
    finishing,
    finishings: finishings.filter((each) => each === finishing || supported.includes(each)),
  };
}

function paperChoicesOf({ accounting }: Core, { queue, ticket }: Job): Pick<MyJobView, "paper" | "papers"> {
  const size = mediaSize(ticket.media);
  const paper = size === undefined ? "own" : size in selectablePapers ? (size as ChosenPaper) : "other";
  const printers = accounting.query({ name: "queue", queue })?.printers ?? [];
  const availableSizes = new Set(
    new Set(
      printers.flatMap(
        (printer) => accounting.query({ name: "printer", printer })?.capabilities?.media ?? [],
      ),
    )
      .values()
      .map((media) => mediaSize(media)),
  );
  const supported = (Object.keys(selectablePapers) as ChosenPaper[]).filter(
    (each) => availableSizes.has(each) || each === paper,
  );
  return { paper, papers: ["own", ...supported, ...(paper === "other" ? (["other"] as const) : [])] };
}
