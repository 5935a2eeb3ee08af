// npm run soak:upgrade -- [--minutes N] [--boxes N] [--from CHECKOUT] [--logs DIR]: upgrades from the last release
// to the working tree under load, with both versions mixed for N minutes. Exits 1 if a user at a running box was
// affected or anything else went wrong.
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { systemClock } from "#runtime/clock.ts";
import { runRollingUpgrade } from "./rolling.ts";

const { values } = parseArgs({
  options: {
    minutes: { type: "string", default: "2" },
    boxes: { type: "string", default: "3" },
    from: { type: "string" },
    logs: { type: "string" },
  },
});
const minutes = Number(values.minutes);
const boxes = Number(values.boxes);
if (!(minutes >= 0) || !Number.isSafeInteger(boxes) || boxes < 3) {
  console.error(
    "usage: npm run soak:upgrade -- [--minutes N] [--boxes N, 3 or more] [--from CHECKOUT] [--logs DIR]",
  );
  process.exit(2);
}

const beganAt = systemClock.monotonic();
const say = (line: string): void =>
  console.log(`${formatSeconds(systemClock.monotonic() - beganAt)}  ${line}`);
const { visits, wrong, logs } = await runRollingUpgrade({
  boxes,
  from: values.from,
  mixedMs: minutes * 60_000,
  say,
});
const { atOnce, elsewhere, waited, failed } = visits;
console.log(`releases ${atOnce.length + elsewhere.length + waited.length}: ${failed.length} failed`);
for (const [what, times] of [
  ["noticed nothing", atOnce],
  ["stood at the box that started again, and went to another", elsewhere],
  ["waited for a document in the box that started again", waited],
] as const)
  console.log(
    `  ${times.length} ${what}${times.length === 0 ? "" : `: ${formatSeconds(median(times))} from the wish to the paper, ${formatSeconds(Math.max(...times))} at most`}`,
  );
console.log(`wrong ${wrong.length}`);
for (const what of wrong) console.log(`  ${what}`);
if (values.logs !== undefined) {
  await mkdir(values.logs, { recursive: true });
  for (const { name, text } of logs) await writeFile(join(values.logs, `${name}.log`), text);
}
process.exit(wrong.length > 0 ? 1 : 0);

function formatSeconds(ms: number): string {
  return `${(ms / 1_000).toFixed(1)} s`;
}

function median(times: readonly number[]): number {
  return times.toSorted((a, b) => a - b)[Math.floor(times.length / 2)] ?? 0;
}
