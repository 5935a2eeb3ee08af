// The `audit` commands: who changed what, and who tried to get in.
import { extname } from "node:path";
import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { auditThings } from "../../../domain/reports/audit-acts.ts";
import { defined } from "../../../domain/defined.ts";
import { formatWhen } from "../../../words/format.ts";
import { type Language, say } from "../../../words/index.ts";
import type { AuditPage } from "../routes/audit.ts";

const text = (describe: string) => ({ type: "string", requiresArg: true, describe }) as const;

const withFilter = (y: Cli, language: Language) =>
  y
    .option("from", text(say(language, "cli.option.from-day")))
    .option("to", text(say(language, "cli.option.to-day")))
    .option("by", text(say(language, "cli.option.audit-by")))
    .option("search", text(say(language, "cli.option.audit-search")))
    .option("before", text(say(language, "cli.option.audit-before")))
    .option("out", text(say(language, "cli.option.audit-out")))
    .conflicts("before", "out");

export const auditCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("audit", say(language, "cli.help.audit"), (audit) =>
    audit
      .command(
        "changes",
        say(language, "cli.help.audit.changes"),
        (y) =>
          withFilter(y, language)
            .option("about", text(say(language, "cli.option.audit-about")))
            .option("thing", { choices: auditThings, describe: say(language, "audit.thing") }),
        run(async (context, { from, to, by, search, about, thing, before, out }) => {
          const { client } = context;
          const filter = defined({ from, to, by, search, about, thing });
          if (out === undefined) {
            const query = { ...filter, ...defined({ before }) };
            return formatPage(context, await client.call("GET /api/v1/audit/changes", { query }));
          }
          await client.save(
            "GET /api/v1/audit/changes/file",
            { query: { ...filter, as: formatOf(out) } },
            out,
          );
          return reportSaved(context, out);
        }),
      )
      .command(
        "sign-ins",
        say(language, "cli.help.audit.sign-ins"),
        (y) =>
          withFilter(y, language).option("outcome", {
            choices: ["succeeded", "failed"] as const,
            describe: say(language, "audit.outcome"),
          }),
        run(async (context, { from, to, by, search, outcome, before, out }) => {
          const { client } = context;
          const filter = defined({ from, to, by, search, outcome });
          if (out === undefined) {
            const query = { ...filter, ...defined({ before }) };
            return formatPage(context, await client.call("GET /api/v1/audit/sign-ins", { query }));
          }
          await client.save(
            "GET /api/v1/audit/sign-ins/file",
            { query: { ...filter, as: formatOf(out) } },
            out,
          );
          return reportSaved(context, out);
        }),
      )
      .demandCommand(1, say(language, "cli.usage.command")),
  );

const formatOf = (file: string): "xlsx" | "csv" => (extname(file).toLowerCase() === ".xlsx" ? "xlsx" : "csv");

const reportSaved = ({ language }: Context, file: string): Output => ({
  value: { file },
  lines: [say(language, "cli.reported", { file })],
});

function formatPage({ language, client }: Context, page: AuditPage): Output {
  const { entries, next } = page;
  if (entries.length === 0) return { value: page, lines: [say(language, "audit.none")] };
  const table = formatTable(
    (["at", "sentence", "details"] as const).map((name) => say(language, `audit.column.${name}`)),
    entries.map(({ at, sentence, details, address }) => [
      formatWhen(language, at, client.zone),
      sentence,
      [address, ...details].filter(Boolean).join("; "),
    ]),
  );
  const more = next === undefined ? [] : [say(language, "cli.audit.more", { next: `${next}` })];
  return { value: page, lines: [...table, ...more] };
}
