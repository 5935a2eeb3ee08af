// Explains the refusals of a person's timeline in the sentences of the trial.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { PrinterName } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import {
  certainRefusalOf,
  type Explanation,
  missingCreditOf,
  type ReleaseStep,
  toRefusedStep,
} from "#domain/jobs/release-step.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { Language } from "#words/index.ts";
import { stepSentence, waySentence } from "#words/printing/release-steps.ts";
import { staffSentence } from "#words/problems/staff-sentence.ts";

/** Returns why no printer takes a held job now, with the steps that say so and the ways out. */
export function explainHeldJob(
  core: Core,
  job: Job,
  language: Language,
): Pick<Explanation, "refusal" | "obstacles"> & { readonly why: string[] } {
  const { accounting, currency } = core;
  const explain = (printers: readonly PrinterName[], depth: "verdict" | "steps") =>
    accounting.query({ name: "explain-releases", jobs: [{ job: job.id, printers }], depth })[0] ?? [];
  const printers =
    (job.document?.facts && accounting.query({ name: "queue", queue: job.queue })?.printers) || [];
  const prices = explain(printers, "verdict").map((each) =>
    certainRefusalOf(each) ? (each.quote?.total ?? Number.MAX_VALUE) : -1,
  );
  const cheapest = prices.includes(-1) ? undefined : printers[prices.indexOf(Math.min(...prices))];
  const [explanation] = cheapest === undefined ? [] : explain([cheapest], "steps");
  const { refusal, obstacles, steps = [], ways = [] } = explanation ?? {};
  const decisive = steps.filter(({ code }) => code === refusal?.refused || code === "rule-applies");
  const why = [
    ...(refusal ? describeSteps(core, refusal, decisive, language) : []),
    ...ways.filter(({ way }) => way !== "add-credit").map((way) => waySentence(language, way, currency)),
  ];
  return { ...defined({ refusal, obstacles }), why };
}

/** Explains a refusal from the facts that its ledger row holds. */
export const explainPastRefusal = (core: Core, refusal: Refusal, language: Language): string[] =>
  describeSteps(core, refusal, [toRefusedStep(refusal)], language);

/** Leaves out the steps that only repeat what the entry says itself. */
const describeSteps = (
  { currency }: Core,
  refusal: Refusal,
  steps: readonly ReleaseStep[],
  language: Language,
): string[] =>
  steps
    .filter(({ outcome }) => outcome !== "refused" || missingCreditOf(refusal) === undefined)
    .map((step) => stepSentence(language, step, currency))
    .filter((sentence) => sentence !== staffSentence(language, refusal, currency));
