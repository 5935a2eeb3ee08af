// Tests that a box's files are readable only by its Unix user, even in a directory that others may enter.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { statSync } from "node:fs";
import { chmod, mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { boxProgram } from "#test/runner/box-program.ts";

test("other Unix users cannot access any file of a running box", async (t) => {
  const data = await mkdtemp(join(tmpdir(), "quoin-private-"));
  await chmod(data, 0o755);
  const anyPort = ["--http", "127.0.0.1:0", "--ipp", "127.0.0.1:0"];
  // Use the umask of most distributions, regardless of the test runner's.
  const command = [
    'umask 022; exec "$@"',
    "sh",
    process.execPath,
    boxProgram(),
    "run",
    "--data",
    data,
    ...anyPort,
  ];
  const box = spawn("sh", ["-c", ...command], { stdio: ["ignore", "pipe", "ignore"] });
  const ended = once(box, "exit");
  t.after(async () => {
    box.kill();
    await ended;
    await rm(data, { recursive: true, force: true });
  });
  const [output] = await Promise.race([once(box.stdout, "data"), ended]);
  assert.match(String(output), /"ready":true/);
  const open: string[] = [];
  for (const entry of await readdir(data, { recursive: true })) {
    // The running box may have renamed a temporary file meanwhile.
    const { mode = 0 } = statSync(join(data, entry), { throwIfNoEntry: false }) ?? {};
    if ((mode & 0o077) !== 0) open.push(`${entry} ${(mode & 0o777).toString(8)}`);
  }
  assert.deepEqual(open, []);
});
