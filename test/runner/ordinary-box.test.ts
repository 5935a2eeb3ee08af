// Tests the switch to an ordinary box, its drawing, and the check of the boxes' logs, on small everyday files.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { type TestContext, test } from "node:test";
import { createScratchTree } from "#test/architecture/scratch.ts";
import { needs } from "#test/setup/tools.ts";
import { checkLog, expectInLog, takeLoggedFailure } from "./log-check.ts";
import { notAtOrdinaryBox, notEveryday } from "./lone-box-tests.ts";
import { runTests } from "./node-tests.ts";
import { drawnFilesEnv, drawTenth, noteRunningTest, runsAtOrdinaryBox } from "./ordinary-box.ts";
import { totals } from "./results.ts";

const root = join(import.meta.dirname, "../..");
const files = globSync("test/e2e/**/*.test.ts", { cwd: root }).sort();
const everydayFile = "test/e2e/people/a.test.ts";

async function runEverydayFile(t: TestContext, source: string, env: Readonly<Record<string, string>> = {}) {
  const preamble = 'import assert from "node:assert/strict"; import { test } from "node:test";';
  const scratch = createScratchTree(t, { [everydayFile]: preamble + source });
  let report = "";
  const show = (text: string): void => {
    report += text;
  };
  const options = { env: { QUOIN_BOX: "", QUOIN_LOGGED: "", ...env }, show };
  return { ...totals(await runTests(scratch, [everydayFile], options)), report };
}

test("ten seeds in a row draw every everyday file once, and no exception", () => {
  const drawn = Array.from({ length: 10 }, (_, seed) => drawTenth(files, seed + 7)).flat();
  assert.deepEqual(drawn.sort(), files.filter(runsAtOrdinaryBox));
  assert.ok(drawn.includes("test/e2e/terminals/kiosk.test.ts"));
  assert.ok(!drawn.includes("test/e2e/boxes/cluster.test.ts"));
});

test("every exception names a file or a test that exists", () => {
  const exists = (entry: string): boolean => {
    const [path, name = ""] = entry.split(" > ");
    const file = files.find((each) => each.startsWith(`test/e2e/${path}`));
    return file !== undefined && readFileSync(join(root, file), "utf8").includes(name);
  };
  const entries = [notEveryday, notAtOrdinaryBox].flatMap((list) => Object.values(list).flat());
  assert.deepEqual(
    entries.filter((entry) => !exists(entry)),
    [],
  );
});

const loggingTests = `
import { PassThrough } from "node:stream";
import { checkLog } from "${import.meta.resolve("./log-check.ts")}";
const stderr = new PassThrough();
checkLog(stderr);
const logs = (line) => async () => {
  await new Promise(setImmediate);
  stderr.write(JSON.stringify(line) + "\\n");
  await new Promise(setImmediate);
};
const refusal = { level: 40, msg: "refused", what: "set-pin", reason: "browser-needed" };
const bug = { level: 50, msg: "scheduled work failed", work: "refill", errorKind: "TypeError" };
test("background", logs({ ...refusal, way: "box" }));
test("answered", logs({ ...refusal, way: "web" }));
test("bug", logs(bug));
const unbooked = { level: 40, msg: "a scan was not booked" };
test("dropped", logs({ ...unbooked, refused: "bad-input" }));
test("outage", logs({ ...unbooked, refused: "box-cut-off" }));
test("held", logs({ level: 30, msg: "held", refused: "strength-too-low" }));
test("stop", logs({ level: 50, msg: "a request met a bug", error: "no reading from a closed database" }));
test("rude printer", logs({ level: 40, msg: "nothing sent", errorKind: "Fault", error: "refused" }));
`;

test("a background task's refusal or bug fails the test, and an outage or a printer's fault does not", async (t) => {
  const { passed, failures } = await runEverydayFile(t, loggingTests);
  assert.deepEqual(
    failures.map((failure) => failure.split("\n")[0]),
    [
      `${everydayFile}: background: a box only logged: refused: set-pin: browser-needed`,
      `${everydayFile}: bug: a box only logged: scheduled work failed: refill: TypeError`,
      `${everydayFile}: dropped: a box only logged: a scan was not booked: bad-input`,
    ],
  );
  assert.equal(passed, 5);
});

test("a line that the test has declared fails nothing", (t) => {
  noteRunningTest(everydayFile);
  t.after(() => noteRunningTest(""));
  const stderr = new PassThrough();
  checkLog(stderr);
  expectInLog(/provoked/);
  stderr.emit("data", '{"level":50,"msg":"provoked","errorKind":"Bug"}\n');
  assert.equal(takeLoggedFailure(), undefined);
});

test("QUOIN_LOGGED=print fails nothing, and lists the faults that are allowed too", async (t) => {
  const { passed, report } = await runEverydayFile(t, loggingTests, { QUOIN_LOGGED: "print" });
  assert.equal(passed, 8);
  assert.match(report, /would fail: refused: set-pin.*\n.*would fail: scheduled.*logged: nothing sent/s);
});

test("a drawn file's hall is an ordinary box, with the terminal, and its socket has an operator's rights", {
  skip: needs("etcd"),
}, async (t) => {
  const source = `
    import { fetchUser, startHall, tapCard, waitForScreen } from "${import.meta.resolve("#test/e2e/support/hall.ts")}";
    test("hall", async (t) => {
      const { box } = await startHall(t);
      const { role, boxes } = await box.client.call("GET /api/v1/cluster");
      assert.deepEqual([role, boxes.length, (await fetchUser(box)).balance], ["observer", 2, 50_000]);
      await tapCard(box, "C0FFEE");
      await waitForScreen(box, /Amélie/);
    });`;
  const { passed, failures } = await runEverydayFile(t, source, drawnFilesEnv([everydayFile]));
  assert.deepEqual([passed, failures], [1, []]);
});
