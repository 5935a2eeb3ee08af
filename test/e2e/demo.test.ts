// Tests `npm run demo` as an outside check calls it: one JSON line that is true, a page on disk, and nothing that stays behind. It runs in a
// checkout that has its packages and no network but its own loopback. The checkout holds what `npm run demo` installs and no more, so a tool
// that slipped into the product is missed there, too.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { PDFDocument } from "@cantoo/pdf-lib";
import { needsOwnNetwork, onLoopback } from "../setup/own-network.ts";
import { newDirectory, removeDirectory } from "./box-process.ts";
import { demoTimeoutMs as timeout, leftBehind, runDemo, type DemoReport } from "./demo-run.ts";

const root = join(import.meta.dirname, "../..");
/** The demo's own prices, from its command `quoin price set default --mono 0.05 --color 0.20`. */
const prices = { mono: 500, color: 2000 };

/** By links where the file system has them: packages are never written to. */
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
    if (existsSync(join(to, path)) || !existsSync(join(root, path))) continue; // inside another, or for another processor
    await mkdir(dirname(join(to, path)), { recursive: true });
    copy(join(root, path), join(to, path));
  }
  await writeFile(
    join(to, "node_modules/.package-lock.json"),
    JSON.stringify({ ...rest, packages: Object.fromEntries(product) }),
  );
}

async function isOneJob(stdout: string): Promise<void> {
  assert.match(stdout, /^[^\n]+\n$/, "one line, and nothing else");
  const told = JSON.parse(stdout) as DemoReport;
  assert.deepEqual(Object.keys(told).sort(), [
    "balanceAfter",
    "balanceBefore",
    "charged",
    "color",
    "file",
    "impressions",
    "job",
  ]);
  const { job, impressions, color, charged, balanceBefore, balanceAfter, file } = told;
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

test("npm run -s demo -- --once --json prints one job without a network, tells it in one line, and leaves nothing running", {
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

  // Without the right to make a network, this machine's own.
  const { code, stdout, stderr } = await runDemo(
    checkout,
    temporary,
    needsOwnNetwork() === false ? onLoopback : [],
  );
  assert.equal(code, 0, stderr);
  assert.doesNotMatch(stderr, /installing/);
  assert.equal(await readFile(installed, "utf8"), record, "nothing was installed");
  assert.deepEqual(await leftBehind(temporary), []);
  await isOneJob(stdout);
});
