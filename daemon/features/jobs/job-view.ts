// Jobs, live and ended, as the API shows them.
import type { Core } from "../../core.ts";
import { defined } from "../../domain/defined.ts";
import { copiesOf, impressionsInCopy, tallyOfCopy } from "../../domain/document.ts";
import type { JobId, PrinterName, ReservationId } from "../../domain/ids.ts";
import { isHeld, isUnowned, type Job } from "../../domain/job.ts";
import { type JobRow, stopperOf } from "../../domain/ledger.ts";
import { isRefusal, refuse } from "../../domain/refusal.ts";
import type { Savings } from "../../domain/saving.ts";
import type { EndedJob } from "../../state/job-index.ts";
import { type Language, say } from "../../words/index.ts";
import { sentence } from "../../words/refusals.ts";
import { standstillSentence } from "../../words/standstill.ts";
import type { JobView } from "./routes/jobs.ts";
import { isToBeDeleted } from "./job-stop.ts";
import { boxOf } from "./job-refs.ts";
import type { JobsContext } from "./service.ts";
import type { JobField } from "../../domain/job-field.ts";
import type { JobFieldView } from "./routes/job-fields.ts";

/** Names the box that prints a job in place of the one that has its document: only that box knows how it goes. */
function atSettler({ accounting }: Core, { copy: _, ...job }: Job): Job {
  const settler = job.reservation && accounting.query({ name: "reservation", id: job.reservation })?.settler;
  return settler ? { ...job, spoolBox: settler } : job;
}

/** A live job as the API shows it, with its price at `printer`, or at the cheapest of its queue. */
export function jobView(
  deps: Core & Pick<JobsContext, "away" | "deletions" | "printers">,
  job: Job,
  language: Language,
  printer?: PrinterName,
): JobView {
  const held = isHeld(job);
  const at = printer === undefined ? {} : { printer };
  const quote =
    held && job.document?.facts ? deps.accounting.query({ name: "quote", job: job.id, ...at }) : undefined;
  const away = deps.away(held ? job : atSettler(deps, job));
  const refusal = job.document?.problem ? refuse(job.document.problem) : isRefusal(quote) ? quote : undefined;
  return {
    ...described(deps, job),
    held,
    ...(isToBeDeleted(deps, job) ? { deleting: true as const } : {}),
    ...counted(job),
    ...(away ? { away } : {}),
    ...(quote && !isRefusal(quote)
      ? {
          price: quote.total,
          impressions: quote.impressions,
          impressionsColor: quote.impressionsColor,
          sheets: quote.sheets,
        }
      : {}),
    ...(refusal ? { problem: refusal.refused, sentence: sentence(language, refusal, deps.currency) } : {}),
    ...standstill(deps, job, language),
  };
}

/** Reasons of a stopped printer: they explain why its job does not print. */
function standstill(
  { printers }: Pick<JobsContext, "printers">,
  { state, printer }: Job,
  language: Language,
): Pick<JobView, "state" | "sentence"> | undefined {
  const seen = state === "processing" && printer !== undefined ? printers.condition(printer) : undefined;
  if (seen?.state !== "stopped") return undefined;
  const reasons = standstillSentence(language, seen.reasons);
  return { state: "processing-stopped", sentence: say(language, "screen.stopped", { reasons }) };
}

/** Facts that are known without a price: an unclaimed job has none, but has pages. */
function counted({ document, ticket }: Job): Pick<JobView, "impressions" | "impressionsColor"> | undefined {
  if (!document?.facts) return undefined;
  const facts = document.facts;
  const copies = copiesOf(facts, ticket);
  const colored = tallyOfCopy(facts, ticket).reduce((sum, { color, count }) => sum + (color ? count : 0), 0);
  return { impressions: impressionsInCopy(facts, ticket) * copies, impressionsColor: colored * copies };
}

/** A job that has just ended, before the ledger has it. Only its row knows the activity that was charged. */
export const justEndedView = (
  deps: Core,
  { job: { activity: _named, ...job }, review, ...how }: EndedJob,
): JobView => ({
  ...described(deps, job),
  held: false,
  ...how,
  ...toReview(deps, job.id, job.reservation, review),
});

const toReview = (
  { books }: Core,
  job: JobId,
  reservation?: ReservationId,
  review?: string,
): Pick<JobView, "review"> => (review === undefined || books.isLookedAt(job, reservation) ? {} : { review });

/** An ended job as the API shows it, from its row in the ledger. */
export const endedView = (
  deps: Core,
  { job, ended, at, queue, title, named, strength, ...row }: JobRow,
): JobView => ({
  id: job,
  number: row.number,
  ...boxOf(deps, row.spoolBox),
  queue,
  title,
  state: ended,
  reasons: [],
  held: false,
  named,
  strength,
  endedAt: at,
  impressions: row.impressions,
  impressionsColor: row.impressionsColor,
  sheets: row.sheets,
  charged: row.charged,
  ...(row.service === undefined || row.service === "print" ? {} : { service: row.service }),
  ...(row.report?.saved ? { saved: amountsOf(row.report.saved) } : {}),
  ...defined({
    login: row.login,
    printer: row.printer,
    price: row.price,
    activity: row.activity,
    namedActivity: row.namedActivity,
    fields: row.fields,
    expected: row.expected,
    reason: row.reason,
  }),
  ...endedBy({ ...row, ended }),
  ...(row.verified === false ? { unproven: true } : {}),
  ...toReview(deps, job, row.reservation, row.review),
});

const amountsOf = (saved: Savings): NonNullable<JobView["saved"]> =>
  Object.fromEntries(Object.entries(saved).map(([cause, { amount }]) => [cause, amount]));

/** Name of the actor who deleted or stopped it, or who printed it for its owner. */
function endedBy(
  row: Pick<JobRow, "ended" | "impressions" | "by" | "evidence" | "stopper" | "login">,
): Pick<JobView, "by"> {
  const { ended, impressions, by, login } = row;
  const releaser = by.kind === "user" && by.name !== login ? by : undefined;
  const who = ended === "canceled" && impressions === 0 ? by : (stopperOf(row) ?? releaser);
  return who === undefined || who.kind === "box" ? {} : { by: who.name };
}

function described(deps: Core, job: Job): Omit<JobView, "held"> {
  const owner =
    job.sender.user === undefined ? undefined : deps.accounting.query({ name: "user", id: job.sender.user });
  const { document } = job;
  const copyOn = job.copy && deps.accounting.query({ name: "box", id: job.copy })?.name;
  return {
    id: job.id,
    number: job.number,
    ...boxOf(deps, job.spoolBox),
    queue: job.queue,
    title: isUnowned(job) ? "" : job.title,
    state: job.state,
    reasons: [...job.reasons],
    named: job.sender.named,
    strength: job.sender.strength,
    createdAt: job.createdAt,
    address: job.sender.station ?? job.sender.address,
    copies: job.ticket.copies * (document?.facts?.copiesInside ?? 1),
    ...(owner ? { login: owner.login } : {}),
    ...(copyOn ? { copyOn } : {}),
    ...defined({ printer: job.printer, activity: job.activity, fields: job.fields }),
    ...(document ? { format: document.format, bytes: document.bytes } : {}),
  };
}

/** An extra field of jobs as the API shows it. */
export const fieldView = ({ name, title, required = false, choices }: JobField): JobFieldView => ({
  name,
  title,
  required,
  ...defined({ choices: choices && [...choices] }),
});
