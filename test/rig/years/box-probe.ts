// Is loaded into each box of the soak with `--import`, before the daemon of either release. It makes the
// machine's uptime follow the moved clock, as it does when time really passes, and answers with the process's
// processor time and memory on a socket in the data directory.
import { rmSync } from "node:fs";
import { createServer } from "node:http";
import { syncBuiltinESMExports } from "node:module";
import os from "node:os";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { isMainThread } from "node:worker_threads";
import { systemClock } from "#runtime/clock.ts";

async function measureMemory(): Promise<{ heap: number; resident: number }> {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as () => void;
  // Buffers and objects that are held weakly go only in a later collection.
  for (let round = 0; round < 3; round++) {
    collect();
    await systemClock.sleep(0);
  }
  const { heapUsed, external, rss } = process.memoryUsage();
  return { heap: heapUsed + external, resident: rss };
}

function readProcessorTime(): { ms: number } {
  const { user, system } = process.cpuUsage();
  return { ms: (user + system) / 1000 };
}

if (isMainThread) {
  // The programs that the box starts must not load this file.
  delete process.env["NODE_OPTIONS"];
  // libfaketime moves the monotonic clock, but Node reads the uptime from /proc.
  Object.assign(os, { uptime: () => Number(process.hrtime.bigint()) / 1e9 });
  syncBuiltinESMExports();
  const socket = join(process.argv[process.argv.indexOf("--data") + 1] ?? "", "probe.sock");
  rmSync(socket, { force: true });
  createServer(async ({ url }, response) => {
    response.end(JSON.stringify(url === "/memory" ? await measureMemory() : readProcessorTime()));
  })
    .listen(socket)
    .unref();
}
