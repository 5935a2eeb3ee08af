// `npm test`, and its parts: check, unit, e2e, seeds; `npm run sweeps`. Ends with one closing line that says what ran, or what failed first.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { systemClock } from "../daemon/runtime/clock.ts";
import { joinedBoxes } from "./e2e/joined-boxes.ts";
import { shareBrowser, withoutPictures } from "./e2e/shared-browser.ts";
import { check } from "./runner/check.ts";
import { run } from "./runner/child.ts";
import { closingLines, type Step } from "./runner/closing.ts";
import { runTests, type TestOptions, testFiles } from "./runner/node-tests.ts";
import { type FileResult, totals } from "./runner/results.ts";
import { repeatAfterDeadlines } from "./runner/second-run.ts";
import { sweeping } from "./runner/sweeps.ts";
import { bringDebianPackages } from "./setup/debian.ts";
import { bringEtcd } from "./setup/etcd.ts";

/** Simulated lives of a box. `npm run seeds` lives more, until each kind of step has had its crash. */
const seeds = { whole: 200, alone: 2000 };
/** Files in one process, at most: each leaves some memory behind. */
const unitFilesTogether = 80;
const e2eFilesTogether = 40;
/** Processes of tests at a time in a step that runs by itself: they wait for disks and timers, and boxes, browsers and printers for each other. */
const concurrency = { unit: 4, e2e: 5 };
/** The same in `npm test`, where both steps run side by side. */
const sideBySide = { unit: 2, e2e: 4 };

/** Characters of what a check found, told again at the very end. */
const longestProblem = 2_000;

const root = join(import.meta.dirname, "..");
const start = systemClock.monotonic();
/** End of `npm test` on any machine: what has not ended by then has failed. */
const wholeMs = 75 * 60_000;
/** Sweeps look at everything, and have the time for it. */
const longestSweepMs = 3 * 3_600_000;

/** Joined once, for every step. */
const boxes = (): ReturnType<typeof joinedBoxes> => (joined ??= joinedBoxes(root));
let joined: ReturnType<typeof joinedBoxes> | undefined;

const show = (text: string | Buffer): void => void process.stdout.write(text);
const steps = { check: checkStep, unit: unitStep, e2e: e2eStep, seeds: seedsStep, sweeps: sweepsStep };
type StepName = keyof typeof steps;
const isStep = (name: string): name is StepName => Object.hasOwn(steps, name);

process.exitCode = await main(process.argv.slice(2));

async function main([asked, ...filters]: readonly string[]): Promise<number> {
  if (asked !== undefined && !isStep(asked)) {
    console.error(
      `There is no step "${asked}". Steps: ${Object.keys(steps).join(", ")}; none: \`npm test\`. \`npm run unit -- PATH…\` runs the files that contain PATH.`,
    );
    return 2;
  }
  if (asked !== "check" && asked !== "seeds") bringPeers();
  const done = asked === undefined ? await all() : [await steps[asked](filters)];
  for (const line of closingLines(done, systemClock.monotonic() - start)) console.log(line);
  return done.some((step) => step.failed > 0) ? 1 : 0;
}

/** All steps, even after a failure: one run tells everything. Then the tests that ran into a deadline, once more. */
async function all(): Promise<Step[]> {
  const endAt = start + wholeMs;
  const checked = await checkStep();
  // Side by side: each takes what the others leave of the processors while they wait.
  const unit = unitStep([], { endAt, concurrency: sideBySide.unit });
  const e2e = e2eStep([], { endAt, concurrency: sideBySide.e2e, oneMoreAfter: unit });
  const done = [checked, ...(await Promise.all([unit, e2e, seedsStep([], { endAt })]))];
  const again: Step[] = [];
  for (const step of done)
    again.push(systemClock.monotonic() < endAt ? await repeatLateTests(step, endAt) : step);
  return again;
}

/** Installs the programs that tests use as peers. Missing ones are named, and their tests counted as skipped. */
function bringPeers(): void {
  bringDebianPackages();
  const lacking = bringEtcd((line) => console.log(line));
  if (lacking !== undefined)
    console.log(`left out and counted as skipped: the tests that need etcd (${lacking})`);
}

async function checkStep(): Promise<Step> {
  const checked = await check(root);
  for (const { name, problems, warnings, ms } of checked) {
    console.log(`${problems === "" ? "✔" : "✖"} ${name} (${(ms / 1000).toFixed(1)} s)`);
    if (problems !== "") console.log(problems);
    if (warnings !== "") console.log(`warning: ${warnings}`);
  }
  const failures = checked.filter(({ problems }) => problems !== "");
  const told = failures.map(({ name, problems }) => `${name}: ${problems.slice(0, longestProblem)}`);
  return {
    name: "check",
    passed: checked.length - failures.length,
    failed: failures.length,
    skipped: 0,
    failures: told,
  };
}

async function unitStep(filters: readonly string[], options: TestOptions = {}): Promise<Step> {
  const files = testFiles(root, "test/**/*.test.ts", "test/e2e/", filters);
  const isWhole = filters.length === 0;
  const whole = isWhole ? { concurrency: concurrency.unit, env: await boxes() } : {};
  return tested(
    "unit",
    await runTests(root, files, { filesTogether: unitFilesTogether, ...whole, ...options, show }),
  );
}

async function e2eStep(filters: readonly string[], options: TestOptions = {}): Promise<Step> {
  const files = testFiles(root, "test/e2e/**/*.test.ts", "test/e2e/sweeps/", filters);
  await using browser = await shareBrowser();
  const isWhole = filters.length === 0;
  const together = isWhole ? { filesTogether: e2eFilesTogether, concurrency: concurrency.e2e } : {};
  const env = { ...browser.env, ...(isWhole ? { ...withoutPictures, ...(await boxes()) } : {}) };
  return tested("e2e", await runTests(root, files, { ...together, ...options, env, show }));
}

async function sweepsStep(filters: readonly string[]): Promise<Step> {
  const isSwept = (file: string): boolean =>
    file.startsWith("test/e2e/sweeps/") ||
    readFileSync(join(root, file), "utf8").includes("runner/sweeps.ts");
  const files = testFiles(root, "test/**/*.test.ts", "test/runner/", filters).filter(isSwept);
  await using browser = await shareBrowser();
  const env = { ...sweeping, ...browser.env, ...withoutPictures, ...(await boxes()) };
  return tested("sweeps", await runTests(root, files, { env, show, longestMs: longestSweepMs }));
}

function tested(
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
  return tested(step.name, results, secondTries);
}

/** The simulator ends its output with {"seeds":N}; when a life violates a rule, with the seed that replays it and another exit code. */
async function seedsStep(_filters: readonly string[], { endAt }: TestOptions = {}): Promise<Step> {
  const isWhole = endAt !== undefined;
  const timeoutMs = isWhole ? endAt - systemClock.monotonic() : wholeMs;
  const lives = String(isWhole ? seeds.whole : seeds.alone);
  const args = [process.execPath, "test/sim/run.ts", "--seeds", lives];
  const { code, output } = await run("nice", args, { cwd: root, timeoutMs, show });
  const lines = output.trim().split("\n");
  const last = /^\{"seeds":(\d+)\}$/.exec(lines.at(-1) ?? "");
  if (code === 0 && last !== null && Number(last[1]) > 0)
    return { name: "seeds", passed: Number(last[1]), failed: 0, skipped: 0, failures: [] };
  const said = lines.find((line) => /violation|seed/i.test(line)) ?? lines.at(-1);
  return {
    name: "seeds",
    passed: 0,
    failed: 1,
    skipped: 0,
    failures: [said || `it ended with code ${code}`],
  };
}
