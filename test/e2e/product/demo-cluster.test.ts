// Tests that `npm run demo:cluster` explains why it cannot finish, without a stack trace.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { test } from "node:test";
import { newDirectory, removeDirectory } from "../support/box-process.ts";
import { findLeftoverProcesses } from "../support/demo-run.ts";

const demo = join(import.meta.dirname, "../../../daemon/demo-cluster.ts");

test("a failing cluster demo prints a message, exits with 1 and leaves nothing running", {
  timeout: 120_000,
}, async (t) => {
  const directory = await newDirectory();
  t.after(() => removeDirectory(directory));
  const { NODE_TEST_CONTEXT: _outer, ...env } = process.env;
  const child = spawn(process.execPath, [demo], {
    env: { ...env, TMPDIR: directory, QUOIN_ETCD: "/bin/true" },
  });
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding("utf8").on("data", (text: string) => (output += text));
  const [code] = (await once(child, "close")) as [number | null];
  assert.equal(code, 1);
  assert.match(
    output,
    /^\nThe demonstration stopped: \/bin\/true is not etcd, or does not run here\.\nThe boxes' data and logs are in .+\n$/,
  );
  assert.deepEqual(await findLeftoverProcesses(directory), []);
});
