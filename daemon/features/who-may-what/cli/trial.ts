// Command `trial`.

import { type Cli, type Context, type RunCommand, UsageError } from "../../../cli/context.ts";
import { parsePurseArgument } from "../../../cli/purses.ts";
import { defined } from "../../../domain/defined.ts";
import { trialSizes } from "../../../domain/jobs/release-step.ts";
import { parseTimestamp } from "../../../runtime/clock.ts";
import { type Language, say } from "../../../words/index.ts";
import type { TrialView } from "../routes/trial.ts";

export const trialCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(
    "trial <login>",
    say(language, "cli.help.trial"),
    (y) => withTrialOptions(y, language),
    run(async (context, options) => {
      const { login, printer, queue, pages, color, size, copies, title, activity } = options;
      const at = options.at === undefined ? undefined : parseTime(context, options.at);
      const purse = options.payer === undefined ? undefined : parsePurseArgument(context, options.payer);
      const sides = options["two-sided"] ? "two-sided-long-edge" : "one-sided";
      const document = {
        pages: pages ?? Math.max(1, color),
        colorPages: color,
        size,
        sides,
        copies,
      } as const;
      const value = await context.client.call("POST /api/v1/limits/trial", {
        body: { login, printer, ...document, ...defined({ queue, at, title, activity, purse }) },
      });
      return { value, lines: formatTrial(value) };
    }),
  );

const withTrialOptions = (y: Cli, language: Language) =>
  y.positional("login", { type: "string", demandOption: true }).options({
    printer: { type: "string", demandOption: true, describe: say(language, "cli.option.trial-printer") },
    pages: { type: "number", describe: say(language, "cli.option.trial-pages") },
    color: { type: "number", default: 0, describe: say(language, "cli.option.trial-color") },
    size: { choices: trialSizes, default: "a4" as const, describe: say(language, "cli.option.trial-size") },
    "two-sided": { type: "boolean", describe: say(language, "cli.option.trial-two-sided") },
    copies: { type: "number", default: 1, describe: say(language, "cli.option.trial-copies") },
    at: { type: "string", describe: say(language, "cli.option.trial-at") },
    queue: { type: "string", describe: say(language, "cli.option.trial-queue") },
    title: { type: "string", describe: say(language, "cli.option.trial-title") },
    activity: { type: "string", describe: say(language, "cli.option.trial-activity") },
    payer: { type: "string", describe: say(language, "cli.option.trial-payer") },
  });

/** Reads a date with a time. Without an offset, it is in this computer's time zone. */
function parseTime({ language }: Context, text: string): number {
  const at = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d/.test(text) ? parseTimestamp(text) : Number.NaN;
  if (Number.isNaN(at)) throw new UsageError(say(language, "cli.usage.trial-at", { text }));
  return at;
}

const marks = { passed: "✓", asks: "?", refused: "✗" } as const;

function formatTrial({ title, summary, sentence = summary, steps, ways }: TrialView): string[] {
  const width = Math.max(0, ...steps.map((step) => step.title.length));
  return [
    `${title}. ${sentence}`,
    ...steps.map((step) => `  ${marks[step.outcome]} ${step.title.padEnd(width)}  ${step.sentence}`),
    ...ways.map((way) => way.sentence),
  ];
}
