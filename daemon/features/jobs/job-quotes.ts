// Prices several waiting jobs of one user together, at each printer that can print any of them.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { PrinterName, UserId } from "#domain/ids.ts";
import {
  isPayable,
  listCovered,
  listPricedJobs,
  sumPrices,
  sumPrintable,
} from "#domain/jobs/charges/joint-price.ts";
import { isHeld, type Job } from "#domain/jobs/job.ts";
import { afterOtherJobs, computeMissingCredit, type Explanation } from "#domain/jobs/release-step.ts";
import { toEffectField } from "#domain/limits/rule-effect.ts";
import type { LongWork } from "#domain/long-work.ts";
import type { Language } from "#words/index.ts";
import { otherObstaclesText } from "#words/problems/obstacle-sentences.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { isPrinterDown, mapPrinterStates } from "./job-printers.ts";
import { findLiveJob, type JobRef } from "./job-refs.ts";
import type { JobsContext } from "./service.ts";

/** Sorts the printers by how many of the jobs they accept, then running before stopped, then by price. */
export function* quoteJobs(context: JobsContext, user: UserId, refs: readonly JobRef[], language: Language) {
  const jobs = refs
    .flatMap((ref) => findLiveJob(context, ref) ?? [])
    .filter((job) => job.sender.user === user && isHeld(job) && !context.locks.of(job))
    .filter((job) => !context.isDocumentLost?.(job))
    // Jobs print in the order in which they were sent.
    .sort((a, b) => (a.id < b.id ? -1 : 1));
  const { accounting } = context;
  const states = mapPrinterStates(context.printers.conditions());
  const queues = [...new Set(jobs.map(({ queue }) => queue))];
  const printers = [
    ...new Set(queues.flatMap((queue) => accounting.query({ name: "queue", queue })?.printers ?? [])),
  ];
  const standIns = accounting.query({ name: "stand-in-printers", jobs: jobs.map(({ id }) => id), printers });
  const quotes = new Map<PrinterName, PrinterQuote>();
  const places = [];
  for (const [n, printer] of printers.entries()) {
    const alike = quotes.get(standIns[n] as PrinterName);
    const quote = alike ?? (yield* quoteAtPrinter(context, jobs, printer, language));
    quotes.set(printer, quote);
    places.push({ printer, state: states.get(printer) ?? "unknown", ...quote });
  }
  return places
    .filter((place) => place.jobs.length > 0)
    .sort(
      (a, b) =>
        b.jobs.length - a.jobs.length ||
        Number(isPrinterDown(a.state)) - Number(isPrinterDown(b.state)) ||
        a.total - b.total,
    );
}

/** A job that waits for its owner's answer does not print with the others. An optional activity holds none up. */
const withQuestionsRefused = (
  { accounting }: Core,
  jobs: readonly Job[],
  printer: PrinterName,
  explanations: readonly (readonly Explanation[])[],
): (readonly Explanation[])[] =>
  jobs.map(({ id: job }, n) =>
    (explanations[n] ?? []).map((explanation) => {
      const { question, ...rest } = explanation;
      const waits = question && !accounting.query({ name: "optional-activity", job, printer });
      return waits ? { ...rest, refusal: question } : explanation;
    }),
  );

type PrinterQuote = ReturnType<typeof quoteAtPrinter> extends LongWork<infer Result> ? Result : never;

/**
 * Prices the jobs at one printer, each as if those before it had printed. Leaves out the jobs that have no price
 * there. A single job comes with a breakdown of its price.
 */
function* quoteAtPrinter(core: Core, jobs: readonly Job[], printer: PrinterName, language: Language) {
  const asked = jobs.map(({ id }) => ({ job: id, printers: [printer] }));
  const explain = (isPaid: boolean) =>
    core.accounting.query({ name: "explain-many-releases", jobs: asked, depth: "verdict", isPaid });
  const explanations = withQuestionsRefused(core, jobs, printer, yield* explain(true));
  const priced = listPricedJobs(jobs, explanations);
  const refused = priced.flatMap((each, n) => {
    if (!each.refusal || isPayable(each)) return [];
    const refusal = priced.slice(0, n).some(isPayable) ? afterOtherJobs(each.refusal) : each.refusal;
    const { currency, zone } = core;
    const others = otherObstaclesText(language, refusal.refused, each.obstacles, currency, zone);
    return { id: each.job.id, sentence: refusalSentence(language, refusal, currency, zone) + others };
  });
  const quotes = priced.map(({ quote }) => quote);
  const payable = priced.filter(isPayable);
  const sums = sumPrintable(payable);
  const covered = sums.missing
    ? listCovered(listPricedJobs(jobs, yield* explain(false)), payable)
    : undefined;
  return {
    total: sumPrices(priced),
    ...defined({
      missing: computeMissingCredit(
        quotes,
        explanations.flat().find(({ quote }) => quote),
      ),
    }),
    jobs: priced.map(({ job, quote }) => ({
      id: job.id,
      number: job.number,
      price: quote.total,
      ...defined({ purse: quote.purse }),
      ...toEffectField(quote),
      ...(jobs.length === 1 ? { lines: [...quote.lines] } : {}),
    })),
    ...(refused.length > 0 ? { refused } : {}),
    printable: { ...sums, ...defined({ covered }) },
  };
}
