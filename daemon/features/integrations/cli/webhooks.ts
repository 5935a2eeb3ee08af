// Command `webhook`: receivers of events about jobs and money.

import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { webhookTopics } from "../../../domain/reports/webhook.ts";
import { type Language, say } from "../../../words/index.ts";
import type { WebhookView } from "../routes/webhooks.ts";
import { parseChoices } from "./arguments.ts";

const withWebhookId = (y: Cli) => y.positional("id", { type: "string", demandOption: true });

const webhookCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli
    .command(
      "add <url>",
      say(language, "cli.help.webhook.add"),
      (y) =>
        y.positional("url", { type: "string", demandOption: true }).option("topics", {
          type: "string",
          requiresArg: true,
          default: "jobs,money",
          describe: say(language, "cli.option.topics"),
        }),
      run(async (context, { url, topics }) => {
        const body = { url, topics: parseChoices(context, topics, webhookTopics) };
        const value = await context.client.call("POST /api/v1/webhooks", { body });
        return { value, lines: [value.secret] };
      }),
    )
    .command(
      "list",
      say(language, "cli.help.webhook.list"),
      (y) => y,
      run(async (context) => {
        const value = await context.client.call("GET /api/v1/webhooks", {});
        const rows = value.webhooks.map((each) => [
          each.id,
          each.url,
          each.topics.join(", "),
          describeWebhookState(context, each),
        ]);
        return {
          value,
          lines: formatTable(
            ["ID", say(context.language, "hook.url"), say(context.language, "hook.topics"), ""],
            rows,
          ),
        };
      }),
    )
    .command("test <id>", say(language, "cli.help.webhook.test"), withWebhookId, run(testWebhook))
    .command(
      "remove <id>",
      say(language, "cli.help.webhook.remove"),
      withWebhookId,
      run(async (context, { id }) => {
        const value = await context.client.call("DELETE /api/v1/webhooks/{hook}", { params: { hook: id } });
        return { value, lines: [say(context.language, "cli.removed", { name: id })] };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

function describeWebhookState(context: Context, { failure }: WebhookView): string {
  const { language } = context;
  if (!failure) return say(language, "hook.works");
  const reason =
    failure.status === undefined
      ? (failure.problem ?? say(language, "hook.no-answer"))
      : `HTTP ${failure.status}`;
  return say(language, "hook.fails", {
    at: context.date(failure.since),
    why: reason,
    next: context.date(failure.next),
  });
}

async function testWebhook({ client, language }: Context, { id }: { readonly id: string }): Promise<Output> {
  const value = await client.call("POST /api/v1/webhooks/{hook}/send", { params: { hook: id }, body: {} });
  const reason =
    value.status === undefined ? (value.problem ?? say(language, "hook.no-answer")) : `HTTP ${value.status}`;
  const line = value.taken
    ? say(language, "hook.taken", { status: value.status ?? "" })
    : say(language, "hook.not-taken", { why: reason });
  return { value, lines: [line], code: value.taken ? 0 : 1 };
}

/** Adds the command `webhook` to the parser. */
export const webhookCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("webhook", say(language, "cli.help.webhook"), (y) => webhookCommands(y, run, language));
