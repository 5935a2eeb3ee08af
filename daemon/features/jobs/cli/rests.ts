// Command `job continue`, which prints the rest of a stopped job.

import { ProblemAnswer } from "#cli/client.ts";
import { type Context, command, type Fields, flag, numeric } from "#cli/declare.ts";
import { restSentences } from "#words/printing/rest.ts";
import type { JobView } from "../routes/jobs.ts";
import { release, releaseOptions, rethrowAsUnknownOutcome } from "./release.ts";

/** Longer than a box waits for a printer to answer a cancellation. */
const stopWaitMs = 4 * 60_000;

export const continueVerb = command("continue <id>", {
  options: {
    ...releaseOptions,
    page: numeric("cli.option.rest-page"),
    copy: numeric("cli.option.rest-copy"),
    anyway: flag("cli.option.rest-anyway").default(false),
  },
  async run(context, { id, page, copy, anyway, ...order }) {
    const held = await fetchRest(context, id, { printer: order.printer, page, copy });
    const description = restSentences(context, held.rest);
    const options = listMissingOptions(held, anyway).join(" ");
    if (options !== "")
      return { value: held, lines: [description, context.say("cli.rest.repeat", { options })], code: 1 };
    const printed = await release(context, held, order).catch(rethrowAsUnknownOutcome);
    return { ...printed, lines: [description, printed.lines] };
  },
});

/** Lists the options by which a person takes on what the first printer left open. */
const listMissingOptions = ({ rest }: JobView, anyway: boolean): string[] => [
  ...(rest?.suggested ? [`--page ${rest.page}`] : []),
  ...(rest?.suggested && rest.copy ? [`--copy ${rest.copy}`] : []),
  ...(rest?.mayComeOut && !anyway ? ["--anyway"] : []),
];

/** Each request waits a few seconds for the printer. */
async function fetchRest(
  { client, io }: Context,
  job: string,
  body: Fields<"POST /api/v1/jobs/{job}/rest">,
): Promise<JobView> {
  const deadline = io.clock.monotonic() + stopWaitMs;
  for (;;) {
    try {
      return await client.call("POST /api/v1/jobs/{job}/rest", { params: { job }, body });
    } catch (error) {
      const isEarly = error instanceof ProblemAnswer && error.problem.code === "rest-not-ready";
      if (!isEarly || io.clock.monotonic() > deadline) throw error;
    }
  }
}
