// What the small window still shows once its session has expired. The next person at the computer may read it, so it
// names no person, document, purse or balance.
import { sharedIdleTimeoutMs } from "#domain/access/shared-device.ts";
import { defined } from "#domain/defined.ts";
import type { PrinterName, UserId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { printerDisplayName } from "#http/printer-titles.ts";
import type { EndedJob } from "#state/release/job-index.ts";
import { formatMoney } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { printingKeyOf } from "#words/printing/job-phase.ts";
import { buildMyJobView } from "./my-job-view.ts";
import type { WindowNews } from "./routes/my-jobs.ts";
import type { JobsContext } from "./service.ts";

interface Reader {
  readonly user: UserId;
  readonly address: string;
  readonly language: Language;
}

/** Describes the user's latest job that came or printed in the last quarter of an hour. */
export function findWindowNews(context: JobsContext, reader: Reader): WindowNews | undefined {
  const { accounting, clock } = context;
  const since = clock.now() - sharedIdleTimeoutMs;
  const live = accounting
    .query({ name: "jobs", user: reader.user })
    .findLast(({ createdAt }) => createdAt > since);
  const ended = accounting
    .query({ name: "ended-jobs" })
    .find(
      ({ job, impressions, endedAt }) =>
        job.sender.user === reader.user && impressions > 0 && endedAt > since,
    );
  if (live && live.createdAt >= (ended?.endedAt ?? 0)) return describeLiveJob(context, live, reader);
  return ended && describeEndedJob(context, ended, reader);
}

/** Only the computer that sent a job learns why it waits, as its own print queue does. */
function describeLiveJob(context: JobsContext, job: Job, { address, language }: Reader): WindowNews {
  const view = buildMyJobView(context, job, language, context.printers.conditions());
  const { held, impressions: n, printer = "", question, sentence = question?.sentence } = view;
  const status = held
    ? say(language, "message.waits.subject")
    : say(language, printingKeyOf(view), { printer: printerDisplayName(context, printer as PrinterName) });
  const pages = n === undefined ? say(language, "job.checking") : say(language, "portal.pages", { n });
  const reason = job.sender.address === address ? sentence : undefined;
  return {
    job: job.id,
    tone: sentence === undefined ? "waiting" : "needs",
    status,
    figure: pages,
    ...defined({ reason }),
  };
}

function describeEndedJob(context: JobsContext, ended: EndedJob, { language }: Reader): WindowNews {
  const { job, state, impressions: n, charged } = ended;
  const { printer } = job;
  const isWhole = state === "completed";
  const price = charged > 0 ? [formatMoney(language, charged, context.currency)] : [];
  return {
    job: job.id,
    tone: isWhole ? "ready" : "needs",
    status: say(language, isWhole ? "window.printed" : "window.stopped", {
      printer: printer ? printerDisplayName(context, printer) : "",
    }),
    figure: [...price, say(language, "portal.pages", { n })].join(" · "),
  };
}
