// Command `approval`: large operations that wait for a second administrator, and the thresholds for them.

import { parseAmountArgument } from "../../../cli/amounts.ts";
import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { money } from "../../../domain/money/money.ts";
import { type Language, say } from "../../../words/index.ts";

const approvalCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli
    .command("$0", say(language, "cli.help.approval"), (y) => y, run(listApprovals))
    .command(
      "limits",
      say(language, "cli.help.approval.limits"),
      (y) =>
        y
          .option("amount", {
            type: "string",
            requiresArg: true,
            default: "0",
            describe: say(language, "cli.option.approval-amount"),
          })
          .option("people", {
            type: "string",
            requiresArg: true,
            default: "0",
            describe: say(language, "cli.option.approval-people"),
          }),
      run(async (context, { amount, people }) => {
        const body = { amount: parseAmountArgument(context, amount), people: Number(people) };
        const value = await context.client.call("PUT /api/v1/approvals", { body });
        return { value, lines: [formatApprovalLimits(context, value)] };
      }),
    )
    .command(
      "refuse <id>",
      say(language, "cli.help.approval.refuse"),
      (y) => y.positional("id", { type: "string", demandOption: true }),
      run(async (context, { id }) => {
        const value = await context.client.call("POST /api/v1/approvals/{act}", {
          params: { act: id },
          body: { approved: false },
        });
        return {
          value,
          lines: [say(context.language, "approval.state.refused", { judge: value.judge ?? "" })],
        };
      }),
    );

const formatApprovalLimits = (
  context: Context,
  { amount, people }: { readonly amount: number; readonly people: number },
): string =>
  [
    `${say(context.language, "approval.amount")} ${context.money(money(amount))}`,
    `${say(context.language, "approval.people")} ${people}`,
  ].join(" · ");

async function listApprovals(context: Context): Promise<Output> {
  const { client, language } = context;
  const value = await client.call("GET /api/v1/approvals", {});
  const rows = value.acts.map((act) => [
    act.id,
    say(language, `approval.kind.${act.kind}`),
    act.by,
    String(act.people),
    act.amount === undefined ? "" : context.money(money(act.amount)),
    say(language, `approval.state.${act.state}`, { at: context.date(act.until), judge: act.judge ?? "" }),
  ]);
  return {
    value,
    lines: [
      formatApprovalLimits(context, value.rule),
      ...(rows.length === 0
        ? [say(language, "approval.none")]
        : formatTable(["ID", "", "", "", "", ""], rows)),
    ],
  };
}

/** Adds the command `approval` to the parser. */
export const approvalCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("approval", say(language, "cli.help.approval"), (y) => approvalCommands(y, run, language));
