// Queries about why a job waits for its owner, and where it can print.

import { defined } from "#domain/defined.ts";
import type { JobId, PrinterName } from "#domain/ids.ts";
import { hasStrength, isHeld, type Job } from "#domain/jobs/job.ts";
import { type Refusal, type RefusalCode, refuse } from "#domain/refusal.ts";
import { listPrintersOfJob } from "#state/decide/jobs/payer-and-print-checks.ts";
import { findSuggestion } from "#state/decide/jobs/suggestions.ts";
import { readRuleBook } from "#state/limits/rule-books.ts";
import { activitiesOf, waitsForActivity } from "#state/money/offered-activities.ts";
import { Rehearsal } from "#state/release/release-explanation.ts";
import type { ReleaseFindings } from "#state/release/release-steps.ts";
import { findSizeQuestion } from "#state/release/size-question.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { QueryTable } from "../query-table.ts";

export interface QuestionQueries {
  /** The printers of a job's queue, then those that a print rule suggests. */
  "job-printers": { input: { job: JobId }; answer: readonly PrinterName[] };
  /**
   * Why a job that was expected to print waits, as things stand now. Without `refusal`, nothing is left but to
   * release it. Undefined for any other job.
   */
  "job-question": { input: { job: JobId }; answer: { readonly refusal?: Refusal } | undefined };
  /** Everything that keeps a held job from the printer of its queue at which the least does. */
  "job-obstacles": { input: { job: JobId; forSender?: true }; answer: readonly Refusal[] };
  /**
   * What to ask before a job prints by itself, if its owner can answer at once: the activity on a tracked queue,
   * or whether to use a cheaper printer.
   */
  "optional-question": { input: { job: JobId }; answer: Refusal | undefined };
  /** The question about an optional activity, which a release does not wait for. */
  "optional-activity": { input: { job: JobId; printer: PrinterName }; answer: Refusal | undefined };
}

const scope = { whole: "Its job is found with a scoped query." };

export const questionQueries: QueryTable<QuestionQueries> = {
  "job-printers": {
    answer: (state, { job: id }) => {
      const job = state.jobs.job(id);
      return job ? listPrintersOfJob(state, job, job.ticket, state.engines) : [];
    },
    scope: { filter: (printers, { includesPrinter }) => printers.filter(includesPrinter) },
  },
  "job-question": { answer: (state, { job }) => findQuestion(state, state.jobs.job(job)), scope },
  "job-obstacles": {
    answer: (state, { job, forSender }) => listFewestObstacles(state, state.jobs.job(job), forSender),
    scope,
  },
  "optional-activity": {
    answer: (state, { job, printer }) => findOptionalActivity(state, state.jobs.job(job), printer),
    scope,
  },
  "optional-question": {
    answer: (state, { job }) => findOptionalQuestion(state, state.jobs.job(job)),
    scope,
  },
};

/** The reasons that the decision of a release does not find again. */
const rememberedReasons: ReadonlySet<RefusalCode> = new Set([
  "copier-code-missing",
  "job-sent-twice",
  "job-waited-too-long",
  "pool-stopped",
  "rule-redirects",
  "rule-suggests",
  "watermark-unavailable",
]);

function findQuestion(state: StateReader, job: Job | undefined): { readonly refusal?: Refusal } | undefined {
  if (!job || !isHeld(job) || !(job.question || job.unsent)) return undefined;
  const { question } = job;
  const remembered = question && rememberedReasons.has(question.refused) ? question : undefined;
  const isRetried = job.unsent && (!remembered || remembered.refused === "rule-suggests");
  return defined({ refusal: findObstacle(state, job) ?? (isRetried ? refuse("pool-stopped") : remembered) });
}

/** Returns what keeps a job from every printer of its queue. A mere name must not learn its owner's credit. */
function findObstacle(state: StateReader, job: Job): Refusal | undefined {
  if (!hasStrength(job.sender.strength, "bound")) return undefined;
  let first: Refusal | undefined;
  for (const found of examineAtQueue(state, job)) {
    // A tracked queue's release does not ask for the activity.
    const activity = job.question?.refused === "activity-needed" ? found.priced?.question : undefined;
    const obstacle = activity ?? obstacleOf(found);
    if (!obstacle) return undefined;
    first ??= obstacle;
  }
  return first;
}

/** `forSender` hides the obstacles from a sender who has not proved who they are, since they reveal the credit. */
function listFewestObstacles(
  state: StateReader,
  job: Job | undefined,
  forSender = false,
): readonly Refusal[] {
  if (!job?.document?.facts || !isHeld(job)) return [];
  if (forSender && !hasStrength(job.sender.strength, "bound")) return [];
  const printers = state.get(keys.queue(job.queue))?.printers ?? [];
  const lists = new Rehearsal(state, "verdict")
    .explain(job, job.ticket, printers)
    .map(({ obstacles = [] }) => obstacles);
  return lists.toSorted((a, b) => a.length - b.length)[0] ?? [];
}

function findOptionalActivity(
  state: StateReader,
  job: Job | undefined,
  printer: PrinterName | undefined,
): Refusal | undefined {
  const owner = job?.sender.user && state.get(keys.user(job.sender.user));
  if (!job || !printer || !owner) return undefined;
  if (!activitiesOf(state, owner).asksActivity || waitsForActivity(state, owner)) return undefined;
  const { question } = new Rehearsal(state, "verdict").examine(job, printer);
  return question?.refused === "activity-needed" ? question : undefined;
}

function findOptionalQuestion(state: StateReader, job: Job | undefined): Refusal | undefined {
  if (!job || !hasStrength(job.sender.strength, "bound")) return undefined;
  const queue = state.get(keys.queue(job.queue));
  const activity = findOptionalActivity(state, job, queue?.printers[0]);
  if (activity) return activity;
  const isTracked = queue?.mode === "tracked";
  if (!isTracked && !readRuleBook(state)?.rules.some(({ action }) => action.do === "suggest"))
    return undefined;
  const [cheapest] = [...examineAtQueue(state, job)]
    .filter((found) => !obstacleOf(found))
    .sort((a, b) => (a.priced?.quote.total ?? 0) - (b.priced?.quote.total ?? 0));
  if (!cheapest?.priced) return undefined;
  const suggestion = findSuggestion(state, job, cheapest.priced, state.engines);
  return cheapest.priced.question ?? (suggestion && refuse("rule-suggests", { ...suggestion }));
}

function* examineAtQueue(state: StateReader, job: Job): Generator<ReleaseFindings> {
  const rehearsal = new Rehearsal(state, "verdict");
  for (const printer of state.get(keys.queue(job.queue))?.printers ?? [])
    yield rehearsal.examine(job, printer);
}

const obstacleOf = ({ priced, question, refusal }: ReleaseFindings): Refusal | undefined =>
  question ?? refusal ?? (priced && findSizeQuestion(priced.quote));
