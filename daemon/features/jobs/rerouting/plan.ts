// Proposes a working printer for the jobs that wait for a stopped one, and says which of them could go there.

import { mayChangePrinter } from "#domain/access/role-permissions.ts";
import { defined } from "#domain/defined.ts";
import type { PrinterName } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { isPrinterStalled } from "#domain/printers/pool.ts";
import type { Printer } from "#domain/printers/printing.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { listCurrentAlerts } from "#features/printers/index.ts";
import { finishInTurns, mapInTurns } from "#runtime/event-loop.ts";
import { type Language, say } from "#words/index.ts";
import { staffSentence } from "#words/problems/staff-sentence.ts";
import { buildCommonJobFields } from "../job-view.ts";
import { maxReroutedJobs, type ReroutedJobView, type ReroutingPlanView } from "../routes/rerouting.ts";
import type { JobsContext } from "../service.ts";
import { isAllowed, type Judgement, judgeJob, judgeTogether, type Route, readBoxStops } from "./judgement.ts";

/** Limits the work of a proposal, which prices the jobs at each of the printers that it compares. */
const maxComparedPrinters = 8;
/** How long to wait for a printer's state. A sleeping printer takes longer, and its last known state is used. */
const pollWaitMs = 3_000;

const isStopped = (context: JobsContext, name: PrinterName): boolean =>
  listCurrentAlerts(context, name).some(({ cause }) => cause !== "supply");

/** Whether a printer works, and the operator may release jobs there. A department has no printers, and uses any. */
const isTarget = (context: JobsContext, printer: Printer, source: Printer): boolean =>
  printer.uri !== source.uri &&
  !printer.uri.startsWith("counted:") &&
  (!context.scope?.reach.sites.length || mayChangePrinter(context.scope.reach, printer)) &&
  !isPrinterStalled(context.printers.condition(printer.name)) &&
  !isStopped(context, printer.name);

/**
 * Asks those of the printers that seem to work for their state. A box that is not printing there polls them only
 * once a minute, and may not know of a jam yet.
 */
export async function refreshPrinters(context: JobsContext, names: readonly PrinterName[]): Promise<void> {
  const { accounting, printers, clock } = context;
  const polls = names
    .filter((printer) => accounting.query({ name: "printer", printer }) && !isStopped(context, printer))
    .map((printer) => printers.pollNow(printer));
  if (polls.length > 0) await Promise.race([Promise.all(polls), clock.sleep(pollWaitMs)]);
}

/** Returns the stopped printer. Refuses if it works, or if `to` cannot take its jobs. */
export function checkRoute(context: JobsContext, from: PrinterName, to?: PrinterName): Printer | Refusal {
  const find = (name: PrinterName): Printer | Refusal =>
    context.accounting.query({ name: "printer", printer: name }) ?? notFound("printer", name);
  const source = find(from);
  const target = to && find(to);
  if (isRefusal(source)) return source;
  if (isRefusal(target)) return target;
  if (!isStopped(context, from)) return refuse("printer-not-stopped");
  return target && !isTarget(context, target, source) ? refuse("printer-not-available") : source;
}

export async function planRerouting(
  context: JobsContext,
  from: PrinterName,
  chosen: PrinterName | undefined,
  language: Language,
): Promise<ReroutingPlanView | Refusal> {
  const { accounting } = context;
  await refreshPrinters(context, [from]);
  const source = checkRoute(context, from, chosen);
  if (isRefusal(source)) return source;
  const waiting = accounting.query({ name: "jobs", waitsFor: from });
  const origin = { from, boxStops: await readBoxStops(context, from, waiting) };
  const targets = accounting
    .query({ name: "printers" })
    .filter((printer) => isTarget(context, printer, source))
    .sort((a, b) => scoreLikeness(b, source) - scoreLikeness(a, source));
  const nearby = targets.filter(({ site }) => site === targets[0]?.site).slice(0, maxComparedPrinters);
  const to = chosen ?? (await pickBestTarget(context, waiting.slice(-maxReroutedJobs), origin, nearby));
  const judged = to ? await judgeAll(context, waiting, { ...origin, to }) : [];
  // The list is cut at `maxReroutedJobs`, so the jobs that can be sent come first.
  judged.sort((a, b) => Number(isAllowed(b.judgement)) - Number(isAllowed(a.judgement)));
  return {
    ...defined({ to }),
    targets: targets.map(({ name }) => name),
    total: waiting.length,
    jobs: judged
      .slice(0, maxReroutedJobs)
      .map(({ job, judgement }) => toReroutedJobView(context, job, judgement, language)),
  };
}

async function judgeAll(context: JobsContext, jobs: readonly Job[], route: Route) {
  const judged = await mapInTurns(jobs, (job) => ({ job, judgement: judgeJob(context, job, route) }));
  return finishInTurns(judgeTogether(context, judged, route.to));
}

/** The site counts most, then a shared group of printers, then the prices, then colour. */
const scoreLikeness = (printer: Printer, source: Printer): number =>
  (printer.site === source.site ? 8 : 0) +
  (printer.groups?.some((group) => source.groups?.includes(group)) ? 4 : 0) +
  (printer.price === source.price ? 2 : 0) +
  (printer.capabilities?.color === source.capabilities?.color ? 1 : 0);

/** Picks the printer that takes the most jobs. Among equals, one that is low on no supply comes first. */
async function pickBestTarget(
  context: JobsContext,
  jobs: readonly Job[],
  origin: Omit<Route, "to">,
  printers: readonly Printer[],
): Promise<PrinterName | undefined> {
  const scores = [];
  for (const { name: to } of printers) {
    const judgements = await mapInTurns(jobs, (job) => judgeJob(context, job, { ...origin, to }));
    const alerts = listCurrentAlerts(context, to).length;
    scores.push({ to, taken: judgements.filter(isAllowed).length, alerts });
  }
  return scores.sort((a, b) => b.taken - a.taken || a.alerts - b.alerts)[0]?.to;
}

export function describeJob(context: JobsContext, job: Job): ReroutedJobView {
  const { id, number, title, userName, named } = buildCommonJobFields(context, job);
  return {
    id,
    number,
    title,
    userName: userName ?? named,
    createdAt: job.createdAt,
    ...defined({ colorEstimated: job.document?.facts?.estimated }),
  };
}

export function toReroutedJobView(
  context: JobsContext,
  job: Job,
  judgement: Judgement,
  language: Language,
): ReroutedJobView {
  const view = describeJob(context, job);
  if (isAllowed(judgement))
    return { ...view, price: Math.min(judgement.quote.total, judgement.consent.maxPrice) };
  const kept =
    typeof judgement === "string"
      ? { code: judgement, sentence: say(language, `reroute.kept.${judgement}`) }
      : {
          code: judgement.refused,
          sentence: staffSentence(language, judgement, context.currency, context.zone),
        };
  return { ...view, kept };
}
