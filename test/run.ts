// Runs `npm test`, its parts (check, unit, e2e, seeds) and `npm run sweeps`. The last line says what ran, or
// what failed first.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { systemClock } from "../daemon/runtime/clock.ts";
import { prepareBundledBoxes } from "./e2e/bundled-boxes.ts";
import { shareBrowser, withoutPictures } from "./e2e/shared-browser.ts";
import { runChecks } from "./runner/check.ts";
import { runProgram } from "./runner/child.ts";
import { closingLines, type Step } from "./runner/closing.ts";
import { runTests, type TestOptions, testFiles } from "./runner/node-tests.ts";
import { type FileResult, totals } from "./runner/results.ts";
import { repeatAfterDeadlines } from "./runner/second-run.ts";
import { sweepEnv } from "./runner/sweeps.ts";
import { installDebianPackages } from "./setup/debian.ts";
import { installEtcd } from "./setup/etcd.ts";

/**
 * Number of simulator runs, each with its own random seed: `whole` in `npm test`, and `alone` in `npm run
 * seeds`. The latter is large enough that a simulated crash hits every kind of step.
 */
const seeds = { whole: 200, alone: 2000 };
/** Maximum number of files per process, because each file leaks some memory. */
const unitFilesPerProcess = 80;
const e2eFilesPerProcess = 40;
/**
 * Concurrent test processes when a step runs alone. More than the cores, because tests mostly wait for disks,
 * timers and each other's processes.
 */
const concurrency = { unit: 4, e2e: 5 };
/**
 * Number of concurrent processes for the unit and end-to-end tests in `npm test`, which runs both suites at
 * once.
 */
const sideBySide = { unit: 2, e2e: 4 };

/** Maximum length of a check's problem text when it is repeated at the end. */
const maxProblemLength = 2_000;

const root = join(import.meta.dirname, "..");
const start = systemClock.monotonic();
/** Deadline for the whole of `npm test`; anything still running then has failed. */
const totalTimeoutMs = 75 * 60_000;
/** Time limit for one sweep file, long because sweeps are exhaustive. */
const longestSweepMs = 3 * 3_600_000;

/** Bundles the box program on first use, once for all steps. */
const getBundledBoxes = (): ReturnType<typeof prepareBundledBoxes> => (joined ??= prepareBundledBoxes(root));
let joined: ReturnType<typeof prepareBundledBoxes> | undefined;

const show = (text: string | Buffer): void => void process.stdout.write(text);
const steps = { check: checkStep, unit: unitStep, e2e: e2eStep, seeds: seedsStep, sweeps: sweepsStep };
type StepName = keyof typeof steps;
const isStep = (name: string): name is StepName => Object.hasOwn(steps, name);

process.exitCode = await main(process.argv.slice(2));

async function main([stepName, ...filters]: readonly string[]): Promise<number> {
  if (stepName !== undefined && !isStep(stepName)) {
    console.error(
      `There is no step "${stepName}". Steps: ${Object.keys(steps).join(", ")}; none: \`npm test\`. \`npm run unit -- PATH…\` runs the files that contain PATH.`,
    );
    return 2;
  }
  if (stepName !== "check" && stepName !== "seeds") installPeers();
  const done = stepName === undefined ? await runAllSteps() : [await steps[stepName](filters)];
  for (const line of closingLines(done, systemClock.monotonic() - start)) console.log(line);
  return done.some((step) => step.failed > 0) ? 1 : 0;
}

/**
 * Runs all steps even after a failure, so that one run shows every problem. Then retries the tests that ran
 * into a deadline.
 */
async function runAllSteps(): Promise<Step[]> {
  const endAt = start + totalTimeoutMs;
  const checked = await checkStep();
  // Run the steps concurrently, so that each uses the CPU while the others wait.
  const unit = unitStep([], { endAt, concurrency: sideBySide.unit });
  const e2e = e2eStep([], { endAt, concurrency: sideBySide.e2e, oneMoreAfter: unit });
  const done = [checked, ...(await Promise.all([unit, e2e, seedsStep([], { endAt })]))];
  const again: Step[] = [];
  for (const step of done)
    again.push(systemClock.monotonic() < endAt ? await repeatLateTests(step, endAt) : step);
  return again;
}

/**
 * Installs the third-party programs that tests run against. Missing ones are listed, and their tests count as
 * skipped.
 */
function installPeers(): void {
  installDebianPackages();
  const lacking = installEtcd((line) => console.log(line));
  if (lacking !== undefined)
    console.log(`left out and counted as skipped: the tests that need etcd (${lacking})`);
}

async function checkStep(): Promise<Step> {
  const checked = await runChecks(root);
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
  const files = testFiles(root, "test/**/*.test.ts", "test/e2e/", filters);
  const isWhole = filters.length === 0;
  const whole = isWhole ? { concurrency: concurrency.unit, env: await getBundledBoxes() } : {};
  return toStep(
    "unit",
    await runTests(root, files, { filesTogether: unitFilesPerProcess, ...whole, ...options, show }),
  );
}

async function e2eStep(filters: readonly string[], options: TestOptions = {}): Promise<Step> {
  const files = testFiles(root, "test/e2e/**/*.test.ts", "test/e2e/sweeps/", filters);
  await using browser = await shareBrowser();
  const isWhole = filters.length === 0;
  const together = isWhole ? { filesTogether: e2eFilesPerProcess, concurrency: concurrency.e2e } : {};
  const env = { ...browser.env, ...(isWhole ? { ...withoutPictures, ...(await getBundledBoxes()) } : {}) };
  return toStep("e2e", await runTests(root, files, { ...together, ...options, env, show }));
}

async function sweepsStep(filters: readonly string[]): Promise<Step> {
  const isSwept = (file: string): boolean =>
    file.startsWith("test/e2e/sweeps/") ||
    /runner\/(sweeps|properties)\.ts/.test(readFileSync(join(root, file), "utf8"));
  const files = testFiles(root, "test/**/*.test.ts", "test/runner/", filters).filter(isSwept);
  await using browser = await shareBrowser();
  const env = { ...sweepEnv, ...browser.env, ...withoutPictures, ...(await getBundledBoxes()) };
  return toStep("sweeps", await runTests(root, files, { env, show, longestMs: longestSweepMs }));
}

function toStep(
  name: Step["name"],
  results: readonly FileResult[],
  secondTries: readonly string[] = [],
): Step {
  return { name, ...totals(results), results, secondTries };
}

async function repeatLateTests(step: Step, endAt: number): Promise<Step> {
  if (step.results === undefined || step.failed === 0) return step;
  const { results, secondTries } = await repeatAfterDeadlines(step.results, (file) => {
    console.log(`once more after a deadline, alone: ${file}`);
    return runTests(root, [file], { endAt, show });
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
  const lives = String(isWhole ? seeds.whole : seeds.alone);
  const args = [process.execPath, "test/sim/run.ts", "--seeds", lives];
  const { code, output } = await runProgram("nice", args, { cwd: root, timeoutMs, show });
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
