// Command `job continue`, which prints the rest of a stopped job.
import { ProblemAnswer } from "../../../cli/client.ts";
import type { Cli, Context, RunCommand } from "../../../cli/context.ts";
import { defined } from "../../../domain/defined.ts";
import { type Language, say } from "../../../words/index.ts";
import { restSentences } from "../../../words/rest.ts";
import type { JobView } from "../routes/jobs.ts";
import { release, rethrowAsUnknownOutcome, withReleaseOptions } from "./release.ts";

/** Longer than a box waits for a printer to answer a cancellation. */
const stopWaitMs = 4 * 60_000;

export const withContinueCommand = (job: Cli, run: RunCommand, language: Language): Cli =>
  job.command(
    "continue <id>",
    say(language, "cli.help.job.continue"),
    (y) =>
      withReleaseOptions(y, language)
        .option("page", {
          type: "number",
          requiresArg: true,
          describe: say(language, "cli.option.rest-page"),
        })
        .option("copy", {
          type: "number",
          requiresArg: true,
          describe: say(language, "cli.option.rest-copy"),
        })
        .option("anyway", {
          type: "boolean",
          default: false,
          describe: say(language, "cli.option.rest-anyway"),
        }),
    run(async (context, { id, page, copy, anyway, wait, ...order }) => {
      const held = await fetchRest(context, id, { printer: order.printer, ...defined({ page, copy }) });
      const description = restSentences(context, held.rest);
      const options = listMissingOptions(held, anyway).join(" ");
      if (options !== "")
        return {
          value: held,
          lines: [...description, say(context.language, "cli.rest.repeat", { options })],
          code: 1,
        };
      const printed = await release(context, held, order, wait).catch(rethrowAsUnknownOutcome);
      return { ...printed, lines: [...description, ...printed.lines] };
    }),
  );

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
  body: { readonly printer: string; readonly page?: number; readonly copy?: number },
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
