// Unpacks the code of the second release from this repository's history, so that a test can run it.
import { execFile, spawnSync } from "node:child_process";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Checkout } from "../rig/checkout.ts";

/** The commit of the second release, whose feature level is 2. */
const commit = "2ca19fdc611ac4f04755301e64888554754a2050";

const run = promisify(execFile);
const root = join(import.meta.dirname, "../..");

/** Returns the reason to skip a test, in a copy of the repository that lacks the release's commit. */
export const needsSecondRelease = (): string | false =>
  spawnSync("git", ["-C", root, "cat-file", "-e", commit]).status !== 0 &&
  "needs the repository's history: git fetch --unshallow";

/** The release runs with this checkout's packages, and has no pages. */
export async function checkOutSecondRelease(): Promise<Checkout> {
  const planted = join(root, ".planted");
  await mkdir(planted, { recursive: true });
  const into = await mkdtemp(join(planted, "release-"));
  const archive = join(into, "release.tar");
  const parts = ["daemon", "cluster", "devices", "config", "package.json"];
  await run("git", ["-C", root, "archive", "--output", archive, commit, ...parts]);
  await run("tar", ["-C", into, "-xf", archive]);
  await run("cp", ["-al", join(root, "node_modules"), into]);
  return {
    program: join(into, "daemon/main.ts"),
    [Symbol.asyncDispose]: () => rm(into, { recursive: true, force: true }),
  };
}
