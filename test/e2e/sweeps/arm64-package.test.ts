// Tests the arm64 Debian package on an x86-64 machine: QEMU runs its Node, native modules and etcd, in the
// test's own namespaces.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import type { JobRow } from "#domain/money/ledger.ts";
import { registerEmulator } from "#image/emulation.ts";
import { generateFixtures } from "#test/fixtures/make.ts";
import { needs, toolPath } from "#test/setup/tools.ts";
import { newDirectory, removeDirectory } from "../support/box-process.ts";
import { writePackage } from "../support/server-copy.ts";

const run = promisify(execFile);
const libraries = "/usr/aarch64-linux-gnu";
const emulator = toolPath("qemu-aarch64-static");
const lacking =
  emulator === undefined || !existsSync(`${libraries}/lib/libstdc++.so.6`)
    ? "needs qemu-user-static and libstdc++6-arm64-cross"
    : false;

/** The script places the arm64 libraries where the sandboxed document converters find them. */
const script = `set -e
ip link set lo up
${registerEmulator}
dpkg-deb --extract given/quoin.deb disk
cp -a ${libraries}/lib disk/usr/lib/aarch64-linux-gnu
ln -s aarch64-linux-gnu/ld-linux-aarch64.so.1 disk/usr/lib
mount -t overlay overlay -o lowerdir=$PWD/disk/usr:/usr /usr
export QUOIN_DATA=$PWD/data
/usr/lib/quoin/bin/node -p process.arch > processor
quoin run --http 127.0.0.1:8080 --ipp 127.0.0.1:8631 > log 2>&1 &
for i in $(seq 300); do grep -q '"ready":true' log && break; sleep 1; done
mkdir paper
quoin price set default --mono 0.05 --color 0.20
quoin printer add hall --uri folder:$PWD/paper
quoin queue add school --pull hall --default
quoin user add amelie --name Amelie --unlimited
quoin cluster init
lp -h localhost:8631 -d school -U amelie "$1"
for i in $(seq 60); do quoin --json job list | grep -q '"price"' && break; done
quoin job release 1 --printer hall
for i in $(seq 60); do quoin ledger dump --json | tee rows | grep -q '"kind":"job"' && break; done
quoin --json status > status
`;

test("the arm64 package creates a cluster, and prints and charges a document", {
  skip: needs("root", "lp", "ip") || lacking || (process.arch !== "x64" && "needs x86-64"),
  timeout: 40 * 60_000,
}, async (t) => {
  const folder = await newDirectory();
  t.after(() => removeDirectory(folder));
  await writePackage(folder, "--arch", "arm64");
  const document = join(await generateFixtures(["document-a4.pdf"]), "document-a4.pdf");
  const read = (name: string): Promise<string> => readFile(join(folder, name), "utf8");
  const apart = [
    "--user",
    "--map-root-user",
    "--mount",
    "--net",
    "--pid",
    "--fork",
    "--mount-proc",
    "--kill-child",
  ];
  await run("unshare", [...apart, "sh", "-c", script, "sh", document], {
    cwd: folder,
    env: { PATH: "/usr/sbin:/usr/bin" },
  }).catch(async (error: { stderr: string }) =>
    assert.fail(`${error.stderr}${await read("log").catch(() => "")}`),
  );
  assert.equal((await read("processor")).trim(), "arm64");
  assert.equal((JSON.parse(await read("status")) as { store: { engine: string } }).store.engine, "etcd");
  const rows = (await read("rows"))
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as Partial<JobRow>);
  // Three pages in black, and one in colour.
  assert.equal(rows.find(({ kind }) => kind === "job")?.charged, 3 * 500 + 2_000, await read("log"));
});
