// Tests the test runner on small files that pass, fail, skip, are empty, or exit early.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { systemClock } from "#runtime/clock.ts";
import { createScratchTree } from "#test/architecture/scratch.ts";
import { runProgram } from "./child.ts";
import { closingLines } from "./closing.ts";
import { runTests, testFiles } from "./node-tests.ts";
import { fileResult, totals } from "./results.ts";
import { heavyFirst } from "./weights.ts";

const runAndTotal = async (...args: Parameters<typeof runTests>) => totals(await runTests(...args));

const begin = 'import { describe, test } from "node:test";\n';
const recordsProcess = `import { writeFileSync } from "node:fs";\n${begin}test("one", () => writeFileSync("process-" + process.pid, ""));\n`;
const files = {
  "test/passes.test.ts": `${begin}test("one", () => {});\ndescribe("two", () => test("inner", () => {}));\n`,
  "test/skips.test.ts": `${begin}test("no tool", { skip: "needs gs" }, () => {});\ndescribe("all", { skip: "needs root" }, () => test("inner", () => {}));\n`,
  "test/fails.test.ts": `${begin}test("good", () => {});\ndescribe("in", () => test("bad", () => { throw new Error("boom"); }));\n`,
  "test/planned.test.ts": `${begin}test("later", { todo: true }, () => {});\n`,
  "test/empty.test.ts": "export const nothing = 0;\n",
  "test/leaves.test.ts": `${begin}test("told", () => {});\ntest("leaves", () => process.exit(0));\ntest("never told", () => {});\n`,
  "test/lingers.test.ts": `${begin}test("done", () => void setInterval(() => {}, 1_000));\n`,
  "test/broken.test.ts": 'import "./gone.ts";\n',
  "test/e2e/far.test.ts": `${begin}test("far", () => {});\n`,
};

test("the runner counts passed and skipped tests, but not suites", async (t) => {
  const root = createScratchTree(t, files);
  assert.deepEqual(await runAndTotal(root, ["test/passes.test.ts", "test/skips.test.ts"]), {
    passed: 2,
    failed: 0,
    skipped: 2,
    failures: [],
  });
});

/** Masks the temporary folder's name, which differs on each run. */
const maskPaths = (failures: readonly string[]) => failures.map((failure) => failure.replace(/'.*/s, "…"));

for (const [name, expected] of Object.entries({
  fails: { passed: 1, failed: 1, skipped: 0, failures: ["test/fails.test.ts: bad: boom"] },
  planned: { passed: 0, failed: 1, skipped: 0, failures: ["test/planned.test.ts: later"] },
  empty: {
    passed: 0,
    failed: 1,
    skipped: 0,
    failures: ["test/empty.test.ts: it holds no test, or ended before telling of one"],
  },
  broken: { passed: 0, failed: 1, skipped: 0, failures: ["test/broken.test.ts: Cannot find module …"] },
})) {
  test(`a test file that ${name} fails the run, with the reason`, async (t) => {
    const result = await runAndTotal(createScratchTree(t, files), [`test/${name}.test.ts`]);
    assert.deepEqual({ ...result, failures: maskPaths(result.failures) }, expected);
  });
}

test("a test file that exits with 0 before its tests finish fails the run", async (t) => {
  const result = await runAndTotal(createScratchTree(t, files), ["test/leaves.test.ts"]);
  assert.equal(result.failed, 1);
  assert.match(result.failures[0] ?? "", /^test\/leaves\.test\.ts: it /);
});

test("a test file that leaves a handle open neither hangs nor fails the run", async (t) => {
  assert.deepEqual(await runAndTotal(createScratchTree(t, files), ["test/lingers.test.ts"]), {
    passed: 1,
    failed: 0,
    skipped: 0,
    failures: [],
  });
});

test("the test runner starts no file after its deadline, and reports that", async (t) => {
  const { passed, failures } = await runAndTotal(createScratchTree(t, files), ["test/passes.test.ts"], {
    endAt: 0,
  });
  assert.deepEqual([passed, failures], [0, ["test/passes.test.ts: the time was over before its tests were"]]);
});

test("test files share a process, and continue in a new one if a file exits", async (t) => {
  const many = Object.fromEntries(
    Array.from({ length: 18 }, (_, i) => [`test/many/${i + 10}.test.ts`, recordsProcess]),
  );
  const root = createScratchTree(t, {
    ...many,
    "test/many/15.test.ts": `${begin}test("leaves", () => process.exit(0));\n`,
  });
  const results = await runTests(root, Object.keys(many), { filesTogether: 12 });
  assert.deepEqual(
    results.filter(({ failures }) => failures.length > 0).map(({ file }) => file),
    ["test/many/15.test.ts"],
  );
  assert.equal(totals(results).passed, 17);
  const processes = readdirSync(root).filter((name) => name.startsWith("process-"));
  assert.ok(processes.length <= 5, `${processes.length} processes`);
});

test("the process of a failed test file is not reused", async (t) => {
  const fails = `${recordsProcess}test("bad", () => { throw new Error("boom"); });\n`;
  const root = createScratchTree(t, {
    "a.test.ts": recordsProcess,
    "b.test.ts": fails,
    "c.test.ts": recordsProcess,
  });
  const { passed, failures } = await runAndTotal(root, ["a.test.ts", "b.test.ts", "c.test.ts"], {
    filesTogether: 3,
    concurrency: 1,
  });
  assert.deepEqual([passed, failures], [3, ["b.test.ts: bad: boom"]]);
  assert.equal(readdirSync(root).filter((name) => name.startsWith("process-")).length, 2);
});

test("an error after the end of a test fails the run, and the report names the file that threw it", async (t) => {
  const root = createScratchTree(t, {
    "late.test.ts": `${begin}test("one", () => void setTimeout(() => { throw new Error("thrown late"); }, 100));\n`,
    "next.test.ts": `${begin}test("one", () => new Promise((resolve) => setTimeout(resolve, 200)));\n`,
  });
  const reports: string[] = [];
  const { failed } = await runAndTotal(root, ["late.test.ts", "next.test.ts"], {
    filesTogether: 2,
    concurrency: 1,
    show: (text) => void reports.push(text),
  });
  assert.equal(failed, 1);
  assert.match(reports.join(""), /late\.test\.ts.*thrown late/);
});

test("a test process that exits with an error fails the run, even if no test failed", () => {
  const records = [
    { kind: "test", file: "a", name: "one", end: "passed" },
    { kind: "file", file: "a", ms: 1, processorMs: 1, code: 0, deaths: [] },
  ] as const;
  assert.deepEqual(fileResult("a", records, { code: 0, late: false }).failures, []);
  assert.deepEqual(fileResult("a", records, { code: 7, late: false }).failures, [
    "a: its process ended with code 7, and no test says why",
  ]);
});

test("slow test files start first, and the others keep their order", () => {
  assert.deepEqual(heavyFirst(["a", "b", "c", "d"], { b: 20, d: 90 }), ["d", "b", "a", "c"]);
});

test("the runner selects files by path fragment and suite, and fails if none match", async (t) => {
  const root = createScratchTree(t, files);
  assert.equal(testFiles(root, "test/**/*.test.ts", "test/e2e/", []).length, 8);
  assert.deepEqual(testFiles(root, "test/**/*.test.ts", "test/e2e/", ["pass", "skips"]), [
    "test/passes.test.ts",
    "test/skips.test.ts",
  ]);
  assert.deepEqual(testFiles(root, "test/e2e/**/*.test.ts", undefined, []), ["test/e2e/far.test.ts"]);
  assert.equal((await runAndTotal(root, [])).failed, 1);
});

test("the runner's summary lines have a fixed format", () => {
  const all = [
    { name: "check", passed: 5, failed: 0, skipped: 0, failures: [] },
    { name: "unit", passed: 310, failed: 0, skipped: 2, failures: [] },
    { name: "e2e", passed: 12, failed: 0, skipped: 1, failures: [] },
    { name: "seeds", passed: 2000, failed: 0, skipped: 0, failures: [] },
  ] as const;
  assert.deepEqual(closingLines(all, 304_600), [
    "quoin: 322 passed, 0 failed, 3 skipped",
    "PASS check · unit 310 · e2e 12 · seeds 2000 · skipped 3 · 5:05",
  ]);
  assert.deepEqual(closingLines(all, 304_600, 40), [
    "quoin: 322 passed, 0 failed, 3 skipped",
    "PASS check · unit 310 · e2e 12 · seeds 2000 · skipped 3 · 5:05 · 40 more files left out",
  ]);
  const broken = [
    all[0],
    { ...all[1], failed: 2, failures: ["test/a.test.ts: a\n  visit", "test/b.test.ts: b"] },
    all[2],
    { ...all[3], passed: 0, failed: 1, failures: ["seed 7"] },
  ];
  assert.deepEqual(closingLines(broken, 1000), [
    "✖ test/a.test.ts: a\n      visit",
    "✖ test/b.test.ts: b",
    "✖ seed 7",
    "quoin: 322 passed, 3 failed, 3 skipped",
    "FAIL unit: test/a.test.ts: a visit",
  ]);
  const repeated = { ...all[1], secondTries: ["test/a.test.ts: a: waited\n90 s", "test/b.test.ts: b"] };
  const secondTries = [
    "↻ second try 1 of 2, after a deadline: test/a.test.ts: a: waited 90 s",
    "↻ second try 2 of 2, after a deadline: test/b.test.ts: b",
  ];
  assert.deepEqual(closingLines([repeated], 1000), [
    ...secondTries,
    "quoin: 310 passed, 0 failed, 2 skipped",
    "PASS unit 310 · skipped 2 · second tries 2 · 0:01",
  ]);
  assert.deepEqual(
    closingLines([{ ...repeated, failed: 1, failures: ["b"] }], 1000).slice(0, 2),
    secondTries,
  );
  assert.deepEqual(
    closingLines([{ name: "e2e", passed: 0, failed: 0, skipped: 4, failures: [] }], 0)[1],
    "FAIL e2e: no test ran",
  );
});

test("a program that times out is killed along with its children", async (t) => {
  const root = createScratchTree(t, { "a.sh": "sleep 300 & echo $!; wait\n" });
  const { late, output } = await runProgram("sh", ["a.sh"], { cwd: root, timeoutMs: 300 });
  assert.equal(late, true);
  const grandchild = Number(output.trim());
  assert.ok(grandchild > 1);
  const alive = (): boolean => {
    try {
      return process.kill(grandchild, 0);
    } catch {
      return false;
    }
  };
  const deadline = systemClock.timeout(5000);
  while (alive() && !deadline.aborted) await systemClock.sleep(10);
  assert.equal(alive(), false);
});

test("a test process that starts later picks up the test files not yet run", async (t) => {
  const root = createScratchTree(t, { "a.test.ts": recordsProcess, "b.test.ts": recordsProcess });
  const leave = Promise.withResolvers<void>();
  const options = { filesTogether: 2, concurrency: 0, more: { processes: 1, after: leave.promise } };
  const ran = runAndTotal(root, ["a.test.ts", "b.test.ts"], options);
  leave.resolve();
  assert.equal((await ran).passed, 2);
});
