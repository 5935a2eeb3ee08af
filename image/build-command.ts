// What the commands that build an image or a package share: their messages, and the time of their files.
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { basename } from "node:path";
import process from "node:process";
import { systemClock } from "#runtime/clock.ts";

/** Writes to standard error, because standard output is kept for the path of what was built. */
export const logProgress = (line: string): void => void process.stderr.write(`quoin: ${line}\n`);

function describeFailure(error: NodeJS.ErrnoException): string {
  if (error.code === "ENOENT" && error.syscall?.startsWith("spawn")) return `${error.path} is not installed`;
  const program = /^Command failed: (\S+)/.exec(error.message)?.[1];
  if (program === process.execPath) return "nothing was built";
  if (program !== undefined) return `${basename(program)} failed, for the reason above`;
  const isDefect = error.code === "ERR_ASSERTION" || (error.name !== "Error" && error.code === undefined);
  return (isDefect && error.stack) || error.message;
}

/** Makes a failure end this process with a sentence. Only a defect in the code keeps its stack trace. */
export function endFailuresWithSentence(): void {
  process.on("uncaughtException", (error) => {
    logProgress(describeFailure(error));
    process.exit(1);
  });
}

/**
 * Returns the time of every built file in seconds since 1970: SOURCE_DATE_EPOCH, else that of the last commit.
 * Sources without their history have neither.
 */
export function findBuildTime(): number | undefined {
  const text =
    process.env["SOURCE_DATE_EPOCH"] ||
    spawnSync("git", ["log", "-1", "--format=%ct"], { cwd: import.meta.dirname, encoding: "utf8" }).stdout;
  if (!text) return undefined;
  if (!/^\d{1,11}$/.test(text.trim()))
    throw new Error(`SOURCE_DATE_EPOCH must be seconds since 1970, not "${text}"`);
  return Number(text);
}

/**
 * Like `findBuildTime`, but a build with fresh packages is dated now. With the commit's time, boxes would take
 * its update for the system that they run, and pass over it on a stick or a server.
 */
export function requireBuildTime({ fresh }: { readonly fresh?: boolean }): number {
  if (fresh && !process.env["SOURCE_DATE_EPOCH"]) return Math.floor(systemClock.now() / 1000);
  const seconds = findBuildTime();
  if (seconds === undefined)
    throw new Error(
      "git names no last commit here: set SOURCE_DATE_EPOCH to the time of this release, in seconds since 1970",
    );
  return seconds;
}

export async function digestOf(file: string): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(file)) hash.update(chunk);
  return hash.digest("hex");
}
