// The `cluster` commands that take a box out of service. Each only previews its effect until the user
// confirms with the box's name or a reason.

import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import type { ClusterBoxView } from "../../../domain/boxes/cluster-view.ts";
import { fill, type Language, say } from "../../../words/index.ts";
import { statusAfterRestart } from "./status.ts";

const withBoxName = (y: Cli) => y.positional("name", { type: "string", demandOption: true });
const withOptionalBoxName = (y: Cli) => y.positional("name", { type: "string" });

export function addRemovalVerbs(cluster: Cli, run: RunCommand, language: Language): Cli {
  const reasonOption = {
    type: "string",
    requiresArg: true,
    describe: say(language, "cli.option.reason"),
  } as const;
  return cluster
    .command(
      "leave [name]",
      say(language, "cli.help.cluster.leave"),
      (y) =>
        withOptionalBoxName(y).option("forget", {
          type: "boolean",
          describe: say(language, "cli.option.forget"),
        }),
      run(async (context, { name, forget }) => leave(context, name, forget ?? false)),
    )
    .command(
      "remove <name>",
      say(language, "cli.help.cluster.remove"),
      (y) => withBoxName(y).option("reason", reasonOption),
      run(async (context, { name, reason }) => remove(context, name, reason)),
    )
    .command(
      "free <name>",
      say(language, "cli.help.cluster.free"),
      (y) => withBoxName(y).option("reason", reasonOption),
      run(async (context, { name, reason }) => free(context, name, reason)),
    )
    .command(
      "recover [name]",
      say(language, "cli.help.cluster.recover"),
      withOptionalBoxName,
      run(async (context, { name }) => recover(context, name)),
    )
    .command(
      "resume",
      say(language, "cli.help.cluster.resume"),
      (y) => y.option("reason", reasonOption),
      run(async ({ client, language }, { reason = "older copy" }) => {
        const value = await client.call("POST /api/v1/cluster/resumption", { body: { reason } });
        return { value, lines: [say(language, "cli.cluster.resumed")] };
      }),
    );
}

async function leave(context: Context, name: string | undefined, forget: boolean): Promise<Output> {
  const { language, client } = context;
  if (name === undefined) {
    const { here } = await fetchBoxes(context);
    const lost = here?.undrained ? [fill(language, "cli.cluster.leave.untold", { n: here.undrained })] : [];
    const effects = [
      say(language, "boxes.leave.what"),
      say(language, "boxes.leave.what.new"),
      ...lost,
      say(language, "boxes.leave.needs"),
    ];
    return buildPreview(context, effects, `leave ${quoteForShell(here?.name)}${forget ? " --forget" : ""}`);
  }
  const refused = await checkBoxName(context, name);
  if (refused) return refused;
  const { startedAt } = await client.call("DELETE /api/v1/cluster/membership", {
    query: forget ? { forget } : {},
  });
  return statusAfterRestart(context, startedAt, [
    say(language, "cli.cluster.left"),
    say(language, "cli.cluster.left.next"),
  ]);
}

async function remove(context: Context, name: string, reason: string | undefined): Promise<Output> {
  const { language, client } = context;
  const amount = context.money(heldAmountOf(await findBox(context, name)));
  if (reason === undefined) {
    const effects = [
      say(language, "boxes.remove.what", { name }),
      say(language, "boxes.remove.what.jobs"),
      say(language, "boxes.remove.what.money", { amount }),
      say(language, "boxes.remove.needs"),
    ];
    return buildPreview(context, effects, `remove ${quoteForShell(name)} --reason …`);
  }
  const value = await client.call("DELETE /api/v1/cluster/boxes/{box}", {
    params: { box: name },
    query: { reason },
  });
  return {
    value,
    lines: [
      say(language, "cli.cluster.removed", { name }),
      say(language, "cli.cluster.removed.next", { amount }),
    ],
  };
}

async function free(context: Context, name: string, reason: string | undefined): Promise<Output> {
  const { language, client } = context;
  if (reason === undefined) {
    const amount = context.money(heldAmountOf(await findBox(context, name)));
    const effects = [
      say(language, "boxes.free.what", { name, amount }),
      say(language, "boxes.free.risk", { name, amount }),
      say(language, "boxes.free.late", { name }),
    ];
    return buildPreview(context, effects, `free ${quoteForShell(name)} --reason …`);
  }
  const value = await client.call("DELETE /api/v1/cluster/boxes/{box}/holdings", {
    params: { box: name },
    query: { reason },
  });
  const amount = context.money(value.freed);
  return {
    value,
    lines: [say(language, "boxes.free.done", { name, amount }), say(language, "boxes.free.late", { name })],
  };
}

async function recover(context: Context, name: string | undefined): Promise<Output> {
  const { language, client } = context;
  const { here, all } = await fetchBoxes(context);
  const names = all.filter((box) => box.role === "voter" && !box.here).map((box) => box.name);
  const others =
    names.length > 0
      ? [fill(language, "cli.cluster.recover.others", { n: names.length, names: names.join(", ") })]
      : [];
  if (name === undefined) {
    const effects = [
      say(language, "cli.cluster.recover.what"),
      say(language, "cli.cluster.recover.lost"),
      ...others,
    ];
    return buildPreview(
      context,
      [...effects, say(language, "cli.cluster.recover.needs")],
      `recover ${quoteForShell(here?.name)}`,
    );
  }
  const { startedAt } = await client.call("POST /api/v1/cluster/recovery", { body: { name } });
  const next = names.length > 0 ? [say(language, "cli.cluster.recovered.next")] : [];
  return statusAfterRestart(context, startedAt, [say(language, "cli.cluster.recovered"), ...others, ...next]);
}

/**
 * Builds the output of a dry run: the effects that the command would have, and the command line that confirms
 * it.
 */
function buildPreview({ language }: Context, effects: readonly string[], command: string): Output {
  const lines = [
    say(language, "boxes.what"),
    ...effects.map((line) => `- ${line}`),
    say(language, "cli.cluster.to-do-it"),
    `quoin cluster ${command}`,
  ];
  return { value: { done: false, what: effects }, lines };
}

async function fetchBoxes({
  client,
}: Context): Promise<{ readonly here: ClusterBoxView | undefined; readonly all: readonly ClusterBoxView[] }> {
  const { boxes: known } = await client.call("GET /api/v1/cluster", {});
  return { here: known.find(({ here }) => here), all: known.filter(({ state }) => state !== "removed") };
}

const matchesName = ({ id, name }: ClusterBoxView, typed: string): boolean =>
  id === typed || name.toLowerCase() === typed.trim().toLowerCase();

const findBox = async (context: Context, name: string): Promise<ClusterBoxView | undefined> =>
  (await fetchBoxes(context)).all.find((box) => matchesName(box, name));

const heldAmountOf = (box: ClusterBoxView | undefined): number => (box?.setAside ?? 0) + (box?.open ?? 0);

/** Refuses a name that is not the connected box's, so that the wrong box is not erased. */
async function checkBoxName(context: Context, name: string): Promise<Output | undefined> {
  const { here } = await fetchBoxes(context);
  if (!here || matchesName(here, name)) return undefined;
  return {
    value: { done: false },
    lines: [say(context.language, "cli.cluster.another", { name: here.name })],
    code: 1,
  };
}

const quoteForShell = (name = ""): string =>
  /^[\w.-]+$/.test(name) ? name : `'${name.replaceAll("'", `'\\''`)}'`;
