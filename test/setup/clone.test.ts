// Tests setup.mjs on a clone: it installs only if something is missing, runs the script, and reports
// what it cannot do.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import about from "#package.json" with { type: "json" };
import { createScratchTree } from "#test/architecture/scratch.ts";

const root = join(import.meta.dirname, "../..");

interface Packages {
  readonly [path: string]: { readonly version: string; readonly dev?: true; readonly optional?: true };
}

const required: Packages = {
  "node_modules/zod": { version: "4.0.0" },
  "node_modules/typescript": { version: "6.0.0", dev: true },
  "node_modules/node-hid": { version: "3.0.0", optional: true },
};
const { "node_modules/typescript": _tool, ...product } = required;

/**
 * Creates a clone with a fake npm that records its arguments and then "installs" the packages in `arrives`.
 */
function clone(
  t: TestContext,
  { has, arrives, code = 0 }: { has?: Packages; arrives?: Packages; code?: number },
) {
  const directory = createScratchTree(t, {
    "package-lock.json": JSON.stringify({
      packages: { "": { optionalDependencies: { "node-hid": "3.0.0" } }, ...required },
    }),
    "daemon/main.ts":
      'const told: string[] = process.argv.slice(2);\nconsole.log(JSON.stringify({ told, node: process.execPath }));\nif (told[0] === "fail") process.exit(7);\n',
    "fake/npm-cli.js": `require("node:fs").writeFileSync("called", process.argv.slice(2).join(" "));
console.log("npm talks on its standard output");
if (${JSON.stringify(arrives !== undefined)}) require("node:fs").writeFileSync("node_modules/.package-lock.json", ${JSON.stringify(JSON.stringify({ packages: arrives ?? {} }))});
process.exit(${code});\n`,
  });
  copyFileSync(join(root, "setup.mjs"), join(directory, "setup.mjs"));
  chmodSync(join(directory, "setup.mjs"), 0o755);
  mkdirSync(join(directory, "node_modules"));
  if (has !== undefined)
    writeFileSync(join(directory, "node_modules/.package-lock.json"), JSON.stringify({ packages: has }));
  const run = (program: string, ...args: string[]) => {
    const env = { ...process.env, npm_execpath: join(directory, "fake/npm-cli.js") };
    const { status, stdout, stderr } = spawnSync(program, args, { cwd: directory, env, encoding: "utf8" });
    const called = existsSync(join(directory, "called"))
      ? readFileSync(join(directory, "called"), "utf8")
      : undefined;
    return { status, stdout, stderr, called };
  };
  return { directory, run, setup: (...args: string[]) => run(process.execPath, "setup.mjs", ...args) };
}

test("with everything installed, setup skips npm and runs the script under the same Node", (t) => {
  const { setup } = clone(t, { has: product });
  const { status, stdout, called } = setup("--", "daemon/main.ts", "fail", "a b", "--tools");
  assert.equal(called, undefined);
  assert.equal(status, 7);
  const { told, node } = JSON.parse(stdout) as { told: string[]; node: string };
  assert.deepEqual(told, ["fail", "a b", "--tools"]);
  assert.equal(node, process.execPath);
});

test("under an older Node, setup names the version that package.json requires and installs nothing", (t) => {
  const pretend = 'data:text/javascript,Object.defineProperty(process.versions, "node", { value: "24.1.0" })';
  const { run } = clone(t, { arrives: product });
  const { status, stderr, called } = run(
    process.execPath,
    "--import",
    pretend,
    "setup.mjs",
    "--",
    "daemon/main.ts",
  );
  assert.deepEqual([status, called], [1, undefined]);
  assert.equal(stderr, `Quoin needs Node ${about.engines.node.slice(2)} or later; this is Node 24.1.0.\n`);
});

test("on a fresh clone, setup installs only runtime packages and keeps stdout clean", (t) => {
  const { status, stdout, stderr, called } = clone(t, { arrives: product }).setup("--", "daemon/main.ts");
  assert.equal(status, 0, stderr);
  assert.match(called ?? "", /^install --no-save .*--omit=dev$/);
  assert.equal(stdout.split("\n").length, 2);
  assert.match(stderr, /installing packages \(only this once\)[\s\S]*npm talks/);
});

test("setup installs development tools on request, and keeps them when runtime packages change", (t) => {
  assert.match(
    clone(t, { has: product, arrives: required }).setup("--tools", "--", "daemon/main.ts").called ?? "",
    /--include=dev$/,
  );
  const older = { ...required, "node_modules/zod": { version: "3.0.0" } };
  assert.match(
    clone(t, { has: older, arrives: required }).setup("--", "daemon/main.ts").called ?? "",
    /--include=dev$/,
  );
});

test("setup does not retry a failed optional package", (t) => {
  const { "node_modules/node-hid": _hid, ...without } = product;
  assert.equal(clone(t, { has: without }).setup("--", "daemon/main.ts").called, undefined);
});

test("setup installs an optional package added by an update of the checkout", (t) => {
  const { "node_modules/node-hid": _hid, ...without } = product;
  const { directory, setup } = clone(t, { has: without, arrives: product });
  utimesSync(join(directory, "node_modules/.package-lock.json"), 1, 1);
  assert.match(setup("--", "daemon/main.ts").called ?? "", /^install /);
});

test("if npm fails, setup prints one message and exits without running the script", (t) => {
  const { status, stdout, stderr } = clone(t, { code: 1 }).setup("--", "daemon/main.ts");
  assert.equal(status, 1);
  assert.equal(stdout, "");
  assert.match(
    stderr,
    /could not be installed \(npm ended with code 1\)\. This needs the network once; run the same command again/,
  );
});

test("the setup script runs the product's CLI when it is invoked under the name quoin, as npx does", (t) => {
  const { directory, run } = clone(t, { has: product });
  symlinkSync("../setup.mjs", join(directory, "fake/quoin"));
  const { status, stdout } = run(join(directory, "fake/quoin"), "user", "list", "--json");
  assert.equal(status, 0);
  assert.deepEqual((JSON.parse(stdout) as { told: string[] }).told, ["user", "list", "--json"]);
});

test("the setup script prints its usage when it is called wrongly", (t) => {
  const { status, stderr } = clone(t, { has: product }).setup("daemon/main.ts");
  assert.equal(status, 2);
  assert.match(stderr, /^Usage: node setup\.mjs/);
});
