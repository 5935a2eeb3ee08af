// Options that say how the credit in a list is booked.
import { type Cli, type Context, UsageError } from "../../../cli/context.ts";
import { type CreditOrigin, creditOrigins } from "../../../domain/money/credit-origin.ts";
import { defined } from "../../../domain/defined.ts";
import { type Language, say } from "../../../words/index.ts";

/** Adds `--credit-as` and `--credit-until`. */
export const withCreditOptions = (y: Cli, language: Language) =>
  y
    .option("credit-as", {
      choices: creditOrigins,
      requiresArg: true,
      describe: say(language, "cli.option.credit-as"),
    })
    .option("credit-until", {
      type: "string",
      requiresArg: true,
      describe: say(language, "cli.option.grant-until"),
    });

interface CreditArguments {
  readonly "credit-as"?: CreditOrigin | undefined;
  readonly "credit-until"?: string | undefined;
}

export const parseCreditOptions = (
  context: Context,
  args: CreditArguments,
): { creditAs?: CreditOrigin; creditUntil?: string } =>
  defined({ creditAs: args["credit-as"], creditUntil: parseDay(context, args["credit-until"]) });

export function parseDay({ language }: Context, text: string | undefined): string | undefined {
  if (text !== undefined && !/^\d{4}-\d\d-\d\d$/.test(text))
    throw new UsageError(say(language, "cli.usage.date", { text }));
  return text;
}
