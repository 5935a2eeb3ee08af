// The `payment` subcommands for cases that need an administrator: reviewing problem payments (findings) and
// reversing payments by hand.

import { parseAmountArgument } from "../../../cli/amounts.ts";
import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { defined } from "../../../domain/defined.ts";
import { type Language, say } from "../../../words/index.ts";

const withReason = (y: Cli, language: Language) =>
  y.option("reason", {
    type: "string",
    demandOption: true,
    requiresArg: true,
    describe: say(language, "cli.option.payment-reason"),
  });

export const findingVerbs = (payment: Cli, run: RunCommand, language: Language): Cli =>
  payment
    .command(
      "reverse <payment> <total>",
      say(language, "cli.help.payment.reverse"),
      (y) =>
        withReason(y, language)
          .positional("payment", { type: "string", demandOption: true })
          .positional("total", { type: "string", demandOption: true }),
      run(async (context, { payment, total: typed, reason }) => {
        const total = parseAmountArgument(context, typed);
        const value = await context.client.call("POST /api/v1/payments/{payment}/reversal", {
          params: { payment },
          body: { total, reason },
        });
        const facts = { payment, total: context.money(total), balance: context.money(value.balance) };
        return { value, lines: [say(context.language, "cli.payment-reversed", facts)] };
      }),
    )
    .command("findings", say(language, "cli.help.payment.findings"), (y) => y, run(listFindings))
    .command(
      "settle <finding>",
      say(language, "cli.help.payment.settle"),
      (y) =>
        withReason(y, language)
          .positional("finding", { type: "string", demandOption: true })
          .option("credit", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.payment-credit"),
          })
          .option("amount", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.payment-amount"),
          }),
      run(async (context, { finding, credit: login, amount, reason }) => {
        const body = {
          reason,
          ...defined({
            login,
            amount: amount === undefined ? undefined : parseAmountArgument(context, amount),
          }),
        };
        const value = await context.client.call("POST /api/v1/payment-findings/{finding}/settlement", {
          params: { finding },
          body,
        });
        const { language } = context;
        const line =
          login === undefined
            ? say(language, "payments.settle.dismissed")
            : say(language, "payments.settle.credited", { login });
        return { value, lines: [line] };
      }),
    );

async function listFindings(context: Context): Promise<Output> {
  const { language } = context;
  const value = await context.client.call("GET /api/v1/payment-findings", { query: { limit: 2_000 } });
  const head = (
    [
      "payments.at",
      "payments.findings.problem",
      "payments.person",
      "payments.amount",
      "payments.reference",
    ] as const
  ).map((key) => say(language, key));
  const rows = value.findings.map(
    ({ id, at, kind, login = "", amount, reversed, detail = "", reference, payment }) => [
      context.date(at),
      say(language, `payments.finding.${kind}`),
      login,
      [
        amount === undefined ? detail : context.money(amount),
        ...(reversed ? [say(language, "payments.reversed", { amount: context.money(reversed) })] : []),
      ].join(", "),
      reference ?? payment,
      id,
    ],
  );
  return {
    value,
    lines:
      rows.length === 0 ? [say(language, "cli.no-payment-findings")] : formatTable([...head, "ID"], rows),
  };
}
