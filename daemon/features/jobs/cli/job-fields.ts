// Command `job-field`: extra fields that people fill in for a job.
import { type Answer, type Context, command, flag, type Lines, noun, text } from "#cli/declare.ts";
import { splitList } from "#cli/input.ts";
import { defined } from "#domain/defined.ts";

export const jobFieldCommand = noun("job-field", [
  command("set <name>", {
    options: {
      title: text("cli.option.field-title"),
      required: flag("cli.option.field-required"),
      choices: text("cli.option.field-choices").parse(splitList),
    },
    route: "PUT /api/v1/job-fields",
    async input({ name, ...changes }, { client }) {
      const { fields } = await client.call("GET /api/v1/job-fields");
      const before = fields.find((each) => each.name === name);
      const after = { name, title: name, required: false, ...before, ...defined(changes) };
      return {
        fields: before ? fields.map((each) => (each.name === name ? after : each)) : [...fields, after],
      };
    },
    show: formatJobFields,
  }),
  command("list", { route: "GET /api/v1/job-fields", show: formatJobFields }),
  command("remove <name>", {
    route: "PUT /api/v1/job-fields",
    async input({ name }, { client }) {
      const { fields } = await client.call("GET /api/v1/job-fields");
      return { fields: fields.filter((each) => each.name !== name) };
    },
    show: formatJobFields,
  }),
]);

function formatJobFields({ table }: Context, { fields }: Answer<"PUT /api/v1/job-fields">): Lines {
  return table(fields, [
    ["field.key", "name"],
    ["field.title", "title"],
    ["field.required", ({ required }) => required && "✓"],
    ["field.choices", "choices"],
  ]);
}
