// Command `payment`: payments on the web, and the contracts with their providers.
import { readFile } from "node:fs/promises";
import { mentionOlder } from "../../../cli/all-pages.ts";
import { type Cli, type Context, type RunCommand, UsageError } from "../../../cli/context.ts";
import { formatSkippedInput } from "../../../cli/list-files.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { defined } from "../../../domain/defined.ts";
import { type Language, say } from "../../../words/index.ts";
import type { StatementComparison } from "../routes/payments.ts";
import { contractVerbs, withContract } from "./contracts.ts";
import { findingVerbs } from "./payment-findings.ts";

export const paymentCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("payment", say(language, "cli.help.payment"), (payment) =>
    contractVerbs(findingVerbs(paymentVerbs(payment, run, language), run, language), run, language),
  );

const paymentVerbs = (payment: Cli, run: RunCommand, language: Language): Cli =>
  payment
    .command(
      "list",
      say(language, "cli.help.payment.list"),
      (y) =>
        y
          .option("search", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.payment-search"),
          })
          .option("after", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.payment-after"),
          }),
      run(async (context, { search, after }) => {
        const value = await context.client.call("GET /api/v1/payments", {
          query: defined({ search, after }),
        });
        const head = (
          [
            "payments.at",
            "payments.person",
            "payments.amount",
            "payments.state",
            "payments.reference",
          ] as const
        ).map((key) => say(context.language, key));
        const rows = value.payments.map(({ at, login, amount, state, id }) => [
          context.date(at),
          login,
          context.money(amount),
          say(context.language, `pay.state.${state}`),
          id,
        ]);
        return {
          value,
          lines:
            rows.length === 0
              ? [say(context.language, "cli.no-payments")]
              : [...formatTable(head, rows), ...mentionOlder(context.language, value)],
        };
      }),
    )
    .command(
      "ask <payment>",
      say(language, "cli.help.payment.ask"),
      (y) => y.positional("payment", { type: "string", demandOption: true }),
      run(async (context, { payment }) => {
        const value = await context.client.call("POST /api/v1/payments/{payment}/question", {
          params: { payment },
        });
        const state = say(context.language, `pay.state.${value.state}`);
        return { value, lines: [say(context.language, "cli.payment-asked", { payment, state })] };
      }),
    )
    .command(
      "compare <contract> <file>",
      say(language, "cli.help.payment.compare"),
      (y) => withContract(y).positional("file", { type: "string", demandOption: true }),
      run(async (context, { contract, file }) => {
        const document = await readFile(file).catch(() => {
          throw new UsageError(say(context.language, "cli.usage.file", { file }));
        });
        const value = await context.client.call("POST /api/v1/payment-contracts/{contract}/statement", {
          params: { contract },
          document,
        });
        return {
          value,
          lines: formatComparison(context, value),
          code: value.differences.length === 0 ? 0 : 1,
        };
      }),
    );

function formatComparison(
  context: Context,
  { lines, total, differences, refused, others, inCents }: StatementComparison,
): string[] {
  const { language } = context;
  const verdict =
    differences.length === 0
      ? say(language, "payments.statement.same", { n: lines })
      : say(language, "payments.statement.differs", { n: differences.length });
  return [
    ...(lines === 0
      ? [say(language, "payments.statement.none")]
      : [verdict, say(language, "payments.statement.total", { total: context.money(total) })]),
    ...(inCents ? [say(language, "payments.statement.cents")] : []),
    ...(others > 0 ? [say(language, "payments.statement.others", { n: others })] : []),
    ...differences.map(({ kind, payment }) => `${payment}  ${say(language, `payments.difference.${kind}`)}`),
    ...formatSkippedInput(language, [], refused),
  ];
}
