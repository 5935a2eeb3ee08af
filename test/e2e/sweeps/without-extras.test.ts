// Deletes the extras from a copy of the tree: the rest must compile, and print the demonstration's one job. All
// are deleted at once. `QUOIN_EXTRAS=leases,meters` deletes each of those alone instead, and `QUOIN_EXTRAS=each`
// every extra in turn.
import assert from "node:assert/strict";
import { cp, mkdir, readFile, symlink, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { test } from "node:test";
import { deleteExtras } from "#test/architecture/delete-extras.ts";
import { extras } from "#test/architecture/extras.ts";
import { runProgram } from "#test/runner/child.ts";
import { newDirectory, removeDirectory } from "../support/box-process.ts";
import type { DemoReport } from "../support/demo-run.ts";

const root = join(import.meta.dirname, "../../..");
const timeout = 15 * 60_000;

/** The tests of the whole product name every route and command, so only the product itself is compiled. */
const projects = {
  ".": ["daemon", "cluster", "devices", "config", "image"],
  webui: ["shared", "portal", "kiosk", "admin", "help/search.ts"],
};

async function copyProduct(copy: string): Promise<void> {
  const filter = (path: string): boolean => !["node_modules", "dist"].includes(basename(path));
  for (const name of [...projects["."], "webui", "package.json", "tsconfig.json"])
    await cp(join(root, name), join(copy, name), { recursive: true, filter });
  for (const name of ["node_modules", "webui/node_modules"])
    await symlink(join(root, name), join(copy, name));
}

/** Allows unused names, because a list may have imported a helper only for an extra. */
async function compile(folder: string, include: readonly string[]): Promise<void> {
  // The pages take types from the daemon, which needs Node's. Otherwise their tests bring those in.
  const types = basename(folder) === "webui" ? ["node", "vite/client"] : ["node"];
  const compilerOptions = { types, noUnusedLocals: false, noUnusedParameters: false };
  const project = join(folder, "tsconfig.product.json");
  await writeFile(project, JSON.stringify({ extends: "./tsconfig.json", compilerOptions, include }));
  const tsc = join(root, "node_modules/typescript-7/bin/tsc");
  const { code, output } = await runProgram(tsc, ["-p", project, "--singleThreaded"], {
    cwd: folder,
    timeoutMs: timeout,
  });
  assert.equal(code, 0, output);
}

async function printDemoJob(copy: string): Promise<DemoReport> {
  const TMPDIR = join(copy, "tmp");
  await mkdir(TMPDIR);
  const args = ["daemon/demo.ts", "--once", "--json"];
  const { code, output } = await runProgram(process.execPath, args, { cwd: copy, env: { TMPDIR } });
  assert.equal(code, 0, output);
  return JSON.parse(/^\{"job".*/m.exec(output)?.[0] ?? assert.fail(output));
}

const asked = process.env["QUOIN_EXTRAS"];
const alone = asked === "each" ? extras : asked?.split(",");

for (const names of alone?.map((name) => [name]) ?? [extras])
  test(`without ${names.join(", ")}, the rest compiles and a job is printed and charged`, {
    timeout,
  }, async (t) => {
    assert.ok(
      names.every((name) => extras.includes(name)),
      `the extras are ${extras.join(", ")}`,
    );
    const copy = await newDirectory();
    t.after(() => removeDirectory(copy));
    await copyProduct(copy);
    deleteExtras(copy, names);
    for (const [folder, include] of Object.entries(projects)) await compile(join(copy, folder), include);
    const { impressions, color, charged, balanceBefore, balanceAfter, file } = await printDemoJob(copy);
    // Two black pages at 0.05 and one in colour at 0.20.
    assert.deepEqual([impressions, color, charged, balanceBefore - balanceAfter], [3, 1, 3_000, 3_000]);
    assert.equal((await readFile(file, "latin1")).slice(0, 5), "%PDF-");
  });
