// Command `stick`: sets up a new box from the file on a USB stick, and installs an update that lies there. The image runs it for every stick. A
// box that has an administrator takes nothing but signed updates.
import { chown, readdir, readFile, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { parse } from "yaml";
import { defined } from "../../../domain/defined.ts";
import { replaceFile } from "../../../runtime/files.ts";
import { headerIn, type Release } from "../../../update-format/bundle.ts";
import { isWorthTrying } from "../updates/orders.ts";
import { type Language, say } from "../../../words/index.ts";
import { type Cli, type Context, type RunCommand, Usage } from "../../../cli/context.ts";
import { longestStickFile, type StickPlan, stickFile, stickPlanIn } from "./stick-plan.ts";

export const stickCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(
    "stick <folder>",
    say(language, "cli.help.stick"),
    (y) => y.positional("folder", { type: "string", demandOption: true }),
    run(async (context, { folder }) => {
      if (!context.local) throw new Usage(say(context.language, "cli.usage.backup"));
      await answers(context);
      const names = await readdir(folder);
      const lines = names.includes(stickFile) ? [await setUp(context, join(folder, stickFile))] : [];
      for (const name of names.filter((each) => each.endsWith(".update")))
        lines.push(await update(context, join(folder, name)));
      return { value: { folder }, lines };
    }),
  );

/** Longest wait for the box to start. At its first start it makes its keys in that time. */
const startMs = 180_000;

async function answers({ client, io: { clock } }: Context): Promise<void> {
  const until = clock.monotonic() + startMs;
  for (;;) {
    try {
      await client.call("GET /api/v1/setup", {});
      return;
    } catch (error) {
      if (clock.monotonic() > until) throw error;
      await clock.sleep(2_000);
    }
  }
}

async function setUp(context: Context, file: string): Promise<string> {
  const { language } = context;
  const { open } = await context.client.call("GET /api/v1/setup", {});
  if (!open) return say(language, "stick.claimed");
  const text = await readFile(file, "utf8");
  const plan = stickPlanIn(text.length > longestStickFile ? undefined : parse(text));
  if (typeof plan === "string") throw new Usage(say(language, "stick.wrong", { why: plan }));
  await apply(context, plan);
  return say(language, "stick.done");
}

async function apply(
  { client, data }: Context,
  { settings, network, join: token, code }: StickPlan,
): Promise<void> {
  if (network) await applyNetwork(client, network);
  const codeFile = join(data, "secrets/setup-code");
  const hasNewCode = code !== undefined && (await readFile(codeFile, "utf8").catch(() => "")).trim() !== code;
  if (hasNewCode) await writeFor(codeFile, `${code}\n`);
  const { waits } = settings
    ? await client.call("PATCH /api/v1/settings", { body: { values: settings } })
    : { waits: false };
  // Joining restarts the box, too.
  if (token !== undefined) await client.call("POST /api/v1/cluster/membership", { body: { token } });
  else if (waits || hasNewCode) await client.call("POST /api/v1/box/restart", {});
}

/** Writes a file that the box's own user reads: the command is root's. */
async function writeFor(file: string, text: string): Promise<void> {
  const { uid, gid } = await stat(dirname(file));
  await replaceFile(file, text);
  await chown(file, uid, gid);
}

/** Confirmed at once: who wrote the stick knows the site, and no browser is there to do it. */
async function applyNetwork(
  client: Context["client"],
  { address, gateway, vlan, ...servers }: NonNullable<StickPlan["network"]>,
): Promise<void> {
  const [host = "", prefix] = (address ?? "").split("/");
  const fixed =
    address === undefined ? undefined : { address: host, prefix: Number(prefix), ...defined({ gateway }) };
  const { confirm } = await client.call("PUT /api/v1/network", {
    body: { ...defined({ fixed, vlan }), ...servers },
  });
  if (confirm)
    await client.call("POST /api/v1/network/confirmation", {
      body: { token: new URL(confirm.page).hash.slice(1) },
    });
}

/** Left in, a stick must not bring the same release at every start, nor one that did not work. */
async function update({ client, language }: Context, file: string): Promise<string> {
  const { running, last } = await client.call("GET /api/v1/update", {});
  if (running === undefined) return say(language, "update.by-system");
  const document = await readFile(file);
  const release = headerIn(document);
  const tried = last && { state: last.state, at: last.at, ...(last.release && inSeconds(last.release)) };
  if (release !== undefined && !isWorthTrying(release, inSeconds(running), tried))
    return say(language, "stick.not-newer", { version: release.version });
  const { version } = await client.call("POST /api/v1/update", { document });
  return say(language, "update.taken", { version });
}

/** The API tells ms. */
const inSeconds = ({ version, built }: Release): Release => ({ version, built: built / 1000 });
