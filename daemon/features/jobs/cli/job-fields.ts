// Command `job-field`: extra fields that people fill in for a job.

import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { splitList } from "../../../cli/input.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { defined } from "../../../domain/defined.ts";
import { type Language, say } from "../../../words/index.ts";

const withName = (y: Cli) => y.positional("name", { type: "string", demandOption: true });

const fieldCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli
    .command(
      "set <name>",
      say(language, "cli.help.job-field.set"),
      (y) =>
        withName(y)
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
          ...(choices === undefined ? {} : { choices: splitList(choices) }),
        };
        const isNew = fields.every((each) => each.name !== field);
        const all = isNew ? [...fields, after] : fields.map((each) => (each.name === field ? after : each));
        return formatJobFields(
          context,
          await context.client.call("PUT /api/v1/job-fields", { body: { fields: all } }),
        );
      }),
    )
    .command(
      "list",
      say(language, "cli.help.job-field.list"),
      (y) => y,
      run(async (context) =>
        formatJobFields(context, await context.client.call("GET /api/v1/job-fields", {})),
      ),
    )
    .command(
      "remove <name>",
      say(language, "cli.help.job-field.remove"),
      withName,
      run(async (context, { name: field }) => {
        const { fields } = await context.client.call("GET /api/v1/job-fields", {});
        const rest = fields.filter((each) => each.name !== field);
        return formatJobFields(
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

function formatJobFields({ language }: Context, value: Fields): Output {
  const heads = (["field.key", "field.title", "field.required", "field.choices"] as const).map((key) =>
    say(language, key),
  );
  const rows = value.fields.map(({ name: key, title, required, choices = [] }) => [
    key,
    title,
    required ? "✓" : "",
    choices.join(", "),
  ]);
  return { value, lines: formatTable(heads, rows) };
}

/** Adds the command `job-field` to the parser. */
export const jobFieldCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("job-field", say(language, "cli.help.job-field"), (y) => fieldCommands(y, run, language));
