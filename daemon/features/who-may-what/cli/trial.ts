// Command `trial`.
import { type Context, choice, command, flag, numeric, text, usageError } from "#cli/declare.ts";
import { parsePurse } from "#cli/purses.ts";
import { trialSizes } from "#domain/jobs/release-step.ts";
import { parseTimestamp } from "#runtime/clock.ts";
import { momentOf } from "#runtime/days.ts";
import type { TrialView } from "../routes/trial.ts";

export const trialCommands = command("trial <login>", {
  options: {
    printer: text("cli.option.trial-printer").bare().required(),
    pages: numeric("cli.option.trial-pages").bare(),
    color: numeric("cli.option.trial-color").bare().default(0).as("colorPages"),
    size: choice(trialSizes, "cli.option.trial-size").bare().default("a4"),
    "two-sided": flag("cli.option.trial-two-sided"),
    copies: numeric("cli.option.trial-copies").bare().default(1),
    at: text("cli.option.trial-at").bare().parse(parseTime),
    queue: text("cli.option.trial-queue").bare(),
    title: text("cli.option.trial-title").bare(),
    activity: text("cli.option.trial-activity").bare(),
    payer: text("cli.option.trial-payer").bare().parse(parsePurse).as("purse"),
  },
  route: "POST /api/v1/limits/trial",
  input: ({ twoSided, ...job }) => ({
    ...job,
    pages: job.pages ?? Math.max(1, job.colorPages),
    sides: twoSided ? ("two-sided-long-edge" as const) : ("one-sided" as const),
  }),
  show: (_, trial) => formatTrial(trial),
});

/** Reads a date with a time. Without an offset, it is in the place's time zone. */
async function parseTime(text: string, { client }: Context): Promise<number> {
  const isLocal = /[T ][\d:.]+$/.test(text);
  const at = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d/.test(text)
    ? parseTimestamp(isLocal ? `${text}Z` : text)
    : Number.NaN;
  if (Number.isNaN(at)) throw usageError("cli.usage.trial-at", { text });
  return isLocal ? momentOf(at, await client.fetchZone()) : at;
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
