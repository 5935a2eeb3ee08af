// The `update` command: installs a new release on an appliance, or shows the running release.
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { type Cli, type RunCommand, UsageError } from "../../../cli/context.ts";
import { formatPairs } from "../../../cli/text-columns.ts";
import { type Language, say } from "../../../words/index.ts";

export const updateCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(
    "update [file]",
    say(language, "cli.help.update"),
    (y) => y.positional("file", { type: "string" }),
    run(async (context, { file }) => {
      const { client, language } = context;
      if (file !== undefined) {
        const path = resolve(file);
        if (!existsSync(path)) throw new UsageError(say(language, "cli.usage.no-update", { file: path }));
        const response = await client.call("POST /api/v1/update", { document: await readFile(path) });
        return { value: response, lines: [say(language, "update.taken", { version: response.version })] };
      }
      const update = await client.call("GET /api/v1/update", {});
      const { running, last } = update;
      if (running === undefined) return { value: update, lines: [say(language, "update.by-system")] };
      const lines = formatPairs([
        [say(language, "update.running"), `${running.version}  ${context.date(running.built)}`],
        last && [say(language, "update.last"), `${context.date(last.at)}  ${last.sentence}`],
      ]);
      return { value: update, lines };
    }),
  );
