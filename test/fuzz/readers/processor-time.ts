// The fuzzer's part "readers": each reader of outside bytes has to take time in proportion to its input.
import { fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { systemClock } from "#runtime/clock.ts";
import type { ReaderReport } from "./reader-child.ts";
import { readers } from "./readers.ts";

/** An input that is not read after this long counts as hung. */
const hangMs = 60_000;
const maxGrowthBytes = 256 * 1024 ** 2;

/** Runs a reader's shapes and `count` random ones, prints the result, and says whether all were in bounds. */
export async function fuzzReader(name: string, seed: number, count: number): Promise<boolean> {
  const child = fork(join(import.meta.dirname, "reader-child.ts"), [name, String(seed), String(count)], {
    execArgv: ["--expose-gc", "--max-old-space-size=512"],
  });
  const failures: string[] = [];
  const worst = { share: 0, ms: 0, turnMs: 0, input: "" };
  let input = "its samples";
  let inputs = 0;
  let grewBytes: number | undefined;
  const watch = (): (() => void) => systemClock.after(hangMs, () => child.kill("SIGKILL"));
  let cancel = watch();
  child.on("message", (report: ReaderReport) => {
    cancel();
    cancel = watch();
    if ("starting" in report) input = report.starting;
    else if ("grewBytes" in report) grewBytes = report.grewBytes;
    else {
      inputs++;
      if (report.wrong) failures.push(`${input}: ${report.wrong}`);
      if (report.share > worst.share) Object.assign(worst, { share: report.share, ms: report.ms, input });
      worst.turnMs = Math.max(worst.turnMs, report.turnMs);
    }
  });
  await once(child, "close");
  cancel();
  if (grewBytes === undefined) failures.push(`${input}: hung or crashed`);
  else if (grewBytes > maxGrowthBytes) failures.push("memory grew");
  console.log(
    `${name} · ${inputs} shapes · slowest ${worst.ms.toFixed(0)} ms, ${(100 * worst.share).toFixed(0)} % of its bound (${worst.input}) · longest turn ${worst.turnMs.toFixed(0)} ms · memory grew by ${((grewBytes ?? 0) / 1024 ** 2).toFixed(0)} MiB`,
  );
  for (const failure of failures) console.log(`         ${failure}`);
  return failures.length === 0;
}

/** Runs every reader, and returns the names of those that failed. */
export async function fuzzReaders(seed: number, count: number): Promise<string[]> {
  const failed: string[] = [];
  for (const name of Object.keys(readers)) if (!(await fuzzReader(name, seed, count))) failed.push(name);
  return failed;
}
