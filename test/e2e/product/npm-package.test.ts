// Tests installing the product into another project with npm, from a tarball and from git, and starting it
// with npx.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { cp, mkdir, readdir, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type TestContext, test } from "node:test";
import { promisify } from "node:util";
import { isSweep } from "#test/runner/sweeps.ts";
import { newDirectory, removeDirectory, startBoxProcess, type TestBox } from "../support/box-process.ts";
import type { DemoReport } from "../support/demo-run.ts";

const root = join(import.meta.dirname, "../../..");
/** Drop the variables that npm sets for this test script, which must not leak into the other project. */
const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^npm_|^NODE_TEST_CONTEXT$/i.test(name)),
);
/** A slow machine needs ten minutes to download and build some 500 packages. */
const timeout = 20 * 60_000;
const run = promisify(execFile);
const runIn = async (cwd: string, program: string, ...args: string[]): Promise<string> =>
  (await run(program, args, { cwd, env, maxBuffer: 1 << 24 })).stdout;

async function folder(t: TestContext): Promise<string> {
  const made = await newDirectory();
  t.after(() => removeDirectory(made));
  return made;
}

const retryOptions = ["--prefer-offline", "--fetch-retry-mintimeout=1000", "--fetch-retry-maxtimeout=5000"];
const unreachable = /EAI_AGAIN|ENOTFOUND|ENOTCACHED|ECONNREFUSED|ECONNRESET|ENETUNREACH|ETIMEDOUT/;

/**
 * Installs the package into an empty project. Returns undefined, and the test is skipped, if the registry is
 * unreachable.
 */
async function projectWith(
  t: TestContext,
  source: string,
  ...options: string[]
): Promise<string | undefined> {
  const project = await folder(t);
  try {
    await runIn(project, "npm", "install", ...retryOptions, ...options, source);
    return project;
  } catch (error) {
    if (!(error instanceof Error) || !unreachable.test(error.message)) throw error;
    t.skip("the package registry does not answer");
    return undefined;
  }
}

async function assertDemoPrints(project: string): Promise<void> {
  const report = JSON.parse(
    await runIn(project, "npx", "quoin", "demo", "--", "--once", "--json"),
  ) as DemoReport;
  assert.deepEqual(
    [report.impressions, report.color, report.charged, report.balanceAfter],
    [3, 1, 3_000, 47_000],
  );
  await removeDirectory(dirname(dirname(report.file)));
}

/** Starts a box from this program and checks that it serves its pages. */
async function assertServesPages(t: TestContext, program: string): Promise<TestBox> {
  const box = await startBoxProcess({ program });
  t.after(async () => {
    await box.kill();
    await removeDirectory(box.data);
  });
  const page = await (await fetch(box.ready.http)).text();
  const [, script = ""] = /<script[^>]+src="([^"]+)"/.exec(page) ?? [];
  for (const address of [script, "/admin", "/kiosk", "/help/en/"])
    assert.equal((await fetch(new URL(address, box.ready.http))).status, 200, address);
  return box;
}

/** Lists the product's programs that the services and scripts in `image/` start, relative to the package. */
async function listInstalledPrograms(): Promise<readonly string[]> {
  const programs = new Set<string>();
  for (const entry of await readdir(join(root, "image"), { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const text = await readFile(join(entry.parentPath, entry.name), "utf8");
    for (const [path] of text.matchAll(/(?<=\/usr\/lib\/quoin\/)\S+\.js\b/g)) programs.add(path);
  }
  return [...programs];
}

/** Checks that the package has every program that `image/` names, and that the updater's imports load. */
async function assertHasInstalledPrograms(built: string): Promise<void> {
  const programs = await listInstalledPrograms();
  for (const program of programs) assert.ok(existsSync(join(built, program)), `image/ names ${program}`);
  const updater = programs.find((program) => program.includes("updater"));
  assert.ok(updater, "a service starts the updater");
  // Without a mode, the updater only lists its modes.
  await assert.rejects(runIn(built, process.execPath, updater), /updater: install, trial, settle/);
}

test("the npm package includes image/'s programs but no types or tests, and starts a working box", {
  timeout,
}, async (t) => {
  const built = join(root, "built");
  t.after(() => removeDirectory(built));
  await runIn(root, process.execPath, "image/npm-package.ts");
  assert.deepEqual((await readdir(built)).sort(), [
    "cluster",
    "config",
    "daemon",
    "devices",
    "package.json",
    "webui",
  ]);
  const sources = await readdir(built, { recursive: true });
  assert.deepEqual(
    sources.filter((name) => name.endsWith(".ts")),
    [],
  );
  await assertHasInstalledPrograms(built);
  await assertServesPages(t, join(built, "daemon/main.js"));
});

// Run only in `npm run sweeps`, because each case installs some 500 packages, which takes minutes.
if (isSweep)
  test("the packed tarball installs in another project, runs the demo and starts a box", {
    timeout,
  }, async (t) => {
    const packed = await folder(t);
    const name =
      (await runIn(root, "npm", "pack", "--pack-destination", packed)).trim().split("\n").at(-1) ?? "";
    const project = await projectWith(t, join(packed, name));
    if (project === undefined) return;
    const installed = join(project, "node_modules/quoin");
    assert.deepEqual((await readdir(installed)).sort(), [
      "LICENSE",
      "README.md",
      "built",
      "package.json",
      "setup.mjs",
    ]);
    await assertDemoPrints(project);
    const { client } = await assertServesPages(t, join(project, "node_modules/.bin/quoin"));
    const { packages } = await client.call("GET /api/v1/about/packages", {});
    assert.ok(packages.some((each) => each.name === "fastify"));
  });

/** Creates a separate git repository from this checkout's tracked and unignored files. */
async function repository(t: TestContext): Promise<string> {
  const copy = await folder(t);
  const files = (
    await runIn(root, "git", "ls-files", "-z", "--cached", "--others", "--exclude-standard")
  ).split("\0");
  for (const file of files.filter((name) => name !== "")) {
    await mkdir(dirname(join(copy, file)), { recursive: true });
    await cp(join(root, file), join(copy, file)).catch((error: NodeJS.ErrnoException) =>
      assert.equal(error.code, "ENOENT"),
    );
  }
  await runIn(copy, "git", "init", "--quiet");
  await runIn(copy, "git", "add", "--all");
  await runIn(
    copy,
    "git",
    "-c",
    "user.name=test",
    "-c",
    "user.email=test@example.org",
    "commit",
    "--quiet",
    "--message",
    "As it is",
  );
  return copy;
}

const fromGit = [
  ["", []],
  [", where npm may run no scripts", ["--ignore-scripts"]],
] as const;
for (const [how, options] of isSweep ? fromGit : [])
  test(`an install from git${how} builds and runs the demo`, {
    timeout,
  }, async (t) => {
    const project = await projectWith(t, `git+file://${await repository(t)}`, ...options);
    if (project !== undefined) await assertDemoPrints(project);
  });
