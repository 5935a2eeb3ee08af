// Commands `job`: waiting, printing and ended jobs.

import { readAllPages } from "../../../cli/all-pages.ts";
import { parseAmountArgument } from "../../../cli/amounts.ts";
import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { toPrinterAndDayQuery, withPrinterAndDay } from "../../../cli/filter-options.ts";
import { type Align, formatPairs, formatTable } from "../../../cli/text-columns.ts";
import { defined } from "../../../domain/defined.ts";
import { jobEnds } from "../../../domain/money/ledger.ts";
import type { Key } from "../../../words/en.ts";
import { type Language, say } from "../../../words/index.ts";
import { purseLabel } from "../../../words/purses.ts";
import { restSentences } from "../../../words/rest.ts";
import { fill } from "../../../words/say.ts";
import type { JobView } from "../routes/jobs.ts";
import { jobLabel } from "./labels.ts";
import { withRechargeCommand } from "./charge-move.ts";
import {
  describeReview,
  formatJobNumber,
  release,
  rethrowAsUnknownOutcome,
  withReleaseOptions,
} from "./release.ts";
import { withRerouteCommand } from "./rerouting.ts";
import { withContinueCommand } from "./rests.ts";

export const jobCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("job", say(language, "cli.help.job"), (job) =>
    [withContinueCommand, withRerouteCommand, withRechargeCommand]
      .reduce<Cli>((cli, add) => add(cli, run, language), job)
      .command(
        "list",
        say(language, "cli.help.job.list"),
        (y) =>
          withPrinterAndDay(y, language)
            .option("state", { choices: jobEnds, describe: say(language, "cli.option.ended-as") })
            .option("held", { type: "boolean", describe: say(language, "cli.option.held") })
            .option("unclaimed", { type: "boolean", describe: say(language, "cli.option.unclaimed") })
            .option("ended", {
              type: "boolean",
              describe: say(language, "cli.option.ended"),
              conflicts: ["held", "unclaimed"],
            })
            .option("review", {
              type: "boolean",
              describe: say(language, "cli.option.review"),
              conflicts: ["held", "unclaimed"],
            })
            .option("user", {
              type: "string",
              requiresArg: true,
              describe: say(language, "cli.option.user"),
            }),
        run(async (context, { held, unclaimed, ended, review, user, state, printer, day }) => {
          const query = {
            ...(held ? { held } : {}),
            ...(unclaimed ? { unclaimed } : {}),
            ...(ended ? { ended } : {}),
            ...(review ? { review } : {}),
            ...defined({ user, state }),
            ...toPrinterAndDayQuery(context, { printer, day }),
          };
          const hasEnded = ended || review || state !== undefined;
          // The jobs that have ended are those of years, so only the newest page of them is read.
          const found = hasEnded
            ? await context.client.call("GET /api/v1/jobs", { query: { ...query, limit: 1000 } })
            : await readLiveJobs(context, query);
          return {
            value: found,
            lines: formatJobList(context, found.jobs, found.total, hasEnded ? endedColumns : liveColumns),
          };
        }),
      )
      .command(
        "show <id>",
        say(language, "cli.help.job.show"),
        withId,
        run(async (context, { id }) => {
          const found = await context.client.call("GET /api/v1/jobs/{job}", {
            params: { job: id },
            query: {},
          });
          return { value: found, lines: formatJobDetails(context, found) };
        }),
      )
      .command(
        "release <id>",
        say(language, "cli.help.job.release"),
        (y) => withReleaseOptions(y, language),
        run(async (context, { id, wait, ...order }) => {
          const { printer } = order;
          const job = await context.client.call("GET /api/v1/jobs/{job}", {
            params: { job: id },
            query: { printer },
          });
          return release(context, job, order, wait).catch(rethrowAsUnknownOutcome);
        }),
      )
      .command(
        "delete <id>",
        say(language, "cli.help.job.delete"),
        (y) =>
          withId(y).option("reason", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.reason"),
          }),
        run(async (context, { id, reason }) => {
          const value = await context.client.call("DELETE /api/v1/jobs/{job}", {
            params: { job: id },
            query: reason === undefined ? {} : { reason },
          });
          return { value, lines: [value.sentence ?? say(context.language, "cli.job-deleted")] };
        }),
      )
      .command(
        "stop <id>",
        say(language, "cli.help.job.stop"),
        withId,
        run(async (context, { id }) => {
          const value = await context.client.call("POST /api/v1/jobs/{job}/stop", { params: { job: id } });
          return { value, lines: [value.sentence ?? ""] };
        }),
      )
      .command(
        "assign <id> <login>",
        say(language, "cli.help.job.assign"),
        (y) =>
          withId(y)
            .positional("login", { type: "string", demandOption: true })
            .option("reason", {
              type: "string",
              demandOption: true,
              requiresArg: true,
              describe: say(language, "cli.option.reason"),
            }),
        run(async (context, { id, login, reason }) => {
          const value = await context.client.call("POST /api/v1/jobs/{job}/assignment", {
            params: { job: id },
            body: { login, reason },
          });
          return {
            value,
            lines: [say(context.language, "cli.job-assigned", { number: formatJobNumber(value), login })],
          };
        }),
      )
      .command(
        "move <id>",
        say(language, "cli.help.job.move"),
        (y) =>
          withId(y).option("printer", {
            type: "string",
            demandOption: true,
            requiresArg: true,
            describe: say(language, "cli.option.printer"),
          }),
        run(async (context, { id, printer }) => {
          const value = await context.client.call("POST /api/v1/jobs/{job}/queue", {
            params: { job: id },
            body: { printer },
          });
          return {
            value,
            lines: [say(context.language, "acts.job.moved.printer", { title: value.title, printer })],
          };
        }),
      )
      .command(
        "refund <id>",
        say(language, "cli.help.job.refund"),
        (y) =>
          withId(y)
            .option("amount", {
              type: "string",
              requiresArg: true,
              describe: say(language, "cli.option.refund-amount"),
            })
            .option("pages", {
              type: "string",
              requiresArg: true,
              describe: say(language, "cli.option.refund-pages"),
            })
            .option("color", {
              type: "string",
              requiresArg: true,
              describe: say(language, "cli.option.refund-color"),
            })
            .option("reason", {
              type: "string",
              demandOption: true,
              requiresArg: true,
              describe: say(language, "cli.option.reason"),
            }),
        run(refundJob),
      )
      .command(
        "approve <id>",
        say(language, "cli.help.job.approve"),
        withId,
        run(async (context, { id }) => {
          const value = await context.client.call("PUT /api/v1/jobs/{job}/approval", { params: { job: id } });
          return { value, lines: [say(context.language, "cli.job-approved", { number: id })] };
        }),
      )
      .demandCommand(1, say(language, "cli.usage.verb")),
  );

const withId = (y: Cli) => y.positional("id", { type: "string", demandOption: true });

interface Column {
  readonly head: Key;
  readonly align?: Align;
  readonly cell: (job: JobView, context: Context) => string;
}

const liveColumns: readonly Column[] = [
  { head: "cli.head.number", align: "right", cell: formatJobNumber },
  { head: "thing.user", cell: (job) => job.login ?? `(${job.named})` },
  {
    head: "cli.head.title",
    cell: (job, { language }) =>
      shortenTitle(job.title) + (job.part ? ` (${say(language, "rest.short")})` : ""),
  },
  { head: "cli.head.pages", align: "right", cell: (job) => String(job.impressions ?? "") },
  { head: "cli.head.price", align: "right", cell: (job, context) => formatPrice(context, job) },
  { head: "thing.queue", cell: (job) => job.queue },
  { head: "cli.head.state", cell: (job, { language, client }) => jobLabel(language, job, client.zone) },
];
const endedColumns: readonly Column[] = [
  ...liveColumns,
  { head: "cli.head.ended", cell: (job, context) => context.date(job.endedAt ?? 0) },
  {
    head: "cli.head.review",
    cell: (job, { language }) => (job.review === undefined ? "" : describeReview(language, job.review)),
  },
];

async function readLiveJobs({ client }: Context, query: object): Promise<{ jobs: JobView[]; total: number }> {
  const pages = await readAllPages((paging) =>
    client.call("GET /api/v1/jobs", { query: { ...query, ...paging } }),
  );
  const jobs = pages.flatMap((page) => page.jobs);
  return { jobs, total: jobs.length };
}

function formatJobList(
  context: Context,
  jobs: readonly JobView[],
  total: number,
  columns: readonly Column[],
): string[] {
  const { language } = context;
  if (jobs.length === 0) return [say(language, "cli.no-jobs")];
  return [
    ...formatTable(
      columns.map(({ head }) => fill(language, head, {})),
      jobs.map((job) => columns.map(({ cell }) => cell(job, context))),
      columns.map(({ align }) => align ?? "left"),
    ),
    ...(total > jobs.length ? [say(language, "cli.and-more", { n: total - jobs.length })] : []),
  ];
}

/**
 * Formats a job's price, or else the amount charged for it. This also works for jobs on a tracked queue,
 * which are only recorded and never held.
 */
function formatPrice(context: Context, job: JobView): string {
  const amount = job.price ?? job.charged;
  return amount === undefined ? "" : context.money(amount);
}

/** Titles are cut to this length, so that a line of the list fits a terminal. */
const maxTitleLength = 40;
const shortenTitle = (title: string): string =>
  title.length > maxTitleLength ? `${title.slice(0, maxTitleLength - 1)}…` : title;

function formatJobDetails(context: Context, job: JobView & { readonly givenBack?: number }): string[] {
  const { language } = context;
  return formatPairs([
    [say(language, "cli.head.number"), formatJobNumber(job)],
    ["ID", job.id],
    job.watermark === undefined ? undefined : [say(language, "admin.job.watermark"), job.watermark],
    [say(language, "cli.head.title"), job.title],
    [say(language, "thing.user"), job.login ?? `(${job.named})`],
    [say(language, "thing.queue"), job.queue],
    [say(language, "cli.head.state"), jobLabel(language, job, context.client.zone)],
    job.createdAt === undefined ? undefined : [say(language, "cli.head.since"), context.date(job.createdAt)],
    job.endedAt === undefined ? undefined : [say(language, "cli.head.ended"), context.date(job.endedAt)],
    job.printer === undefined ? undefined : [say(language, "thing.printer"), job.printer],
    job.activity === undefined ? undefined : [say(language, "admin.job.activity"), job.activity],
    job.namedActivity === undefined
      ? undefined
      : [say(language, "admin.job.named-activity"), job.namedActivity],
    job.impressions === undefined ? undefined : [say(language, "cli.head.pages"), String(job.impressions)],
    job.price === undefined ? undefined : [say(language, "cli.head.price"), context.money(job.price)],
    job.offered && [say(language, "offer.column"), context.money(job.offered.amount)],
    job.charged === undefined ? undefined : [say(language, "money.charge"), context.money(job.charged)],
    job.purse && [say(language, "move.paid-by"), purseLabel(language, job.purse)],
    job.givenBack === undefined ? undefined : [say(language, "money.refund"), context.money(job.givenBack)],
    job.restJob === undefined ? undefined : [say(language, "rest.short"), job.restJob],
    job.rest && ["!", restSentences(context, job.rest).join(" ")],
    job.sentence === undefined ? undefined : ["!", job.sentence],
    job.review === undefined ? undefined : ["!", describeReview(language, job.review)],
  ]);
}

interface RefundOptions {
  readonly id: string;
  readonly amount?: string | undefined;
  readonly pages?: string | undefined;
  readonly color?: string | undefined;
  readonly reason: string;
}

async function refundJob(
  context: Context,
  { id, amount, pages, color, reason }: RefundOptions,
): Promise<Output> {
  const count = (typed: string | undefined): number | undefined =>
    typed === undefined ? undefined : Number(typed);
  const size = defined({
    amount: amount === undefined ? undefined : parseAmountArgument(context, amount),
    pages: count(pages),
    colorPages: count(color),
  });
  const value = await context.client.call("PUT /api/v1/jobs/{job}/refund", {
    params: { job: id },
    body: { ...size, reason },
  });
  const { language } = context;
  const lines = [
    ...(value.givenBack > 0
      ? [say(language, "cli.job-refunded", { number: id, amount: context.money(value.givenBack) })]
      : []),
    ...(value.givenBack === 0 || (pages ?? color) !== undefined
      ? [say(language, "cli.job-refunded-pages", { n: value.pages })]
      : []),
  ];
  return { value, lines };
}
