// `npm run demo:cluster`: joins three boxes into a cluster, and prints a job at a different box than it was
// sent to. It then disconnects one box, and spends the same credit both there and in the rest of the cluster.
// Finally it shows that all ledgers agree. It needs no root and installs etcd itself.
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { ensureEtcd, startBoxes } from "./demo/boxes.ts";
import { reportDemoFailure } from "./demo/failure.ts";
import { runClusterStory } from "./demo/story.ts";

const { values: options } = parseArgs({
  options: { json: { type: "boolean", default: false }, keep: { type: "boolean", default: false } },
});
const printLine = (line: string): void =>
  void (options.json ? process.stderr : process.stdout).write(`${line}\n`);
const data = await mkdtemp(join(tmpdir(), "quoin-boxes-"));
try {
  ensureEtcd(printLine);
  const boxes = await startBoxes(data, printLine);
  try {
    const result = await runClusterStory(boxes, printLine);
    if (options.json) process.stdout.write(`${JSON.stringify(result)}\n`);
  } finally {
    await boxes.stop();
  }
  if (options.keep) printLine(`\nThe boxes' data, their logs and the paper stay in ${data}.`);
  else await rm(data, { recursive: true, force: true });
} catch (error) {
  reportDemoFailure(error, data, printLine);
  process.exitCode = 1;
}
