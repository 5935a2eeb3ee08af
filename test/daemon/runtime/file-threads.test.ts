// Tests the end of a thread that streams a file.
import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";
import { streamFileFromThread } from "#runtime/file-threads/runner.ts";

test("a download that is given up before its first piece ends its thread", async (t) => {
  const script = `import { parentPort } from "node:worker_threads";
    parentPort.on("message", () => {}).postMessage({ piece: new Uint8Array(1) });`;
  const started = once(process, "worker");
  const file = await streamFileFromThread(new URL(`data:text/javascript,${script}`), {}, {});
  const [worker] = await started;
  t.after(() => worker.terminate());
  file.destroy();
  await once(worker, "exit");
  assert.equal(worker.threadId, -1);
});
