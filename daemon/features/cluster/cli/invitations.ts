// Commands `cluster invite`, `invited` and `uninvite`, which invite many boxes at once from a list of their
// names and places.
import { readFile } from "node:fs/promises";
import { type Cli, type RunCommand, UsageError } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { type Language, say } from "../../../words/index.ts";

export const addInvitationVerbs = (cluster: Cli, run: RunCommand, language: Language): Cli =>
  cluster
    .command(
      "invite <file>",
      say(language, "cli.help.cluster.invite"),
      (y) => y.positional("file", { type: "string", demandOption: true }),
      run(async (context, { file }) => {
        const document = await readFile(file).catch(() => {
          throw new UsageError(say(context.language, "cli.usage.file", { file }));
        });
        const value = await context.client.call("POST /api/v1/cluster/invitations", { document });
        const { boxes, until } = value;
        const rows = boxes.map(({ name, place = "", token }) => [name, place, token]);
        context.io.stderr.write(
          `${say(context.language, "boxes.invite.made", { n: boxes.length, until: context.date(until) })}\n`,
        );
        return { value, lines: formatTable(tableHeader(context.language, "boxes.invite.token"), rows) };
      }),
    )
    .command(
      "invited",
      say(language, "cli.help.cluster.invited"),
      (y) => y,
      run(async (context) => {
        const value = await context.client.call("GET /api/v1/cluster/invitations", {});
        const rows = value.boxes.map(({ name, place = "", until }) => [name, place, context.date(until)]);
        const lines =
          rows.length === 0
            ? [say(context.language, "boxes.invite.none")]
            : formatTable(tableHeader(context.language, "boxes.invite.until"), rows);
        return { value, lines };
      }),
    )
    .command(
      "uninvite <name>",
      say(language, "cli.help.cluster.uninvite"),
      (y) => y.positional("name", { type: "string", demandOption: true }),
      run(async (context, { name }) => {
        const value = await context.client.call("DELETE /api/v1/cluster/invitations/{name}", {
          params: { name },
        });
        return { value, lines: [say(context.language, "boxes.invite.ended", { name })] };
      }),
    );

const tableHeader = (language: Language, last: "boxes.invite.token" | "boxes.invite.until"): string[] => [
  say(language, "admin.name"),
  say(language, "boxes.invite.place"),
  say(language, last),
];
