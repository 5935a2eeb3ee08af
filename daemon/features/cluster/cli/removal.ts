// Commands `cluster` that part with a box. Each tells first what it will do; it does it once the box is named, or a reason is given.
import type { ClusterBoxView } from "../../../domain/cluster-view.ts";
import { fill, type Language, say } from "../../../words/index.ts";
import { statusAfterRestart } from "./status.ts";
import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";

const boxNamed = (y: Cli) => y.positional("name", { type: "string", demandOption: true });
const boxTyped = (y: Cli) => y.positional("name", { type: "string" });

export function parting(cluster: Cli, run: RunCommand, language: Language): Cli {
  const why = { type: "string", requiresArg: true, describe: say(language, "cli.option.reason") } as const;
  return cluster
    .command(
      "leave [name]",
      say(language, "cli.help.cluster.leave"),
      (y) => boxTyped(y).option("forget", { type: "boolean", describe: say(language, "cli.option.forget") }),
      run(async (context, { name, forget }) => leave(context, name, forget ?? false)),
    )
    .command(
      "remove <name>",
      say(language, "cli.help.cluster.remove"),
      (y) => boxNamed(y).option("reason", why),
      run(async (context, { name, reason }) => remove(context, name, reason)),
    )
    .command(
      "free <name>",
      say(language, "cli.help.cluster.free"),
      (y) => boxNamed(y).option("reason", why),
      run(async (context, { name, reason }) => free(context, name, reason)),
    )
    .command(
      "recover [name]",
      say(language, "cli.help.cluster.recover"),
      boxTyped,
      run(async (context, { name }) => recover(context, name)),
    )
    .command(
      "resume",
      say(language, "cli.help.cluster.resume"),
      (y) => y.option("reason", why),
      run(async ({ client, language }, { reason = "older copy" }) => {
        const value = await client.call("POST /api/v1/cluster/resumption", { body: { reason } });
        return { value, lines: [say(language, "cli.cluster.resumed")] };
      }),
    );
}

async function leave(context: Context, name: string | undefined, forget: boolean): Promise<Output> {
  const { language, client } = context;
  if (name === undefined) {
    const { here } = await boxes(context);
    const lost = here?.undrained ? [fill(language, "cli.cluster.leave.untold", { n: here.undrained })] : [];
    const what = [
      say(language, "boxes.leave.what"),
      say(language, "boxes.leave.what.new"),
      ...lost,
      say(language, "boxes.leave.needs"),
    ];
    return told(context, what, `leave ${quoted(here?.name)}${forget ? " --forget" : ""}`);
  }
  const refused = await misnamed(context, name);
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
  const amount = context.money(heldOf(await boxCalled(context, name)));
  if (reason === undefined) {
    const what = [
      say(language, "boxes.remove.what", { name }),
      say(language, "boxes.remove.what.jobs"),
      say(language, "boxes.remove.what.money", { amount }),
      say(language, "boxes.remove.needs"),
    ];
    return told(context, what, `remove ${quoted(name)} --reason …`);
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
    const amount = context.money(heldOf(await boxCalled(context, name)));
    const what = [
      say(language, "boxes.free.what", { name, amount }),
      say(language, "boxes.free.risk", { name, amount }),
      say(language, "boxes.free.late", { name }),
    ];
    return told(context, what, `free ${quoted(name)} --reason …`);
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
  const { here, all } = await boxes(context);
  const names = all.filter((box) => box.role === "voter" && !box.here).map((box) => box.name);
  const others =
    names.length > 0
      ? [fill(language, "cli.cluster.recover.others", { n: names.length, names: names.join(", ") })]
      : [];
  if (name === undefined) {
    const what = [
      say(language, "cli.cluster.recover.what"),
      say(language, "cli.cluster.recover.lost"),
      ...others,
    ];
    return told(
      context,
      [...what, say(language, "cli.cluster.recover.needs")],
      `recover ${quoted(here?.name)}`,
    );
  }
  const { startedAt } = await client.call("POST /api/v1/cluster/recovery", { body: { name } });
  const next = names.length > 0 ? [say(language, "cli.cluster.recovered.next")] : [];
  return statusAfterRestart(context, startedAt, [say(language, "cli.cluster.recovered"), ...others, ...next]);
}

/** Nothing was done: what would be, and how it is asked for. */
function told({ language }: Context, what: readonly string[], command: string): Output {
  const lines = [
    say(language, "boxes.what"),
    ...what.map((line) => `- ${line}`),
    say(language, "cli.cluster.to-do-it"),
    `quoin cluster ${command}`,
  ];
  return { value: { done: false, what }, lines };
}

async function boxes({
  client,
}: Context): Promise<{ readonly here: ClusterBoxView | undefined; readonly all: readonly ClusterBoxView[] }> {
  const { boxes: known } = await client.call("GET /api/v1/cluster", {});
  return { here: known.find(({ here }) => here), all: known.filter(({ state }) => state !== "removed") };
}

const isCalled = ({ id, name }: ClusterBoxView, typed: string): boolean =>
  id === typed || name.toLowerCase() === typed.trim().toLowerCase();

const boxCalled = async (context: Context, name: string): Promise<ClusterBoxView | undefined> =>
  (await boxes(context)).all.find((box) => isCalled(box, name));

const heldOf = (box: ClusterBoxView | undefined): number => (box?.setAside ?? 0) + (box?.open ?? 0);

/** Refuses another name than that of the box that is asked: the wrong one would be emptied. */
async function misnamed(context: Context, name: string): Promise<Output | undefined> {
  const { here } = await boxes(context);
  if (!here || isCalled(here, name)) return undefined;
  return {
    value: { done: false },
    lines: [say(context.language, "cli.cluster.another", { name: here.name })],
    code: 1,
  };
}

const quoted = (name = ""): string => (/^[\w.-]+$/.test(name) ? name : `'${name.replaceAll("'", `'\\''`)}'`);
