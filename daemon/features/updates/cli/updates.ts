// The `update` command: installs a new release on an appliance or on all boxes, or shows how far that is.
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { command, flag, usageError } from "#cli/declare.ts";
import type { RolloutView } from "../routes/rollout.ts";

const steering = [
  ["stop", "stopped"],
  ["resume", "running"],
  ["cancel", "canceled"],
] as const;

const describeRollout = ({ sentence, boxes }: RolloutView): string[] => [
  sentence,
  ...boxes.map((box) => `  ${box.name}  ${box.sentence}`),
];

export const updateCommand = command("update [file]", {
  options: {
    all: flag("cli.option.update.all"),
    stop: flag("cli.option.update.stop"),
    resume: flag("cli.option.update.resume"),
    cancel: flag("cli.option.update.cancel"),
  },
  async run({ client, say, date, pairs }, args) {
    const { file, all } = args;
    const [state, second] = steering.filter(([option]) => args[option]).map(([, wanted]) => wanted);
    if (state && (second || file !== undefined)) throw usageError("cli.usage.update-one-act");
    if (file !== undefined) {
      const path = resolve(file);
      if (!existsSync(path)) throw usageError("cli.usage.no-update", { file: path });
      const route = all ? "POST /api/v1/update/all" : "POST /api/v1/update";
      const value = await client.call(route, { document: { file: path } });
      return { value, lines: say(all ? "rollout.running" : "update.taken", value) };
    }
    if (state || all) {
      const value = state
        ? await client.call("PATCH /api/v1/update/all", { body: { state } })
        : await client.call("GET /api/v1/update/all");
      return { value, lines: describeRollout(value) };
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
