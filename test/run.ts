// Runs `npm test`, `test:all`, `test:rest`, their steps (check, unit, e2e, seeds) and `npm run sweeps`. The last
// line says what ran, or what failed first.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { systemClock } from "#runtime/clock.ts";
import { shareBrowser, withoutPictures } from "./e2e/support/browser/shared-browser.ts";
import { prepareBundledBoxes } from "./e2e/support/bundled-boxes.ts";
import { quickChecks, runChecks } from "./runner/check.ts";
import { runProgram } from "./runner/child.ts";
import { closingLines, formatMinutes, type Step } from "./runner/closing.ts";
import { runTests, type TestOptions, testFiles } from "./runner/node-tests.ts";
import { drawnFilesEnv, drawTenth, ordinaryBoxEnv, runsAtOrdinaryBox } from "./runner/ordinary-box.ts";
import { testSeed } from "./runner/properties.ts";
import { quickEnv } from "./runner/quick.ts";
import { type FileResult, totals } from "./runner/results.ts";
import { repeatAfterDeadlines } from "./runner/second-run.ts";
import { slowFiles } from "./runner/slow-files.ts";
import {
  countLeftOut,
  isInRest,
  isOnlySwept,
  loadQuickRun,
  saveQuickRun,
  withoutCounted,
} from "./runner/split.ts";
import { sweepFiles } from "./runner/sweep-files.ts";
import { sweepEnv } from "./runner/sweeps.ts";
import { checkDebianPackages, installEnv } from "./setup/debian.ts";
import { etcdBinary, installEtcd } from "./setup/etcd.ts";

/**
 * Number of simulator runs, each with its own random seed: `quick` in `npm test`, `whole` in the longer runs,
 * and `alone` in `npm run seeds`. The last is large enough that a simulated crash hits every kind of step.
 */
const seeds = { quick: 20, whole: 200, alone: 2000 };
/** Maximum number of files per process, because each file leaks some memory. */
const unitFilesPerProcess = 80;
const e2eFilesPerProcess = 40;
/**
 * Concurrent test processes when a step runs alone. More than the cores, because tests mostly wait for disks,
 * timers and each other's processes.
 */
const concurrency = { unit: 4, e2e: 5 };
/**
 * Number of concurrent processes for the unit and end-to-end tests of a whole run, which runs both suites at
 * once.
 */
const sideBySide = { unit: 3, e2e: 3 };
const wholeE2e = { filesTogether: e2eFilesPerProcess, concurrency: concurrency.e2e };
/**
 * Each further process loads and compiles the product again. But the unit tests end last, and two processes would
 * leave a core idle whenever one of them waits.
 */
const sideBySideWhenQuick = { unit: 3, e2e: 1 };

/** Maximum length of a check's problem text when it is repeated at the end. */
const maxProblemLength = 2_000;

const root = join(import.meta.dirname, "..");
const start = systemClock.monotonic();
/** Deadline for a whole run; anything still running then has failed. */
const totalTimeoutMs = 75 * 60_000;
const endAt = start + totalTimeoutMs;
/** Time limit for one sweep file, long because sweeps are exhaustive. */
const longestSweepMs = 3 * 3_600_000;

/** Bundles the box program on first use, once for all steps. */
const getBundledBoxes = (): ReturnType<typeof prepareBundledBoxes> => (joined ??= prepareBundledBoxes(root));
let joined: ReturnType<typeof prepareBundledBoxes> | undefined;

const show = (text: string | Buffer): void => void process.stdout.write(text);
const steps = { check: checkStep, unit: unitStep, e2e: e2eStep, seeds: seedsStep, sweeps: sweepsStep };
const wholeRuns = { quick: runQuick, rest: runRest, all: runAll };
const isIn = <Table extends object>(table: Table, name: PropertyKey): name is keyof Table =>
  Object.hasOwn(table, name);

const listE2eFiles = (filters: readonly string[]): string[] =>
  testFiles(root, "test/e2e/**/*.test.ts", "test/e2e/sweeps/", filters);

const args = process.argv.slice(2);
const [command = "quick", ...paths] = args.filter((arg) => arg !== "--install" && arg !== "--quick");
const isQuick = command === "quick" || args.includes("--quick");
const install = args.includes("--install");
/** The everyday files that this run gives an ordinary box instead of a lone one. */
const drawnFiles =
  !isQuick && (command === "all" || command === "rest")
    ? drawTenth(listE2eFiles([]), testSeed).filter((file) => !sweepFiles.has(file))
    : [];
/** Environment of every test process. */
const runEnv = { ...(isQuick ? { ...quickEnv, ...withoutPictures } : {}), ...(install ? installEnv : {}) };
const quickRun = command === "rest" ? loadQuickRun(root) : [];

/** A file that is left for the sweeps still runs if a PATH selects it. */
function belongsToRun(file: string): boolean {
  if (isQuick) return !slowFiles.has(file) && !sweepFiles.has(file);
  return paths.length > 0 || drawnFiles.includes(file) || (!sweepFiles.has(file) && isInRest(file, quickRun));
}

process.exitCode = await main();

async function main(): Promise<number> {
  if (!isIn(steps, command) && !(isIn(wholeRuns, command) && paths.length === 0)) {
    console.error(
      `There is no step "${args.join(" ")}". Steps: ${Object.keys(steps).join(", ")}; none: \`npm test\`. \`npm run unit -- PATH…\` runs the files that contain PATH.`,
    );
    return 2;
  }
  if (!isQuick && command !== "check" && command !== "seeds") checkPeers();
  if (drawnFiles.length > 0 && etcdBinary() !== undefined) {
    Object.assign(runEnv, drawnFilesEnv(drawnFiles));
    console.log(
      `drawn by seed ${testSeed} for an ordinary box, and replayed by: QUOIN_BOX=ordinary npm run e2e -- ${drawnFiles.join(" ")}`,
    );
  }
  const done = isIn(steps, command) ? [await steps[command](paths)] : await wholeRuns[command]();
  const filesLeftOut = command === "quick" ? reportLeftOut(done) : 0;
  for (const line of closingLines(done, systemClock.monotonic() - start, filesLeftOut)) console.log(line);
  return done.some((step) => step.failed > 0 || step.passed === 0) ? 1 : 0;
}

/** Runs all steps even after a failure, so that one run shows every problem. */
async function runAll(): Promise<Step[]> {
  return [await timeStep(checkStep()), ...(await runBothSuites())];
}

async function runQuick(): Promise<Step[]> {
  // The type check uses one core, so the tests begin beside it.
  const checked = timeStep(checkStep());
  const tested = await runBothSuites();
  const done = [await checked, ...tested];
  saveQuickRun(root, listResults(done));
  return done;
}

function listResults(done: readonly Step[]): FileResult[] {
  return done.flatMap(({ results }) => results ?? []);
}

/** Says which commands run what `npm test` has left out, and returns the number of files that it did not load. */
function reportLeftOut(done: readonly Step[]): number {
  const all = testFiles(root, "test/**/*.test.ts", undefined, []);
  const { tests, slow, sweeps } = countLeftOut(all, listResults(done));
  console.log(
    `left for npm run test:all: the other checks, ${slow} slow files, and ${tests} skipped tests, which are slow or need system programs, etcd or root`,
  );
  console.log(`left for npm run sweeps: ${sweeps} files`);
  return slow + sweeps;
}

async function runRest(): Promise<Step[]> {
  return (await runAll()).map((step) => {
    const results = step.results?.map((result) => withoutCounted(result, quickRun));
    return results ? toStep(step.name, results, step.secondTries) : step;
  });
}

/**
 * Runs the suites and the simulators concurrently, so that each uses the CPU while another waits. Then retries
 * the tests that ran into a deadline.
 */
async function runBothSuites(): Promise<Step[]> {
  const processes = isQuick ? sideBySideWhenQuick : sideBySide;
  const unit = unitStep([], { endAt, concurrency: processes.unit });
  const more = { processes: isQuick ? 0 : concurrency.e2e - processes.e2e, after: unit };
  const e2e = e2eStep([], { endAt, concurrency: processes.e2e, more });
  const again: Step[] = [];
  for (const step of await Promise.all([unit, e2e, seedsStep([], { endAt })].map(timeStep)))
    again.push(systemClock.monotonic() < endAt ? await repeatLateTests(step) : step);
  return again;
}

/** Prints when a step that has just begun ran, counted from the start of the run. */
async function timeStep(running: Promise<Step>): Promise<Step> {
  const readTime = (): string => formatMinutes(systemClock.monotonic() - start);
  const begun = readTime();
  const step = await running;
  console.log(`⏱ ${step.name} ran from ${begun} to ${readTime()}`);
  return step;
}

/**
 * Names the missing third-party programs that tests run against, whose tests count as skipped. `--install`
 * installs them first.
 */
function checkPeers(): void {
  checkDebianPackages({ install });
  const reason = install ? installEtcd((line) => console.log(line)) : "this brings it: npm run etcd";
  if (etcdBinary() === undefined)
    console.log(`left out and counted as skipped: the tests that need etcd (${reason})`);
}

async function checkStep(): Promise<Step> {
  const isWanted = (name: string): boolean =>
    isQuick ? quickChecks.has(name) : quickRun.length === 0 || !quickChecks.has(name);
  const checked = await runChecks(root, isWanted);
  for (const { name, problems, warnings, ms } of checked) {
    console.log(`${problems === "" ? "✔" : "✖"} ${name} (${(ms / 1000).toFixed(1)} s)`);
    if (problems !== "") console.log(problems);
    if (warnings !== "") console.log(`warning: ${warnings}`);
  }
  const failures = checked.filter(({ problems }) => problems !== "");
  const summaries = failures.map(({ name, problems }) => `${name}: ${problems.slice(0, maxProblemLength)}`);
  return {
    name: "check",
    passed: checked.length - failures.length,
    failed: failures.length,
    skipped: 0,
    failures: summaries,
  };
}

async function unitStep(filters: readonly string[], options: TestOptions = {}): Promise<Step> {
  const files = testFiles(root, "test/**/*.test.ts", "test/e2e/", filters).filter(belongsToRun);
  const isWhole = filters.length === 0;
  const whole = isWhole ? { concurrency: concurrency.unit } : {};
  const env = { ...runEnv, ...(isWhole ? await getBundledBoxes() : {}) };
  return toStep(
    "unit",
    await runTests(root, files, { filesTogether: unitFilesPerProcess, ...whole, ...options, env, show }),
  );
}

async function e2eStep(filters: readonly string[], options: TestOptions = {}): Promise<Step> {
  const files = listE2eFiles(filters).filter(belongsToRun);
  await using browser = isQuick ? undefined : await shareBrowser();
  const isWhole = filters.length === 0;
  const together = isWhole ? wholeE2e : {};
  const env = {
    ...runEnv,
    ...browser?.env,
    ...(isWhole ? { ...withoutPictures, ...(await getBundledBoxes()) } : {}),
  };
  return toStep("e2e", await runTests(root, files, { ...together, ...options, env, show }));
}

async function sweepsStep(filters: readonly string[]): Promise<Step> {
  const isSwept = (file: string): boolean =>
    isOnlySwept(file) || /runner\/(sweeps|properties)\.ts/.test(readFileSync(join(root, file), "utf8"));
  // The words after "ordinary-box" select a part of the everyday files.
  const [first, ...part] = filters;
  const isOrdinary = first === "ordinary-box";
  const swept = isOrdinary
    ? []
    : testFiles(root, "test/**/*.test.ts", "test/runner/", filters).filter(isSwept);
  const everyday = isOrdinary || first === undefined ? listE2eFiles(part).filter(runsAtOrdinaryBox) : [];
  await using browser = await shareBrowser();
  const env = { ...runEnv, ...browser.env, ...withoutPictures, ...(await getBundledBoxes()) };
  const results = await runTests(root, swept, {
    env: { ...env, ...sweepEnv },
    show,
    longestMs: longestSweepMs,
  });
  const atOrdinaryBox = { env: { ...env, ...ordinaryBoxEnv }, show, ...wholeE2e };
  return toStep("sweeps", [...results, ...(await runTests(root, everyday, atOrdinaryBox))]);
}

function toStep(
  name: Step["name"],
  results: readonly FileResult[],
  secondTries: readonly string[] = [],
): Step {
  return { name, ...totals(results), results, secondTries };
}

async function repeatLateTests(step: Step): Promise<Step> {
  if (step.results === undefined || step.failed === 0) return step;
  const { results, secondTries } = await repeatAfterDeadlines(step.results, (file) => {
    console.log(`once more after a deadline, alone: ${file}`);
    return runTests(root, [file], { endAt, env: runEnv, show });
  });
  return toStep(step.name, results, secondTries);
}

/**
 * Runs the simulator. Its output ends with {"seeds":N} or, after a violation, with the seed that replays it
 * and a non-zero exit code.
 */
async function seedsStep(_filters: readonly string[], { endAt }: TestOptions = {}): Promise<Step> {
  const isWhole = endAt !== undefined;
  const timeoutMs = isWhole ? endAt - systemClock.monotonic() : totalTimeoutMs;
  const lives = String(isWhole ? seeds[isQuick ? "quick" : "whole"] : seeds.alone);
  const simulator = [process.execPath, "test/sim/run.ts", "--seeds", lives];
  const { code, output } = await runProgram("nice", simulator, { cwd: root, timeoutMs, show });
  const lines = output.trim().split("\n");
  const last = /^\{"seeds":(\d+)\}$/.exec(lines.at(-1) ?? "");
  if (code === 0 && last !== null && Number(last[1]) > 0)
    return { name: "seeds", passed: Number(last[1]), failed: 0, skipped: 0, failures: [] };
  const reason = lines.find((line) => /violation|seed/i.test(line)) ?? lines.at(-1);
  return {
    name: "seeds",
    passed: 0,
    failed: 1,
    skipped: 0,
    failures: [reason || `it ended with code ${code}`],
  };
}
