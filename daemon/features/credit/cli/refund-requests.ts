// Command `refund`: lists and decides the refunds that users ask for.

import type { Cli, Context, RunCommand } from "../../../cli/context.ts";
import { type Language, say } from "../../../words/index.ts";
import { describeDecision } from "../../../words/refunds.ts";

export const refundCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("refund", say(language, "cli.help.refund"), (refund) => refundVerbs(refund, run, language));

const refundVerbs = (refund: Cli, run: RunCommand, language: Language): Cli => {
  const decide =
    (isGranted: boolean) =>
    async (
      context: Context,
      { reservation, pages, reason }: { reservation: string; pages?: string | undefined; reason: string },
    ) => {
      const value = await context.client.call("PUT /api/v1/refund-requests/{reservation}", {
        params: { reservation },
        body: {
          reason,
          ...(isGranted ? (pages === undefined ? {} : { pages: Number(pages) }) : { amount: 0 }),
        },
      });
      const { login, decision } = value;
      const amount = context.money(decision?.amount ?? 0);
      if (decision?.granted)
        return {
          value,
          lines: [say(context.language, "cli.job-refunded-pages", { n: decision.pages ?? 0 })],
        };
      return {
        value,
        lines: [
          isGranted
            ? say(context.language, "cli.refund-decided", { login, amount })
            : say(context.language, "cli.refund-refused", { login }),
        ],
      };
    };
  const withRequestOptions = (y: Cli) =>
    y.positional("reservation", { type: "string", demandOption: true }).option("reason", {
      type: "string",
      demandOption: true,
      requiresArg: true,
      describe: say(language, "cli.option.reason"),
    });
  return refund
    .command(
      "list",
      say(language, "cli.help.refund.list"),
      (y) => y,
      run(async (context) => {
        const value = await context.client.call("GET /api/v1/refund-requests", {});
        const rows = value.requests.map((request) => [
          request.login,
          say(context.language, "refunds.pages", { n: request.pages, printed: request.printed }),
          context.money(request.amount),
          describeDecision({ language: context.language, money: (amount) => context.money(amount) }, request),
          request.reason,
          request.reservation,
        ]);
        return {
          value,
          lines:
            rows.length === 0 ? [say(context.language, "cli.no-refunds")] : rows.map((row) => row.join("  ")),
        };
      }),
    )
    .command(
      "give <reservation>",
      say(language, "cli.help.refund.give"),
      (y) =>
        withRequestOptions(y).option("pages", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.refund-pages"),
        }),
      run(decide(true)),
    )
    .command(
      "refuse <reservation>",
      say(language, "cli.help.refund.refuse"),
      withRequestOptions,
      run(decide(false)),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));
};
