// Tests which failures get a second try, on small files that fail in their first run only.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { errors } from "playwright-core";
import { createScratchTree } from "#test/architecture/scratch.ts";
import { isDeadline } from "./deadline.ts";
import { runTests } from "./node-tests.ts";
import { totals } from "./results.ts";
import { repeatAfterDeadlines } from "./second-run.ts";

const preamble = `
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, existsSync } from "node:fs";
import { test } from "node:test";
import { DeadlineError, watchForDeath } from "${import.meta.resolve("./deadline.ts")}";
const isFirstRun = !existsSync("runs");
appendFileSync("runs", "x");
const missDeadline = () => { throw new DeadlineError("waited"); };
const hang = () => new Promise(() => {});
`;

/** Runs a file as `npm test` does: in a process for several files, then alone if it may be repeated. */
async function runFile(t: TestContext, source: string) {
  const root = createScratchTree(t, { "a.test.ts": preamble + source });
  const first = await runTests(root, ["a.test.ts"], { filesTogether: 2 });
  const { results, secondTries } = await repeatAfterDeadlines(first, (file) => runTests(root, [file]));
  const runs = readFileSync(join(root, "runs"), "utf8").length;
  return { runs, secondTries, failures: totals(results).failures };
}

const onlyAtFirst = (source: string): string => `if (isFirstRun) { ${source} } else test("a", () => {});`;

const deadlines = {
  "a wait that ran out": 'test("a", missDeadline);',
  "a wait that a helper wrapped":
    'test("a", () => { throw new Error("log", { cause: new DeadlineError("waited") }); });',
  "the time limit of node:test": 'test("a", { timeout: 1 }, hang);',
  "the time limit of a signal":
    'test("a", async () => { const signal = AbortSignal.timeout(1); await once(signal, "abort"); signal.throwIfAborted(); });',
};

for (const [name, source] of Object.entries(deadlines)) {
  test(`the runner retries ${name} once, and counts the retry`, async (t) => {
    const { runs, secondTries, failures } = await runFile(t, onlyAtFirst(source));
    assert.deepEqual([runs, secondTries.length, failures], [2, 1, []]);
  });
}

test("a Playwright timeout counts as a missed deadline, which may be retried", () => {
  assert.equal(isDeadline(new errors.TimeoutError("locator.click")), true);
});

test("the runner retries a test file at most once", async (t) => {
  assert.deepEqual(await runFile(t, 'test("a", missDeadline);'), {
    runs: 2,
    secondTries: ["a.test.ts: a: waited"],
    failures: ["a.test.ts: a: waited"],
  });
});

const otherFailures = {
  "a failed assertion": 'test("a", () => assert.equal(1, 2));',
  "an error that only speaks of a timeout": 'test("a", () => { throw new Error("Timeout: waited 90 s"); });',
  "a failed assertion beside a deadline": 'test("a", missDeadline); test("b", () => assert.fail());',
  "a process of tests that died": 'test("a", () => process.kill(process.pid, "SIGKILL"));',
  "a process of tests that died after a deadline":
    'test("a", missDeadline); test("b", () => new Promise(() => setTimeout(() => process.exit(1), 50)));',
  "a deadline after the death of a box": `test("a", async () => {
    const box = spawn("false");
    watchForDeath("the box", box);
    await once(box, "exit");
    missDeadline();
  });`,
};

for (const [name, source] of Object.entries(otherFailures)) {
  test(`the runner does not retry ${name}`, async (t) => {
    const { runs, secondTries, failures } = await runFile(t, onlyAtFirst(source));
    assert.deepEqual([runs, secondTries], [1, []]);
    assert.notDeepEqual(failures, []);
  });
}
