// Changes a waiting job's queue, its print settings (the ticket), and its owner's answers to questions such
// as which activity to charge.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { PrinterName, QueueName, UserId } from "#domain/ids.ts";
import { type PageLayout, type Ticket, withLayout } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import { parseRanges } from "#domain/jobs/options/page-ranges.ts";
import { type ChosenPaper, selectablePapers } from "#domain/jobs/paper/paper-size.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { badInput, isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import { findVisitorByCode } from "#features/people/index.ts";
import { withUser } from "#http/find-user.ts";
import type { Call } from "#http/handler.ts";
import { changeJobOptions } from "./print-options-view.ts";
import type { myJobRoutes } from "./routes/my-jobs.ts";

export type JobChanges = Call<(typeof myJobRoutes)["PATCH /api/v1/me/jobs/{job}"]>["body"];

/** Finds to whom an operator gives a job: by login, or else by a visitor's code. */
export function findNewOwner(core: Core, typed: string): UserId | Refusal {
  const user =
    core.accounting.query({ name: "user-by-login", login: typed }) ?? findVisitorByCode(core, typed);
  return user?.id ?? withUser(core, typed, ({ id }) => id);
}

/** Applies an owner's changes to a job's print options, and records their answers to the job's questions. */
export async function changeOwnJob(
  core: Core,
  job: Job,
  changes: JobChanges,
  by: Actor,
): Promise<Job | Refusal> {
  const { activity, purse, agreed, confidential, asSent, fields, options = {}, ...choices } = changes;
  const withOptions = changeJobOptions(core, job, options);
  const changed = isRefusal(withOptions)
    ? withOptions
    : applyTicketChanges({ ...job, ticket: withOptions }, choices);
  if (isRefusal(changed)) return changed;
  const { asSent: before, ...plain } = changed;
  const ticket: Ticket = (asSent ?? before) ? { ...plain, asSent: true } : plain;
  return core.accounting.execute({
    name: "change-job",
    by,
    job: job.id,
    ticket,
    ...defined({ confidential, fields, activity, purse }),
    ...(agreed ? { agreed } : {}),
  });
}

/**
 * Picks a queue from which a job can be printed at `printer`. The job's current queue is preferred, then a
 * pull queue (where jobs wait to be released), then any other. Tracked queues, which only record jobs, are
 * never picked.
 */
export function chooseQueue({ accounting }: Core, job: Job, printer?: PrinterName): QueueName | Refusal {
  if (printer === undefined) return badInput("queue", "too-short", { n: 1 });
  const queues = accounting
    .query({ name: "queues" })
    .filter(({ mode, printers }) => mode !== "tracked" && printers.includes(printer));
  const queue =
    queues.find(({ name }) => name === job.queue) ?? queues.find(({ mode }) => mode === "pull") ?? queues[0];
  return queue?.name ?? notFound("printer", printer);
}

/**
 * Applies the user's changes to a job's print options. Refuses typed page ranges that are malformed or match
 * no page.
 */
function applyTicketChanges(
  { ticket, document }: Job,
  {
    pages,
    layout,
    paper,
    ...change
  }: Partial<Pick<Ticket, "copies" | "color" | "sides" | "finishing">> & {
    pages?: string;
    layout?: PageLayout;
    paper?: "own" | ChosenPaper;
  },
): Ticket | Refusal {
  const changed = { ...withPaper(ticket, paper), ...change };
  const { pageRanges, ...rest } = layout === undefined ? changed : withLayout(changed, layout);
  if (pages === undefined) return pageRanges ? { ...rest, pageRanges } : rest;
  const ranges = parseRanges(pages);
  if (!ranges) return badInput("pages", "page-list");
  const last = document?.facts?.pages.length ?? Number.MAX_SAFE_INTEGER;
  if (ranges.length === 0) return rest;
  return ranges.some(([from]) => from <= last)
    ? { ...rest, pageRanges: ranges }
    : badInput("pages", "too-big", { n: last });
}

function withPaper(ticket: Ticket, paper: "own" | ChosenPaper | undefined): Ticket {
  if (paper === undefined) return ticket;
  const { media: _, ...rest } = ticket;
  return paper === "own" ? rest : { ...rest, media: selectablePapers[paper] };
}
