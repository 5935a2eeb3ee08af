// Commands `job`: waiting, printing and ended jobs.

import { readAllPages } from "#cli/all-pages.ts";
import {
  type Answer,
  amount,
  type Column,
  type Context,
  choice,
  command,
  type Fields,
  type Lines,
  noun,
  type Output,
  onlyIfSet,
  reasonOption,
  text,
} from "#cli/declare.ts";
import { printerAndDayOptions } from "#cli/filter-options.ts";
import { flag } from "#cli/options.ts";
import { parsePurse } from "#cli/purses.ts";
import { jobEnds } from "#domain/money/ledger.ts";
import { purseLabel } from "#words/money/purses.ts";
import { restSentences } from "#words/printing/rest.ts";
import { explainReview } from "#words/printing/unpaid-copies.ts";
import type { JobView } from "../routes/jobs.ts";
import { jobLabel } from "./labels.ts";
import {
  findJobToRelease,
  formatJobNumber,
  release,
  releaseOptions,
  rethrowAsUnknownOutcome,
} from "./release.ts";
import { rerouteVerb } from "./rerouting.ts";
import { continueVerb } from "./rests.ts";

export const jobCommands = noun("job", [
  continueVerb,
  rerouteVerb,
  command("recharge <id> <purse>", {
    options: {
      purse: text("cli.option.recharge-purse").parse(parsePurse),
      login: text("cli.option.recharge-login"),
      reason: reasonOption,
    },
    route: "PUT /api/v1/jobs/{job}/payer",
    show: async ({ say, money, language, client }, { from, purse, givenBack, charged }, { id }) => [
      say("move.done", {
        from: purseLabel(language, from),
        to: purseLabel(language, purse),
        givenBack: money(givenBack),
        charged: money(charged),
      }),
      await mentionRest({ say, client }, id),
    ],
  }),
  command("list", {
    options: {
      ...printerAndDayOptions,
      state: choice(jobEnds, "cli.option.ended-as").bare(),
      held: onlyIfSet("cli.option.held"),
      unclaimed: onlyIfSet("cli.option.unclaimed"),
      ended: onlyIfSet("cli.option.ended").with({ conflicts: ["held", "unclaimed"] }),
      review: onlyIfSet("cli.option.review").with({ conflicts: ["held", "unclaimed"] }),
      user: text("cli.option.user"),
    },
    run: (context, { day, ...filter }) => listJobs(context, { ...filter, ...day }),
  }),
  command("show <id>", { route: "GET /api/v1/jobs/{job}", show: formatJobDetails }),
  command("release <id>", {
    options: { ...releaseOptions, resize: flag("cli.option.resize").default(false) },
    async run(context, { id, resize, ...order }) {
      const job = await findJobToRelease(context, id, order.printer);
      const { otherwise = [], asksSize } = job.places?.find(({ printer }) => printer === order.printer) ?? {};
      // A script has nobody to ask, so it only gets the information.
      if (asksSize && !resize && context.io.stdin.isTTY)
        return { value: job, lines: [...otherwise, context.say("cli.job-resize")], code: 1 };
      if (asksSize) context.io.stderr.write(`${otherwise.join(" ")}\n`);
      return release(context, job, order).catch(rethrowAsUnknownOutcome);
    },
  }),
  command("delete <id>", {
    options: { reason: reasonOption },
    route: "DELETE /api/v1/jobs/{job}",
    show: ({ say }, { sentence }) => sentence ?? say("cli.job-deleted"),
  }),
  command("stop <id>", { route: "POST /api/v1/jobs/{job}/stop", show: (_, { sentence }) => sentence ?? "" }),
  command("assign <id> <login>", {
    options: { reason: reasonOption.required() },
    route: "POST /api/v1/jobs/{job}/assignment",
    show: ({ say }, job, { login }) => say("cli.job-assigned", { number: formatJobNumber(job), login }),
  }),
  command("move <id>", {
    options: { printer: text("cli.option.printer").required() },
    route: "POST /api/v1/jobs/{job}/queue",
    done: "acts.job.moved.printer",
  }),
  command("refund <id>", {
    options: {
      amount: amount("cli.option.refund-amount"),
      pages: text("cli.option.refund-pages").parse(Number),
      color: text("cli.option.refund-color").parse(Number).as("colorPages"),
      reason: reasonOption.required(),
    },
    route: "PUT /api/v1/jobs/{job}/refund",
    show: async ({ say, money, client }, { givenBack, lapsed, pages: n }, { id, pages, colorPages }) => [
      givenBack > 0 && say("cli.job-refunded", { number: id, amount: money(givenBack) }),
      lapsed !== undefined && say("admin.job.refund.lapsed", { amount: money(lapsed) }),
      (givenBack === 0 || (pages ?? colorPages) !== undefined) && say("cli.job-refunded-pages", { n }),
      await mentionRest({ say, client }, id),
    ],
  }),
  command("approve <id>", {
    route: "PUT /api/v1/jobs/{job}/approval",
    show: ({ say }, _, { id }) => say("cli.job-approved", { number: id }),
  }),
]);

async function listJobs(context: Context, query: Fields<"GET /api/v1/jobs">): Promise<Output> {
  const { client, say, money, date, list, language } = context;
  const hasEnded = query.ended || query.review || query.state;
  // Ended jobs pile up for years, so only the newest page of them is read.
  const value = hasEnded
    ? await client.call("GET /api/v1/jobs", { query: { ...query, limit: 1000 } })
    : await readLiveJobs(context, query);
  const { jobs, total } = value;
  const endedColumns: Column<JobView>[] = [
    ["cli.head.ended", ({ endedAt = 0 }) => date(endedAt)],
    ["cli.head.review", (job) => explainReview(language, job)],
  ];
  const table = list(jobs, "cli.no-jobs", [
    ["cli.head.number", formatJobNumber, "right"],
    ["thing.user", ({ login, named }) => login ?? `(${named})`],
    ["cli.head.title", ({ title, part }) => shortenTitle(title) + (part ? ` (${say("rest.short")})` : "")],
    ["cli.head.pages", "impressions", "right"],
    // A job on a tracked queue is never held, so it has a charge and no price.
    ["cli.head.price", ({ price, charged }) => money(price ?? charged), "right"],
    ["thing.queue", "queue"],
    ["cli.head.state", (job) => jobLabel(language, job, client.zone)],
    ...(hasEnded ? endedColumns : []),
  ]);
  const more = jobs.length > 0 && total > jobs.length && say("cli.and-more", { n: total - jobs.length });
  return { value, lines: [table, more] };
}

async function readLiveJobs({ client }: Context, query: object): Promise<{ jobs: JobView[]; total: number }> {
  const pages = await readAllPages((paging) =>
    client.call("GET /api/v1/jobs", { query: { ...query, ...paging } }),
  );
  const jobs = pages.flatMap((page) => page.jobs);
  return { jobs, total: jobs.length };
}

/** A job's parts share its number, but each has its own charge. The caller may lack the right to read jobs. */
async function mentionRest({ say, client }: Pick<Context, "say" | "client">, job: string): Promise<Lines> {
  const found = await client.call("GET /api/v1/jobs/{job}", { params: { job } }).catch(() => undefined);
  // If the first part printed nothing, a number has meant the later part that did.
  return (
    found?.restJob !== undefined &&
    found.impressions !== 0 &&
    say("cli.job-rest-apart", { id: found.restJob })
  );
}

/** Titles are cut to this length, so that a line of the list fits a terminal. */
const maxTitleLength = 40;
const shortenTitle = (title: string): string =>
  title.length > maxTitleLength ? `${title.slice(0, maxTitleLength - 1)}…` : title;

function formatJobDetails(context: Context, job: Answer<"GET /api/v1/jobs/{job}">): Lines {
  const { client, money, date, pairs, language } = context;
  return pairs([
    ["cli.head.number", formatJobNumber(job)],
    ["ID", job.id],
    ["admin.job.watermark", job.watermark],
    ["cli.head.title", job.title],
    ["thing.user", job.login ?? `(${job.named})`],
    ["sender.steps", job.senderSteps?.map((step) => context.say(`sender.step.${step}`)).join(" ")],
    ["thing.queue", job.queue],
    ["cli.head.state", jobLabel(language, job, client.zone)],
    ["cli.head.since", date(job.createdAt)],
    ["cli.head.ended", date(job.endedAt)],
    ["thing.printer", job.printer],
    ["admin.job.activity", job.activityCode ?? job.activity],
    ["admin.job.named-activity", job.namedActivity],
    ["cli.head.pages", job.impressions],
    ["cli.head.price", money(job.price)],
    ["offer.column", money(job.offered?.amount)],
    ["money.charge", money(job.charged)],
    ["move.paid-by", job.purse && purseLabel(language, job.purse, job.purseTitle)],
    ["money.refund", money(job.givenBack)],
    ["rest.short", job.restJob],
    ["!", job.rest && restSentences(context, job.rest).join(" ")],
    [
      "!",
      job.places?.[0]?.obstacles?.map(({ sentence }) => sentence).join(" ") ?? job.sentence ?? job.waitReason,
    ],
    ["!", job.colorEstimated && context.say("job.color-estimated")],
    ["!", explainReview(language, job)],
  ]);
}
