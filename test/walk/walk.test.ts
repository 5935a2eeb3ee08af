// Runs the walk over every route. It has a process of its own, because its fence changes Node's network modules.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { minuteMs } from "#domain/time-units.ts";
import { runProgram } from "#test/runner/child.ts";
import { DeadlineError } from "#test/runner/deadline.ts";
import { testSeed } from "#test/runner/properties.ts";
import { leaveForRest } from "#test/runner/quick.ts";
import { roomyHeap } from "#test/runner/roomy-heap.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { closingRoutes } from "./demands/no-dead-end.ts";
import { plants } from "./plants.ts";
import { findRoute } from "./routes.ts";
import { shrink } from "./shrink.ts";
import { Labels, type Step } from "./steps.ts";
import { leftOut } from "./unwalked.ts";

const root = join(import.meta.dirname, "../..");
const sweepMinutes = Number(process.env["QUOIN_WALK_MINUTES"] ?? 12);
const timeout = isSweep ? (sweepMinutes + 15) * minuteMs : 3 * minuteMs;

/** Returns the lines of the walk's report. `share` is its part of a sweep's time. */
async function walk(share: number, ...options: string[]): Promise<string[]> {
  const length = isSweep ? ["--minutes", `${share * sweepMinutes}`, "--steps", "1000"] : ["--replays", "20"];
  const program = [
    `--import=${join(root, "test/runner/thread-cache.ts")}`,
    join(import.meta.dirname, "walk-main.ts"),
  ];
  const args = [...roomyHeap, ...program, "--seed", `${testSeed}`, ...length, ...options];
  // The program ends before the test does, so that the faults which it has found are reported.
  const timeoutMs = timeout - 5_000;
  const { code, output, late } = await runProgram(process.execPath, args, { cwd: root, timeoutMs });
  const report = output.split("\n").filter((line) => !line.startsWith('{"level"'));
  if (late || output.includes("the walk was kept waiting")) throw new DeadlineError(report.join("\n"));
  assert.equal(code, 0, report.join("\n"));
  return report;
}

const listPlants = (at: string): string[] =>
  Object.entries(plants).flatMap(([name, { place = "alone" }]) => (place === at ? `found ${name}` : []));
const listFound = (report: readonly string[]): string[] => report.filter((line) => line.startsWith("found "));

test("a box that works alone meets every demand of the walk", { timeout }, async () => {
  assert.match((await walk(2 / 3, "--steps", "250")).join("\n"), /^\d+ steps at alone/m);
});

test("every route that changes something acts once if its request is repeated", { timeout }, async () => {
  const report = await walk(1 / 6, "--twice", "--only", "no-bugs", "--replays", "0");
  assert.ok(Number(/(\d+) succeeded/.exec(report.join("\n"))?.[1]) > 150, report.join("\n"));
});

test("each demand finds the fault that is planted for it", { timeout, skip: leaveForRest() }, async () => {
  assert.deepEqual(listFound(await walk(0, "--lives", "0", "--plants")), listPlants("alone"));
});

// Forming a cluster takes longer than the whole walk at one box.
if (isSweep)
  for (const place of ["ordinary", "cut-off"])
    test(`a box of a cluster meets every demand: ${place}`, { timeout, skip: needs("etcd") }, async () => {
      const report = await walk(1 / 6, "--at", place, "--plants", "--replays", "20");
      assert.deepEqual(listFound(report), listPlants(place));
    });

test("the routes that the walk excludes exist", () => {
  assert.deepEqual(
    Object.keys(leftOut).filter((route) => !findRoute(route)),
    [],
  );
});

test("the console offers every route by which the walk closes a site", () => {
  const pages = globSync("webui/admin/**/*.{ts,tsx}", { cwd: root }).map((file) =>
    readFileSync(join(root, file), "utf8"),
  );
  const isOffered = (route: string): boolean =>
    pages.some((page) => page.includes(`"${route.replace(" ", " /api/v1")}"`));
  assert.deepEqual(
    closingRoutes.filter((route) => !isOffered(route)),
    [],
  );
});

test("a failure shrinks to the steps that cause it", async () => {
  const steps: Step[] = Array.from({ length: 200 }, (_, n) => ({
    n,
    as: "owner",
    route: n % 2 ? "GET /tills" : "PUT /rules",
  }));
  const causes = [18, 77, 160];
  const stillFails = async (left: readonly Step[]) =>
    causes.every((cause) => left.some(({ n }) => n === cause));
  assert.deepEqual(
    (await shrink(steps, new Map(), stillFails, 150)).map(({ n }) => n),
    causes,
  );
});

test("a replayed step names the job of its own run", () => {
  const [first, second] = [new Labels("/first"), new Labels("/second")];
  first.learn(3, { jobs: [{ id: "01900000-0000-7000-8000-000000000001" }] });
  second.learn(3, { jobs: [{ id: "01900000-0000-7000-8000-000000000002" }] });
  const step = (job: string): Step => ({ n: 4, as: "owner", route: "DELETE /jobs/{job}", params: { job } });
  const recorded = first.label(step("01900000-0000-7000-8000-000000000001"));
  assert.deepEqual(
    [recorded, second.resolve(recorded)],
    [step("<3.jobs.0.id>"), step("01900000-0000-7000-8000-000000000002")],
  );
});
