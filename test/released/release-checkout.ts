// Unpacks the code of an earlier release from this repository's history, so that a test can run it.
import { execFile, spawnSync } from "node:child_process";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { type Checkout, type Replacement, replaceTexts } from "#test/rig/checkout.ts";

/** The commit of the second release, whose feature level is 2. */
const secondRelease = "2ca19fdc611ac4f04755301e64888554754a2050";
/** The commit of the last release, which `npm run release` sets. */
const lastRelease = "8c27da1451f05d5d2f18c407656c63565140db91";

const run = promisify(execFile);
const root = join(import.meta.dirname, "../..");

/** Returns the reason to skip a test, in a copy of the repository that lacks the release's commit. */
export const needsSecondRelease = (): string | false =>
  spawnSync("git", ["-C", root, "cat-file", "-e", secondRelease]).status !== 0 &&
  "needs the repository's history: git fetch --unshallow";

export const checkOutSecondRelease = (): Promise<Checkout> => checkOut(secondRelease, []);

export const checkOutLastRelease = (replaced: readonly Replacement[] = []): Promise<Checkout> =>
  checkOut(lastRelease, replaced);

/** A release runs with this checkout's packages, and has no pages here. */
async function checkOut(commit: string, replaced: readonly Replacement[]): Promise<Checkout> {
  const planted = join(root, ".planted");
  await mkdir(planted, { recursive: true });
  const into = await mkdtemp(join(planted, "release-"));
  const archive = join(into, "release.tar");
  const parts = ["daemon", "cluster", "devices", "config", "package.json"];
  await run("git", ["-C", root, "archive", "--output", archive, commit, ...parts]);
  await run("tar", ["-C", into, "-xf", archive]);
  await run("cp", ["-al", join(root, "node_modules"), into]);
  await replaceTexts(into, replaced);
  return {
    program: join(into, "daemon/main.ts"),
    [Symbol.asyncDispose]: () => rm(into, { recursive: true, force: true }),
  };
}
