// Commands `api-key`, `webhook`, `job-field` and `approval`: what other programs may do and hear, and what a second administrator decides.
import type { WebhookView } from "../routes/webhooks.ts";
import { keyScopes } from "../../../domain/api-key.ts";
import { defined } from "../../../domain/defined.ts";
import { money } from "../../../domain/money.ts";
import { webhookTopics } from "../../../domain/webhook.ts";
import { type Language, say } from "../../../words/index.ts";
import { type Cli, type Context, type Output, type RunCommand, Usage } from "../../../cli/context.ts";
import { listed } from "../../../cli/input.ts";
import { amountOf } from "../../../cli/amounts.ts";
import { table } from "../../../cli/table.ts";
import { untilOf } from "../../../cli/until.ts";

export const integrationCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli
    .command("api-key", say(language, "cli.help.api-key"), (keys) => keyCommands(keys, run, language))
    .command("webhook", say(language, "cli.help.webhook"), (hooks) => webhookCommands(hooks, run, language))
    .command("job-field", say(language, "cli.help.job-field"), (fields) =>
      fieldCommands(fields, run, language),
    )
    .command("approval", say(language, "cli.help.approval"), (acts) => approvalCommands(acts, run, language));

const name = (y: Cli) => y.positional("name", { type: "string", demandOption: true });

/** Words of a list that the box knows. */
function known<T extends string>({ language }: Context, text: string, all: readonly T[]): T[] {
  const words = listed(text);
  const found = all.filter((each) => words.includes(each));
  if (found.length < words.length || found.length === 0)
    throw new Usage(say(language, "cli.option.scopes", { scopes: all.join(", ") }));
  return found;
}

const keyCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli
    .command(
      "add <name>",
      say(language, "cli.help.api-key.add"),
      (y) =>
        name(y)
          .option("scopes", {
            type: "string",
            requiresArg: true,
            default: "read",
            describe: say(language, "cli.option.scopes", { scopes: keyScopes.join(", ") }),
          })
          .option("until", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.until"),
          }),
      run(async (context, { name: key, scopes, until }) => {
        const end = until === undefined ? {} : { endsAt: untilOf(context, until) };
        const value = await context.client.call("POST /api/v1/api-keys", {
          body: { name: key, scopes: known(context, scopes, keyScopes), ...end },
        });
        return { value, lines: [value.token] };
      }),
    )
    .command(
      "list",
      say(language, "cli.help.api-key.list"),
      (y) => y,
      run(async (context) => {
        const value = await context.client.call("GET /api/v1/api-keys", {});
        const rows = value.keys.map(({ name: key, scopes, seenAt, endsAt }) => [
          key,
          scopes.join(", "),
          seenAt === undefined ? say(context.language, "key.never") : context.date(seenAt),
          endsAt === undefined ? "" : context.date(endsAt),
        ]);
        const heads = (["key.name", "key.scopes", "key.seen", "key.end"] as const).map((key) =>
          say(context.language, key),
        );
        return { value, lines: table(heads, rows) };
      }),
    )
    .command(
      "end <name>",
      say(language, "cli.help.api-key.end"),
      name,
      run(async (context, { name: key }) => {
        const value = await context.client.call("DELETE /api/v1/api-keys/{key}", { params: { key } });
        return { value, lines: [say(context.language, "cli.removed", { name: key })] };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

const hook = (y: Cli) => y.positional("id", { type: "string", demandOption: true });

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
        const body = { url, topics: known(context, topics, webhookTopics) };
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
          stateOf(context, each),
        ]);
        return {
          value,
          lines: table(
            ["ID", say(context.language, "hook.url"), say(context.language, "hook.topics"), ""],
            rows,
          ),
        };
      }),
    )
    .command("test <id>", say(language, "cli.help.webhook.test"), hook, run(testWebhook))
    .command(
      "remove <id>",
      say(language, "cli.help.webhook.remove"),
      hook,
      run(async (context, { id }) => {
        const value = await context.client.call("DELETE /api/v1/webhooks/{hook}", { params: { hook: id } });
        return { value, lines: [say(context.language, "cli.removed", { name: id })] };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

function stateOf(context: Context, { failure }: WebhookView): string {
  const { language } = context;
  if (!failure) return say(language, "hook.works");
  const why =
    failure.status === undefined
      ? (failure.problem ?? say(language, "hook.no-answer"))
      : `HTTP ${failure.status}`;
  return say(language, "hook.fails", {
    at: context.date(failure.since),
    why,
    next: context.date(failure.next),
  });
}

async function testWebhook({ client, language }: Context, { id }: { readonly id: string }): Promise<Output> {
  const value = await client.call("POST /api/v1/webhooks/{hook}/send", { params: { hook: id }, body: {} });
  const why =
    value.status === undefined ? (value.problem ?? say(language, "hook.no-answer")) : `HTTP ${value.status}`;
  const line = value.taken
    ? say(language, "hook.taken", { status: value.status ?? "" })
    : say(language, "hook.not-taken", { why });
  return { value, lines: [line], code: value.taken ? 0 : 1 };
}

const fieldCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli
    .command(
      "set <name>",
      say(language, "cli.help.job-field.set"),
      (y) =>
        name(y)
          .option("title", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.field-title"),
          })
          .option("required", { type: "boolean", describe: say(language, "cli.option.field-required") })
          .option("choices", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.field-choices"),
          }),
      run(async (context, { name: field, title, required, choices }) => {
        const { fields } = await context.client.call("GET /api/v1/job-fields", {});
        const before = fields.find((each) => each.name === field) ?? {
          name: field,
          title: field,
          required: false,
        };
        const after = {
          ...before,
          ...defined({ title, required }),
          ...(choices === undefined ? {} : { choices: listed(choices) }),
        };
        const isNew = fields.every((each) => each.name !== field);
        const all = isNew ? [...fields, after] : fields.map((each) => (each.name === field ? after : each));
        return fieldLines(
          context,
          await context.client.call("PUT /api/v1/job-fields", { body: { fields: all } }),
        );
      }),
    )
    .command(
      "list",
      say(language, "cli.help.job-field.list"),
      (y) => y,
      run(async (context) => fieldLines(context, await context.client.call("GET /api/v1/job-fields", {}))),
    )
    .command(
      "remove <name>",
      say(language, "cli.help.job-field.remove"),
      name,
      run(async (context, { name: field }) => {
        const { fields } = await context.client.call("GET /api/v1/job-fields", {});
        const rest = fields.filter((each) => each.name !== field);
        return fieldLines(
          context,
          await context.client.call("PUT /api/v1/job-fields", { body: { fields: rest } }),
        );
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

interface Fields {
  readonly fields: readonly {
    readonly name: string;
    readonly title: string;
    readonly required: boolean;
    readonly choices?: readonly string[];
  }[];
}

function fieldLines({ language }: Context, value: Fields): Output {
  const heads = (["field.key", "field.title", "field.required", "field.choices"] as const).map((key) =>
    say(language, key),
  );
  const rows = value.fields.map(({ name: key, title, required, choices = [] }) => [
    key,
    title,
    required ? "✓" : "",
    choices.join(", "),
  ]);
  return { value, lines: table(heads, rows) };
}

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
        const body = { amount: amountOf(context, amount), people: Number(people) };
        const value = await context.client.call("PUT /api/v1/approvals", { body });
        return { value, lines: [limitLine(context, value)] };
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

const limitLine = (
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
      limitLine(context, value.rule),
      ...(rows.length === 0 ? [say(language, "approval.none")] : table(["ID", "", "", "", "", ""], rows)),
    ],
  };
}
