// Command `print-approval`: lists the prints that wait for a yes, and answers as an administrator.

import { type Cli, type Context, type Output, type RunCommand, UsageError } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { defined } from "../../../domain/defined.ts";
import { money } from "../../../domain/money/money.ts";
import { type Language, say } from "../../../words/index.ts";

export const printApprovalCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("print-approval", say(language, "cli.help.print-approval"), (verbs) =>
    verbs
      .command("list", say(language, "cli.help.print-approval.list"), (y) => y, run(listRequests))
      .command(
        "approve <request>",
        say(language, "cli.help.print-approval.approve"),
        (y) => withRequest(y, language),
        run((context, { request, reason }) => answerRequest(context, request, true, reason)),
      )
      .command(
        "decline <request>",
        say(language, "cli.help.print-approval.decline"),
        (y) => withRequest(y, language),
        run((context, { request, reason }) => answerRequest(context, request, false, reason)),
      )
      .demandCommand(1, say(language, "cli.usage.verb")),
  );

const withRequest = (y: Cli, language: Language) =>
  y
    .positional("request", {
      type: "string",
      demandOption: true,
      describe: say(language, "cli.option.print-request"),
    })
    .option("reason", { type: "string", requiresArg: true, describe: say(language, "print-approval.word") });

async function listRequests(context: Context): Promise<Output> {
  const { client, language } = context;
  const value = await client.call("GET /api/v1/print-approvals", {});
  const head = (["request", "owner", "pages", "color", "price", "approver"] as const).map((column) =>
    say(language, `print-approval.head.${column}`),
  );
  const rows = value.requests.map(({ job, number, login, approver, ...terms }) => [
    `${job}/${number}`,
    login,
    String(terms.impressions),
    String(terms.impressionsColor),
    context.money(money(terms.price)),
    approver.name ?? say(language, `rule.approver.${approver.kind}`),
  ]);
  const lines =
    rows.length === 0
      ? [say(language, "cli.print-approval.none")]
      : formatTable(head, rows, ["left", "left", "right", "right", "right", "left"]);
  return { value, lines };
}

/** The request is named with its number, so that the answer holds only for the terms that were listed. */
async function answerRequest(
  { client, language }: Context,
  text: string,
  approves: boolean,
  reason: string | undefined,
): Promise<Output> {
  const [, job, number] = /^([\da-f-]{36}(?:-rest\d+)?)\/(\d+)$/.exec(text) ?? [];
  if (job === undefined) throw new UsageError(say(language, "cli.usage.print-request", { text }));
  const value = await client.call("POST /api/v1/print-approvals/{job}", {
    params: { job },
    body: { number: Number(number), approves, ...defined({ reason }) },
  });
  return { value, lines: [say(language, `cli.print-approval.${approves ? "approved" : "declined"}`)] };
}
