// The `stick` command, which the appliance runs for every USB stick that is plugged in. It sets up a new box
// from the setup file on the stick, and installs any update found on the stick. A box that already has an
// administrator accepts only signed updates, a recovery code, and an address for the console.
import { createReadStream } from "node:fs";
import { chown, readdir, readFile, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { buffer as readBuffer, text as readText } from "node:stream/consumers";
import { ProblemAnswer } from "#cli/client.ts";
import { type Context, command, usageError } from "#cli/declare.ts";
import { defined } from "#domain/defined.ts";
import { openConsoleTo } from "#features/network/cli.ts";
import { replaceFile } from "#runtime/files.ts";
import { processor } from "#runtime/machine.ts";
import { maxUpdateHeaderBytes, parseUnverifiedHeader, type Release } from "#update-format/bundle.ts";
import { isWorthTrying } from "../updater-requests.ts";
import type { StickPlan } from "./stick-plan.ts";

/** Name of the file on the stick. */
const stickFile = "quoin.yaml";

export const stickCommand = command("stick <folder>", {
  async run(context, { folder }) {
    if (!context.local) throw usageError("cli.usage.backup");
    await waitForBox(context);
    const names = await readdir(folder);
    const lines = names.includes(stickFile) ? [await setUpFromFile(context, join(folder, stickFile))] : [];
    // A Mac leaves a hidden twin beside each file that it copies.
    const updates = names.filter((name) => name.endsWith(".update") && !name.startsWith("._"));
    lines.push(
      ...(await installAny(
        context,
        updates.map((name) => join(folder, name)),
      )),
    );
    return { value: { folder }, lines };
  },
});

/** How long to wait for the box to start. The first start is slow because it generates keys. */
const startTimeoutMs = 180_000;

async function waitForBox({ client, io: { clock } }: Context): Promise<void> {
  const until = clock.monotonic() + startTimeoutMs;
  for (;;) {
    try {
      await client.call("GET /api/v1/setup");
      return;
    } catch (error) {
      if (clock.monotonic() > until) throw error;
      await clock.sleep(2_000);
    }
  }
}

async function setUpFromFile(context: Context, file: string): Promise<string> {
  const { say } = context;
  const { open } = await context.client.call("GET /api/v1/setup");
  // Imported here, so that other commands load neither zod nor yaml.
  const { maxStickFileBytes, parseStickFile } = await import("./stick-plan.ts");
  // One byte more than the limit is enough to refuse the file.
  const plan = parseStickFile(await readText(createReadStream(file, { end: maxStickFileBytes })));
  // A file that is left over must not hold back an update on the same stick.
  if (typeof plan === "string" && !open)
    return `${say("stick.claimed")} ${say("stick.wrong", { why: plan })}`;
  if (typeof plan === "string") throw usageError("stick.wrong", { why: plan });
  if (!open) return letAdministratorIn(context, plan);
  await applyStickPlan(context, plan);
  return say("stick.done");
}

async function letAdministratorIn(
  context: Context,
  { console: address, recovery }: StickPlan,
): Promise<string> {
  const { client, say } = context;
  const lines: string[] = [];
  try {
    if (address) {
      const isAllowed = await trustsSticks(context);
      if (isAllowed) await openConsoleTo(context, address);
      lines.push(say(isAllowed ? "stick.console" : "stick.console.off", { address }));
    }
    if (recovery) {
      await client.call("POST /api/v1/recovery-code/stick", { body: recovery });
      lines.push(say("stick.recovery", { login: recovery.login }));
    }
  } catch (error) {
    if (!(error instanceof ProblemAnswer)) throw error;
    lines.push(error.message);
  }
  return lines.join(" ") || say("stick.claimed");
}

/** Strangers can reach many boxes' USB ports, so a stick opens nothing unless an administrator has allowed it. */
async function trustsSticks({ client }: Context): Promise<boolean> {
  const { settings } = await client.call("GET /api/v1/settings", {});
  return settings.some(({ name, value }) => name === "people.recoveryByStick" && value === "true");
}

async function applyStickPlan(
  { client, data }: Context,
  { settings, network, join: token, code }: StickPlan,
): Promise<void> {
  if (network) await applyNetwork(client, network);
  const codeFile = join(data, "secrets/setup-code");
  const hasNewCode = code !== undefined && (await readFile(codeFile, "utf8").catch(() => "")).trim() !== code;
  if (hasNewCode) await writeAsDirectoryOwner(codeFile, `${code}\n`);
  const { waits } = settings
    ? await client.call("PATCH /api/v1/settings", { body: { values: settings } })
    : { waits: false };
  // Joining a cluster restarts the box by itself, so a separate restart is needed only without a join token.
  if (token !== undefined) await client.call("POST /api/v1/cluster/membership", { body: { token } });
  else if (waits || hasNewCode) await client.call("POST /api/v1/box/restart");
}

/**
 * Writes a file and gives it to the directory's owner, because this command runs as root and the box must be
 * able to read the file.
 */
async function writeAsDirectoryOwner(file: string, text: string): Promise<void> {
  const { uid, gid } = await stat(dirname(file));
  await replaceFile(file, text);
  await chown(file, uid, gid);
}

/**
 * Applies the network settings from the USB stick and confirms them at once. No browser is there to confirm
 * them, and whoever prepared the stick knows the site's network.
 */
async function applyNetwork(
  client: Context["client"],
  { address, gateway, vlan, ...servers }: NonNullable<StickPlan["network"]>,
): Promise<void> {
  const [host = "", prefix] = (address ?? "").split("/");
  const fixed =
    address === undefined ? undefined : { address: host, prefix: Number(prefix), ...defined({ gateway }) };
  const { confirm } = await client.call("PUT /api/v1/network", { body: { fixed, vlan, ...servers } });
  if (confirm)
    await client.call("POST /api/v1/network/confirmation", {
      body: { token: new URL(confirm.page).hash.slice(1) },
    });
}

/** A refused file, such as that of another edition, does not hold back the next. Throws if all are refused. */
async function installAny(context: Context, files: readonly string[]): Promise<string[]> {
  const lines: string[] = [];
  let refused = 0;
  for (const file of files) {
    try {
      lines.push(await installUpdate(context, file));
    } catch (error) {
      if (!(error instanceof ProblemAnswer) || ++refused === files.length) throw error;
      lines.push(error.message);
    }
  }
  return lines;
}

/**
 * Installs an update file from the USB stick. Skips a release that is already running or whose installation
 * has failed before. A stick can stay plugged in across restarts, so the same file can be found again.
 */
async function installUpdate({ client, say }: Context, file: string): Promise<string> {
  const { running, last } = await client.call("GET /api/v1/update");
  if (running === undefined) return say("update.by-system");
  const release = parseUnverifiedHeader(
    await readBuffer(createReadStream(file, { end: maxUpdateHeaderBytes })),
  );
  // One stick may carry the updates of PCs and of ARM boards.
  if (release !== undefined && release.architecture !== processor)
    return say("refused.update-unusable.detail", { detail: say("detail.update-other-machine") });
  const lastAttempt = last && {
    state: last.state,
    at: last.at,
    ...(last.release && withBuildTimeInSeconds(last.release)),
  };
  if (release !== undefined && !isWorthTrying(release, withBuildTimeInSeconds(running), lastAttempt))
    return say("stick.not-newer", { version: release.version });
  const { version } = await client.call("POST /api/v1/update", { document: { file } });
  return say("update.taken", { version });
}

/** Converts a release's build time from the API's milliseconds to seconds. */
const withBuildTimeInSeconds = ({ version, built }: Release): Release => ({ version, built: built / 1000 });
