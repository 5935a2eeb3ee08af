// Joins a stopped print, the jobs for its remaining pages, and the pages that came out late into one timeline entry.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { JobId, UserId } from "#domain/ids.ts";
import { firstPartOf, isFirstPart, isLatePages, latePagesIdOf } from "#domain/jobs/job-parts.ts";
import { type JobPhase, phaseOf } from "#domain/jobs/job-phase.ts";
import { countSides } from "#domain/jobs/options/output-order.ts";
import { type JobRow, shownEndOf, type TimelineState } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { summarizeJobMoney } from "#features/credit/index.ts";
import { describeDoubt } from "#features/jobs/index.ts";
import type { TimelineEntry } from "#http/schemas/timeline.ts";
import { formatMoney } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { explainReview } from "#words/printing/unpaid-copies.ts";
import { stopReasonsSentence } from "#words/reasons.ts";

type Part = NonNullable<TimelineEntry["parts"]>[number];

export const timelineStateOf: Readonly<Record<JobPhase, TimelineState>> = {
  incoming: "waiting",
  unowned: "waiting",
  held: "waiting",
  ordered: "waiting",
  deleting: "deleted",
  queued: "printing",
  printing: "printing",
  stopped: "stopped",
  completed: "printed",
  aborted: "not-printed",
  canceled: "deleted",
};

/** Lists the parts of a job that are this user's, if there are several. A rest may have been given to another. */
export function toPartsField(
  core: Core,
  user: UserId,
  { job, restJob }: Pick<JobRow, "job" | "restJob">,
  language: Language,
): Pick<TimelineEntry, "parts"> {
  if (isFirstPart(job) && restJob === undefined) return {};
  const { books, accounting } = core;
  const parts: Part[] = [];
  let id: JobId | undefined = firstPartOf(job);
  while (id !== undefined) {
    const row: JobRow | undefined = books.endedJob(id);
    const late = row?.evidence?.final === "unknown" ? books.endedJob(latePagesIdOf(id)) : undefined;
    for (const ended of [row, late]) if (ended?.user === user) parts.push(toEndedPart(core, ended, language));
    const live = row ? undefined : accounting.query({ name: "job", id });
    if (live?.sender.user === user) {
      const impressions = live.document?.facts && countSides(live.document.facts, live.ticket);
      const state = timelineStateOf[phaseOf(live)];
      parts.push({ job: id, state, ...defined({ printer: live.printer, impressions }) });
    }
    id = row?.restJob;
  }
  return parts.length > 1 && parts.some((part) => part.job === job) ? { parts } : {};
}

/** Says what a later part of a job is. */
export function describePart(
  { job, service = "print", purse }: Pick<JobRow, "job" | "service" | "purse">,
  language: Language,
): string | undefined {
  if (isFirstPart(job)) return undefined;
  if (isLatePages(job)) return say(language, "rest.late");
  if (service === "print") return say(language, "rest.part");
  return say(language, purse === "establishment" ? "rest.run-on" : "rest.beyond-budget");
}

/** Says what was in doubt about a print's pages, unless its printer has reported more since. */
export const explainDoubt = (core: Core, row: JobRow, language: Language): string | undefined =>
  row.review &&
  (describeDoubt(core, row, language).sentence ?? explainReview(language, { review: row.review }));

/** Says what was refunded of a job: its money, or else the pages that went back to a quota. */
export function describeRefund(
  { currency }: Core,
  { givenBack, pagesGivenBack }: ReturnType<typeof summarizeJobMoney>,
  language: Language,
): string | undefined {
  if (givenBack)
    return say(language, "timeline.refunded", { amount: formatMoney(language, money(givenBack), currency) });
  return pagesGivenBack ? say(language, "timeline.refunded.pages", { n: pagesGivenBack }) : undefined;
}

function toEndedPart(core: Core, row: JobRow, language: Language): Part {
  const { job, printer, impressions, charged, reason } = row;
  const cause = isLatePages(job) ? describePart(row, language) : stopReasonsSentence(language, reason);
  const refund = describeRefund(core, summarizeJobMoney(core, row), language);
  const sentence = [cause, explainDoubt(core, row, language), refund].filter(Boolean).join(" · ");
  return {
    job,
    state: shownEndOf(row),
    ...defined({ printer, sentence: sentence || undefined }),
    ...(impressions > 0 ? { impressions, price: charged } : {}),
  };
}
