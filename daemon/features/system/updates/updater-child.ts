// Installs updates as root, beside the daemon, which may not. Started by the image's units: `install` when the daemon orders it, `trial` in a
// system that is tried, `settle` at every other start.
import { execFile } from "node:child_process";
import { constants, existsSync } from "node:fs";
import { open, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { defined } from "../../../domain/defined.ts";
import { systemClock } from "../../../runtime/clock.ts";
import { replaceFile } from "../../../runtime/files.ts";
import { otherSlot, proven, type Slot, trying } from "../../../update-format/boot-choice.ts";
import { longestHeader, openBundle, refusesRelease } from "../../../update-format/bundle.ts";
import { type Order, orderFile, orderIn, type UpdateState, updateFolder, stateFile } from "./orders.ts";
import { changeLoader, running, updateKeys, writeSlot } from "./slots.ts";
import { type BeforeUpdate, type BoxAnswer, beforeUpdate, lacksOf } from "./trial.ts";
import { errorMessage } from "../../../domain/error-message.ts";

const run = promisify(execFile);
const clock = systemClock;

const commands = { install, trial, settle };
const asked = process.argv[2] ?? "";
if (!Object.hasOwn(commands, asked)) throw new Error(`updater: ${Object.keys(commands).join(", ")}`);
await commands[asked as keyof typeof commands]();

/** State of a trial, with the condition of the system before. */
interface TrialState extends UpdateState {
  readonly before: BeforeUpdate;
  readonly trialMinutes: number;
}

async function tell(state: UpdateState): Promise<void> {
  await replaceFile(stateFile, JSON.stringify(state));
  await run("chmod", ["644", stateFile]);
}

/** Answer of the box on this machine, by its own command line; undefined: none came. */
async function boxAnswer(): Promise<BoxAnswer | undefined> {
  try {
    const { stdout } = await run("quoin", ["--json", "status"], { timeout: 60_000, maxBuffer: 1 << 26 });
    return JSON.parse(stdout) as BoxAnswer;
  } catch {
    return undefined;
  }
}

/** The order is gone before the machine restarts, whatever it was: the next start must not follow it again. */
async function install(): Promise<void> {
  let slot: Slot | undefined;
  try {
    const order = await readOrder();
    slot = await installFrom(order).finally(() => rm(order.file, { force: true }));
  } catch (error) {
    const problem = errorMessage(error);
    await tell({ state: "failed", at: clock.now(), problem });
    throw error;
  } finally {
    await rm(join(updateFolder, orderFile), { force: true });
  }
  if (slot === undefined) return;
  const next = slot;
  await changeLoader((environment) => trying(environment, next));
  await run("systemctl", ["--no-block", "reboot"]);
}

/** The daemon's folder may hold anything: links are not followed. */
async function readOrder(): Promise<Order> {
  const file = await open(join(updateFolder, orderFile), constants.O_RDONLY | constants.O_NOFOLLOW);
  try {
    return orderIn(await file.readFile("utf8"));
  } finally {
    await file.close();
  }
}

/** Answers the slot to try; undefined: the bundle was refused. */
async function installFrom({ file, trialMinutes }: Order): Promise<Slot | undefined> {
  const { release, slot } = await running();
  const bundle = await open(file, constants.O_RDONLY | constants.O_NOFOLLOW);
  try {
    const beginning = Buffer.alloc(longestHeader);
    await bundle.read(beginning, 0, longestHeader, 0);
    const opened = openBundle(beginning, await updateKeys());
    const refused =
      typeof opened === "string"
        ? opened
        : refusesRelease(opened.header, { ...release, architecture: process.arch });
    if (refused !== undefined || typeof opened === "string") {
      await tell({ state: "refused", at: clock.now(), ...defined({ refused }) });
      return undefined;
    }
    const { version, built } = opened.header;
    await tell({ state: "writing", at: clock.now(), version, built });
    await writeSlot(otherSlot(slot), bundle, opened.start, opened.header);
    const answer = await boxAnswer();
    const before = answer ? beforeUpdate(answer) : { rows: 0, users: 0, printers: [] };
    await tell({ state: "trying", at: clock.now(), version, built, trialMinutes, before } as TrialState);
    return otherSlot(slot);
  } finally {
    await bundle.close();
  }
}

/** Ends well once nothing is lacking. The unit restarts the machine where this fails or takes too long: the loader then starts the old system. */
async function trial(): Promise<void> {
  const { slot } = await running();
  const tried = JSON.parse(await readFile(stateFile, "utf8")) as TrialState;
  const until = clock.monotonic() + tried.trialMinutes * 60_000;
  for (;;) {
    const lacks = lacksOf(tried.before, await boxAnswer());
    const { version, built } = tried;
    if (lacks.length === 0) {
      await changeLoader((environment) => proven(environment, slot));
      return tell({ state: "installed", at: clock.now(), ...defined({ version, built }) });
    }
    if (clock.monotonic() >= until) {
      await tell({ ...tried, lacks } as TrialState);
      throw new Error(`the new system lacks ${JSON.stringify(lacks)}`);
    }
    await clock.sleep(5_000);
  }
}

/** Records in the old system that a trial ended badly. */
async function settle(): Promise<void> {
  const text = await readFile(stateFile, "utf8").catch(() => undefined);
  if (text === undefined) return;
  const { state, version, built, lacks } = JSON.parse(text) as UpdateState;
  // An order that is still there is followed once more.
  if (state === "writing" && existsSync(join(updateFolder, orderFile))) return;
  if (state === "writing")
    return tell({ state: "failed", at: clock.now(), problem: "the box was switched off meanwhile" });
  if (state !== "trying") return;
  await tell({
    state: "went-back",
    at: clock.now(),
    ...defined({ version, built }),
    lacks: lacks ?? [{ is: "silent" }],
  });
}
