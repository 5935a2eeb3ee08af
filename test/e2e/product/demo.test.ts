// Tests `npm run demo` as an external check calls it. The demo must print one accurate JSON line, write a
// printed page to disk, and leave no processes or files behind. The test runs with only a loopback network.
// Its checkout has only the packages that `npm run demo` installs, so that an accidental use of a dev tool
// fails too.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { PDFDocument } from "@cantoo/pdf-lib";
import { needsOwnNetwork, onLoopback } from "#test/setup/own-network.ts";
import { newDirectory, removeDirectory } from "../support/box-process.ts";
import {
  type DemoReport,
  findLeftoverProcesses,
  runDemo,
  demoTimeoutMs as timeout,
} from "../support/demo-run.ts";

const root = join(import.meta.dirname, "../../..");
/** The demo's prices, from its command `quoin price set default --mono 0.05 --color 0.20`. */
const prices = { mono: 500, color: 2000 };

/** Copies with hard links if the file system supports them, since packages are never modified. */
function copy(from: string, to: string): void {
  const copied =
    spawnSync("cp", ["-al", from, to]).status === 0 || spawnSync("cp", ["-a", from, to]).status === 0;
  assert.ok(copied, `${from} was not copied`);
}

interface Lock {
  readonly packages: Readonly<Record<string, { readonly dev?: boolean }>>;
}

async function copyOfTheCheckout(to: string): Promise<void> {
  for (const name of await readdir(root))
    if (name !== "node_modules" && name !== ".git") copy(join(root, name), join(to, name));
  const { packages, ...rest } = JSON.parse(
    await readFile(join(root, "node_modules/.package-lock.json"), "utf8"),
  ) as Lock;
  const product = Object.entries(packages).filter(([, { dev }]) => dev !== true);
  for (const [path] of product) {
    // already copied as part of another package, or for another architecture
    if (existsSync(join(to, path)) || !existsSync(join(root, path))) continue;
    await mkdir(dirname(join(to, path)), { recursive: true });
    copy(join(root, path), join(to, path));
  }
  await writeFile(
    join(to, "node_modules/.package-lock.json"),
    JSON.stringify({ ...rest, packages: Object.fromEntries(product) }),
  );
}

async function assertOneJob(stdout: string): Promise<void> {
  assert.match(stdout, /^[^\n]+\n$/, "one line, and nothing else");
  const report = JSON.parse(stdout) as DemoReport;
  assert.deepEqual(Object.keys(report).sort(), [
    "balanceAfter",
    "balanceBefore",
    "charged",
    "color",
    "file",
    "impressions",
    "job",
  ]);
  const { job, impressions, color, charged, balanceBefore, balanceAfter, file } = report;
  assert.ok(typeof job === "string" && job !== "");
  assert.ok(color > 0 && impressions > color, "pages of both kinds");
  assert.equal(charged, (impressions - color) * prices.mono + color * prices.color);
  assert.deepEqual([balanceBefore, balanceAfter], [50_000, 50_000 - charged]);
  assert.equal(
    (await PDFDocument.load(await readFile(file))).getPageCount(),
    impressions,
    "what was charged lies in the tray",
  );
}

test("npm run -s demo -- --once --json prints a job without a network, outputs one line and exits cleanly", {
  timeout,
}, async (t) => {
  const directory = await newDirectory();
  t.after(() => removeDirectory(directory));
  const checkout = join(directory, "quoin");
  const temporary = join(directory, "tmp");
  await mkdir(checkout);
  await mkdir(temporary);
  await copyOfTheCheckout(checkout);
  const installed = join(checkout, "node_modules/.package-lock.json");
  const record = await readFile(installed, "utf8");

  // Without permission to create a network namespace, use the machine's network.
  const { code, stdout, stderr } = await runDemo(
    checkout,
    temporary,
    needsOwnNetwork() === false ? onLoopback : [],
  );
  assert.equal(code, 0, stderr);
  assert.doesNotMatch(stderr, /installing/);
  assert.equal(await readFile(installed, "utf8"), record, "nothing was installed");
  assert.deepEqual(await findLeftoverProcesses(temporary), []);
  await assertOneJob(stdout);
});
