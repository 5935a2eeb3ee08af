// The `update` command: installs a new release on an appliance, or shows the running release.
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { command, usageError } from "../../../cli/declare.ts";

export const updateCommand = command("update [file]", {
  async run({ client, say, date, pairs }, { file }) {
    if (file !== undefined) {
      const path = resolve(file);
      if (!existsSync(path)) throw usageError("cli.usage.no-update", { file: path });
      const value = await client.call("POST /api/v1/update", { document: await readFile(path) });
      return { value, lines: say("update.taken", value) };
    }
    const value = await client.call("GET /api/v1/update");
    const { running, last } = value;
    if (running === undefined) return { value, lines: say("update.by-system") };
    const lines = pairs([
      ["update.running", `${running.version}  ${date(running.built)}`],
      ["update.last", last && `${date(last.at)}  ${last.sentence}`],
    ]);
    return { value, lines };
  },
});
