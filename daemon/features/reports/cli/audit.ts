// The `audit` commands: who changed what, and who tried to get in.
import { extname } from "node:path";
import { type Arguments, type Context, choice, command, noun, type Output, text } from "#cli/declare.ts";
import { auditThings } from "#domain/reports/audit-acts.ts";
import { formatWhen } from "#words/format.ts";

const filterOptions = {
  from: text("cli.option.from-day"),
  to: text("cli.option.to-day"),
  by: text("cli.option.audit-by"),
  search: text("cli.option.audit-search"),
  before: text("cli.option.audit-before").with({ conflicts: "out" }),
  out: text("cli.option.audit-out"),
};

export const auditCommand = noun({ name: "audit", missingVerb: "cli.usage.command" }, [
  command("changes", {
    options: {
      ...filterOptions,
      about: text("cli.option.audit-about"),
      thing: choice(auditThings, "audit.thing").bare(),
    },
    run: (context, args) => showOrSave(context, "GET /api/v1/audit/changes", args),
  }),
  command("sign-ins", {
    options: { ...filterOptions, outcome: choice(["succeeded", "failed"], "audit.outcome").bare() },
    run: (context, args) => showOrSave(context, "GET /api/v1/audit/sign-ins", args),
  }),
]);

async function showOrSave(
  { client, say, list, language }: Context,
  route: `GET /api/v1/audit/${"changes" | "sign-ins"}`,
  { out: file, ...query }: Arguments<typeof filterOptions>,
): Promise<Output> {
  if (file !== undefined) {
    const as = extname(file).toLowerCase() === ".xlsx" ? "xlsx" : "csv";
    await client.save(`${route}/file`, { query: { ...query, as } }, file);
    return { value: { file }, lines: say("cli.reported", { file }) };
  }
  const value = await client.call(route, { query });
  const { entries, next } = value;
  const table = list(entries, "audit.none", [
    ["audit.column.at", ({ at }) => formatWhen(language, at, client.zone)],
    ["audit.column.sentence", "sentence"],
    ["audit.column.details", ({ address, details }) => [address, ...details].filter(Boolean).join("; ")],
  ]);
  const more = entries.length > 0 && next !== undefined && say("cli.audit.more", { next: `${next}` });
  return { value, lines: [table, more] };
}
