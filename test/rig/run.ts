// npm run soak -- [--minutes N] [--seed S] [--boxes N] [--links namespaces|proxies] [--logs DIR]: real boxes, users and faults; exits 1
// when anything was violated. The seed draws the same plan again. `--planted [NAME]`: mistakes are built in, and each must be found.
// `--kills N`: instead of all faults, the leading voter is killed so often, and it is measured how long no money moves. `--store N`: the
// changes of so many jobs are written to an etcd, whose file must not grow (`test/rig/store-soak.ts`).
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { systemRandom } from "../../daemon/runtime/random.ts";
import { Chance } from "../sim/random.ts";
import { byPlan } from "./faults.ts";
import { killing } from "./kills.ts";
import type { Links } from "./links.ts";
import { namespaceLinks } from "./namespaces.ts";
import { findPlanted } from "./planted.ts";
import { proxyLinks } from "./proxies.ts";
import { type SoakResult, soak } from "./soak.ts";
import { soakStore } from "./store-soak.ts";

/** The first ones tell what happened. */
const mostTold = 40;
/** Longest time until money moves again after the leading voter was killed. */
const boundMs = 5_000;

const { values, positionals } = parseArgs({
  options: {
    minutes: { type: "string", default: "5" },
    kills: { type: "string" },
    store: { type: "string" },
    seed: { type: "string" },
    boxes: { type: "string", default: "3" },
    links: { type: "string" },
    logs: { type: "string" },
    program: { type: "string" },
    planted: { type: "boolean", default: false },
  },
  allowPositionals: true,
});
const say = (line: string): void => console.log(line);
const minutes = Number(values.minutes);
const kills = values.kills === undefined ? undefined : Number(values.kills);
const boxes = Number(values.boxes);
const seed =
  values.seed === undefined ? Buffer.from(systemRandom.bytes(4)).readUInt32BE() : Number(values.seed);
const isCount = (value: string | undefined): boolean => value === undefined || Number(value) > 0;
if (
  !(minutes > 0) ||
  !isCount(values.kills) ||
  !isCount(values.store) ||
  !Number.isSafeInteger(seed) ||
  !Number.isSafeInteger(boxes) ||
  boxes < 3
) {
  console.error(
    "usage: npm run soak -- [--minutes N | --kills N | --store JOBS] [--seed S] [--boxes N, 3 or more] [--links namespaces|proxies] [--logs DIR]",
  );
  process.exit(2);
}

if (values.store !== undefined) process.exit((await soakStore(Number(values.store), say)) ? 0 : 1);

const links = async (): Promise<Links> =>
  (values.links === "proxies" ? undefined : await namespaceLinks()) ?? proxyLinks();
if (values.planted) {
  const missed = await findPlanted({ seed, boxes, links, say, only: positionals.join(" ") });
  say(missed.length === 0 ? "every planted mistake was found" : `not found: ${missed.length}`);
  process.exit(missed.length > 0 ? 1 : 0);
}

const stoodStill: number[] = [];
const trouble =
  kills === undefined
    ? byPlan(seed, minutes * 60_000)
    : killing(kills, new Chance(seed), (ms, box) => {
        stoodStill.push(ms);
        say(`kill ${stoodStill.length}: ${box}, money moves again after ${seconds(ms)}`);
      });
const options = {
  seed,
  boxes,
  links: await links(),
  say,
  ...(values.program ? { program: values.program } : {}),
};
// The duration of an election is measured, not that of the waiting line behind it.
const soaked = await soak(kills === undefined ? options : { ...options, places: 8 }, trouble);
report(soaked);
if (values.logs !== undefined) await keepLogs(values.logs, soaked);
process.exit(soaked.violations.length > 0 ? 1 : 0);

function report({ history, faults, violations, standing }: SoakResult): void {
  const { done, refused, unknown } = history.fates();
  const { movements, submissions, releases, looks } = history;
  console.log(
    `operations ${history.operations}: ${done} done, ${refused} refused, ${unknown} unknown, ${looks.length} looks`,
  );
  console.log(`  money ${movements.length}, documents ${submissions.length}, releases ${releases.length}`);
  console.log(`money operations ${history.moneyOperations}`);
  if (standing)
    console.log(
      `money moved by hand and acknowledged ${standing.acknowledged}: ${standing.lost} lost, ${standing.twice} booked twice`,
    );
  console.log(`faults ${[...faults.values()].reduce((sum, n) => sum + n, 0)}`);
  for (const [kind, n] of faults) console.log(`  ${n} × ${kind}`);
  if (stoodStill.length > 0) {
    const [p50, p99, worst] = [0.5, 0.99, 1].map((share) => seconds(quantile(stoodStill, share)));
    console.log(
      `money moves again after a kill: p50 ${p50}, p99 ${p99}, worst ${worst}; asked: ${seconds(boundMs)} at most`,
    );
  }
  console.log(`violations ${violations.length}`);
  for (const violation of violations.slice(0, mostTold)) console.log(`  ${violation}`);
  if (violations.length > 0)
    console.log(
      `the same plan again: npm run soak -- ${kills === undefined ? `--minutes ${minutes}` : `--kills ${kills}`} --seed ${seed} --boxes ${boxes}`,
    );
}

function seconds(ms: number): string {
  return `${(ms / 1_000).toFixed(2)} s`;
}

/** The smallest that so large a share does not exceed. */
function quantile(times: readonly number[], share: number): number {
  return times.toSorted((a, b) => a - b)[Math.ceil(times.length * share) - 1] ?? Number.NaN;
}

async function keepLogs(directory: string, { kept }: SoakResult): Promise<void> {
  await mkdir(directory, { recursive: true });
  for (const { name, log, dump } of kept) {
    await writeFile(join(directory, `${name}.log`), log);
    await writeFile(join(directory, `${name}.books`), dump);
  }
}
