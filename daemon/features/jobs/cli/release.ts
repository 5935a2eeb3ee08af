// Releases a job from the command line, and waits for its end.

import { BoxUnreachable, ProblemAnswer } from "#cli/client.ts";
import {
  type Answer,
  type Arguments,
  type Context,
  flag,
  type Output,
  onlyIfSet,
  parsePairs,
  text,
  texts,
} from "#cli/declare.ts";
import { parsePurse } from "#cli/purses.ts";
import { phaseOfView } from "#domain/jobs/job-phase.ts";
import { purseLabel } from "#words/money/purses.ts";
import { explainReview } from "#words/printing/unpaid-copies.ts";
import type { JobView } from "../routes/jobs.ts";

/** The box polls the printer about once a second, so polling faster would show nothing new. */
const pollIntervalMs = 500;
/**
 * How long `job release` waits: enough for a long job on a slow printer. After that, printing continues and
 * `job show` gives the result.
 */
const releaseWaitMs = 15 * 60_000;

export const releaseOptions = {
  printer: text("cli.option.printer").required(),
  activity: text("cli.option.job-activity"),
  purse: text("cli.option.purse").parse(parsePurse),
  field: texts("cli.option.job-field").with({ nargs: 1 }).parse(parsePairs),
  agree: onlyIfSet("cli.option.agree"),
  pay: flag("cli.option.pay").default(false),
  wait: flag("cli.option.wait").default(true),
};
type ReleaseOrder = Arguments<typeof releaseOptions>;

/** Lists show the rest of a stopped print under that print's number, so a number leads on to the rest. */
export async function findJobToRelease(
  { client }: Context,
  typed: string,
  printer: string,
): Promise<Answer<"GET /api/v1/jobs/{job}">> {
  const find = (job: string) =>
    client.call("GET /api/v1/jobs/{job}", { params: { job }, query: { printer } });
  const isNumber = /^\d+(@|$)/.test(typed);
  let job = await find(typed);
  while (isNumber && job.restJob !== undefined) job = await find(job.restJob);
  return job;
}

/**
 * Releases a job at the price that it has now. A price that a cut has raised is accepted only with `pay`. Offered
 * pages depend on the activity and the purse, so the price is not known before they are set.
 */
async function requestRelease(context: Context, { id, price, offer }: JobView, order: ReleaseOrder) {
  const { printer, activity, purse, pay, field: fields, agree: agreed } = order;
  const request = (shown: number | undefined) =>
    context.client.call("POST /api/v1/jobs/{job}/release", {
      params: { job: id },
      body: { printer, shown, activity, purse, fields, agreed },
      once: context.newKey(),
    });
  try {
    return await request(offer?.cutOff || (activity ?? purse) !== undefined ? undefined : price);
  } catch (error) {
    const { cutOff, total } = (error instanceof ProblemAnswer && error.problem.with) || {};
    if (!pay || cutOff === undefined || total === undefined) throw error;
    return request(total);
  }
}

/** Releases a job and, with `wait`, polls until it ends, because its cost is known only then. */
export async function release(context: Context, before: JobView, order: ReleaseOrder): Promise<Output> {
  const { client, io, say, money } = context;
  const job = before.id;
  const { printer, wait } = order;
  const reserved = await requestRelease(context, before, order);
  const value = { ...before, ...reserved };
  if (!wait)
    return { value, lines: say("cli.job-released", { printer, reserved: money(reserved.reserved) }) };
  const deadline = io.clock.monotonic() + releaseWaitMs;
  let lastStop: string | undefined;
  while (io.clock.monotonic() < deadline) {
    const current = await client.call("GET /api/v1/jobs/{job}", { params: { job }, query: {} });
    if (current.endedAt !== undefined) return formatEndedJob(context, current);
    if (current.held) return { value: current, lines: say("cli.job-held-again"), code: 1 };
    // A stopped printer keeps the job for minutes, so say why nothing happens.
    const stop = phaseOfView(current) === "stopped" ? current.sentence : undefined;
    if (stop !== undefined && stop !== lastStop)
      io.stderr.write(`${stop} ${say("cli.rest.waiting", { number: formatJobNumber(before) })}\n`);
    lastStop = stop;
    await io.clock.sleep(pollIntervalMs);
  }
  return { value, lines: say("cli.job-still-printing", { number: formatJobNumber(before) }) };
}

/**
 * Rethrows a lost connection as an error that says the outcome is unknown. The request to release the job
 * might have reached the box, and pages might have been printed.
 */
export function rethrowAsUnknownOutcome(error: unknown): never {
  const gone = error instanceof BoxUnreachable && error.how !== "stranger";
  throw gone ? new BoxUnreachable("meanwhile", { where: error.where, cause: error }) : error;
}

function formatEndedJob({ say, money, language }: Context, job: JobView): Output {
  const lines = [
    say("cli.job-printed", { n: job.impressions ?? 0, charged: money(job.charged ?? 0) }),
    job.purse && say("purse.paid-by", { payer: purseLabel(language, job.purse) }),
    explainReview(language, job),
  ];
  return { value: job, lines, code: job.state === "completed" ? 0 : 1 };
}

/** Formats a job's number as users type it: `12`, or `12@box` for another box's job. */
export const formatJobNumber = ({ number, box }: JobView): string =>
  box === undefined ? String(number) : `${number}@${box}`;
