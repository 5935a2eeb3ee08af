// Releases a job from the command line, and waits for its end.
import { BoxUnreachable, ProblemAnswer } from "../../../cli/client.ts";
import type { Cli, Context, Output } from "../../../cli/context.ts";
import { parsePurseArgument } from "../../../cli/purses.ts";
import { defined } from "../../../domain/defined.ts";
import { type Language, say } from "../../../words/index.ts";
import { purseLabel } from "../../../words/purses.ts";
import { reviewSentence } from "../../../words/reasons.ts";
import type { JobView } from "../routes/jobs.ts";

/** The box polls the printer about once a second, so polling faster would show nothing new. */
const pollIntervalMs = 500;
/**
 * How long `job release` waits: enough for a long job on a slow printer. After that, printing continues and
 * `job show` gives the result.
 */
const releaseWaitMs = 15 * 60_000;

export const withReleaseOptions = (y: Cli, language: Language) =>
  y
    .positional("id", { type: "string", demandOption: true })
    .option("printer", {
      type: "string",
      demandOption: true,
      requiresArg: true,
      describe: say(language, "cli.option.printer"),
    })
    .option("activity", {
      type: "string",
      requiresArg: true,
      describe: say(language, "cli.option.job-activity"),
    })
    .option("purse", {
      type: "string",
      requiresArg: true,
      describe: say(language, "cli.option.purse"),
    })
    .option("pay", { type: "boolean", default: false, describe: say(language, "cli.option.pay") })
    .option("wait", { type: "boolean", default: true, describe: say(language, "cli.option.wait") });

interface ReleaseOrder {
  readonly printer: string;
  readonly activity?: string | undefined;
  readonly purse?: string | undefined;
  readonly pay: boolean;
}

/**
 * Releases a job at the price that it has now. A price that a cut has raised is accepted only with `pay`. Offered
 * pages depend on the activity and the purse, so the price is not known before they are set.
 */
async function requestRelease(context: Context, { id, price, offer }: JobView, order: ReleaseOrder) {
  const { printer, activity, pay } = order;
  const purse = order.purse === undefined ? undefined : parsePurseArgument(context, order.purse);
  const request = (shown: number | undefined) =>
    context.client.call("POST /api/v1/jobs/{job}/release", {
      params: { job: id },
      body: { printer, ...defined({ shown, activity, purse }) },
      once: context.newKey(),
    });
  try {
    return await request(offer?.cutOff || (activity ?? purse) !== undefined ? undefined : price);
  } catch (error) {
    const { cutOff, total } = (error instanceof ProblemAnswer && error.problem.with) || {};
    if (!pay || cutOff === undefined || typeof total !== "number") throw error;
    return request(total);
  }
}

/** Releases a job and, with `wait`, polls until it ends, because its cost is known only then. */
export async function release(
  context: Context,
  before: JobView,
  order: ReleaseOrder,
  wait: boolean,
): Promise<Output> {
  const { language, client, io } = context;
  const job = before.id;
  const { printer } = order;
  const reserved = await requestRelease(context, before, order);
  const value = { ...before, ...reserved };
  if (!wait)
    return {
      value,
      lines: [say(language, "cli.job-released", { printer, reserved: context.money(reserved.reserved) })],
    };
  const deadline = io.clock.monotonic() + releaseWaitMs;
  let lastStop: string | undefined;
  while (io.clock.monotonic() < deadline) {
    const current = await client.call("GET /api/v1/jobs/{job}", { params: { job }, query: {} });
    if (current.endedAt !== undefined) return formatEndedJob(context, current);
    if (current.held) return { value: current, lines: [say(language, "cli.job-held-again")], code: 1 };
    // A stopped printer keeps the job for minutes, so say why nothing happens.
    const stop = current.state === "processing-stopped" ? current.sentence : undefined;
    if (stop !== undefined && stop !== lastStop)
      io.stderr.write(`${stop} ${say(language, "cli.rest.waiting", { number: formatJobNumber(before) })}\n`);
    lastStop = stop;
    await io.clock.sleep(pollIntervalMs);
  }
  return { value, lines: [say(language, "cli.job-still-printing", { number: formatJobNumber(before) })] };
}

/**
 * Rethrows a lost connection as an error that says the outcome is unknown. The request to release the job
 * might have reached the box, and pages might have been printed.
 */
export function rethrowAsUnknownOutcome(error: unknown): never {
  const gone = error instanceof BoxUnreachable && error.how !== "stranger";
  throw gone ? new BoxUnreachable("meanwhile", { where: error.where, cause: error }) : error;
}

function formatEndedJob(context: Context, job: JobView): Output {
  const lines = [
    say(context.language, "cli.job-printed", {
      n: job.impressions ?? 0,
      charged: context.money(job.charged ?? 0),
    }),
  ];
  if (job.purse !== undefined)
    lines.push(say(context.language, "purse.paid-by", { payer: purseLabel(context.language, job.purse) }));
  if (job.review !== undefined) lines.push(describeReview(context.language, job.review));
  return { value: job, lines, code: job.state === "completed" ? 0 : 1 };
}

/** Translates the reason for a review. An unknown reason is shown as it is. */
export const describeReview = (language: Language, review: string): string =>
  reviewSentence(language, review) ?? review;

/** Formats a job's number as users type it: `12`, or `12@box` for another box's job. */
export const formatJobNumber = ({ number, box }: JobView): string =>
  box === undefined ? String(number) : `${number}@${box}`;
