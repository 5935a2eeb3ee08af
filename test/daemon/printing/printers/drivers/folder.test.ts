// Tests the folder printer: the written documents and the paper log, also after a crash.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { appendFile, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { type TestContext, test } from "node:test";
import { judgeEvidence } from "#domain/jobs/charges/page-count-evidence.ts";
import { createFolderPrinter } from "#printing/printers/drivers/folder.ts";
import { systemClock } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";
import { buildPrintOrder, createRecordingWatcher } from "./driver-fixture.ts";

async function folder(t: TestContext): Promise<string> {
  const directory = await mkdtemp(path.join(tmpdir(), "quoin-folder-"));
  t.after(() => rm(directory, { recursive: true, force: true }));
  return directory;
}
const open = (directory: string) => createFolderPrinter(directory, { clock: systemClock });
const lines = async (directory: string): Promise<Record<string, unknown>[]> =>
  (await readFile(path.join(directory, "paper.jsonl"), "utf8"))
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as Record<string, unknown>);

test("the print-to-folder driver copies the document unchanged and logs each side with its sheet", async (t) => {
  const directory = path.join(await folder(t), "made when needed");
  const order = buildPrintOrder(6, { ticket: { copies: 2, sides: "two-sided-long-edge" }, chunks: 3 });
  const following = createRecordingWatcher();
  const evidence = await open(directory).print(order, following);
  assert.deepEqual(evidence, {
    source: "paper-log",
    final: "completed",
    impressions: 6,
    sheets: 4,
    sent: true,
  });
  assert.deepEqual(judgeEvidence(evidence, order.expected, undefined), {
    impressions: 6,
    verified: true,
    none: false,
  });
  assert.deepEqual(following.handles, [`${order.reference}.pdf`]);
  assert.equal((await readFile(path.join(directory, `${order.reference}.pdf`))).length, order.bytes);
  const paper = await lines(directory);
  assert.deepEqual(
    paper.slice(0, 6).map(({ copy, sheet, side }) => [copy, sheet, side]),
    [
      [1, 1, "front"],
      [1, 1, "back"],
      [1, 2, "front"],
      [2, 3, "front"],
      [2, 3, "back"],
      [2, 4, "front"],
    ],
  );
  assert.equal(paper[6]?.final, "completed");
});

test("the print-to-folder driver creates its directory, but not missing parent directories", async (t) => {
  const root = await folder(t);
  await assert.rejects(open(path.join(root, "no", "paper")).status(new AbortController().signal), (error) =>
    isFault(error, "printer-failed"),
  );
  assert.deepEqual(await readdir(root), []);
});

test("the print-to-folder driver never prints the same job reference twice", async (t) => {
  const directory = await folder(t);
  await open(directory).print(buildPrintOrder(1), createRecordingWatcher());
  const again = createRecordingWatcher();
  await assert.rejects(
    open(directory).print(buildPrintOrder(1), again),
    (error) => isFault(error, "printer-failed") && error.retry === "never",
  );
  await rm(path.join(directory, `${buildPrintOrder(1).reference}.pdf`));
  await assert.rejects(open(directory).print(buildPrintOrder(1), again), (error) =>
    isFault(error, "printer-failed"),
  );
  assert.deepEqual([again.handles.length, (await lines(directory)).length], [0, 2]);
});

test("a print-to-folder driver stopped mid-job reports the sides printed so far", async (t) => {
  const directory = await folder(t);
  const following = createRecordingWatcher();
  const evidence = await open(directory).print(buildPrintOrder(50), {
    ...following,
    progress: ({ impressions }) => impressions === 7 && following.stop(),
  });
  assert.deepEqual([evidence.final, evidence.impressions], ["canceled", 7]);
  assert.equal((await lines(directory)).length, 8);
});

test("the print-to-folder driver leaves no file and logs no pages for an interrupted document", async (t) => {
  const directory = await folder(t);
  const order = {
    ...buildPrintOrder(2),
    document: async function* () {
      yield Buffer.from("%PDF");
      throw Object.assign(new Error("spool"), { code: "EIO" });
    },
  };
  const evidence = await open(directory).print(order, createRecordingWatcher());
  assert.deepEqual(evidence, {
    source: "paper-log",
    final: "aborted",
    impressions: 0,
    sheets: 0,
    sent: true,
    reasons: ["EIO"],
  });
  assert.deepEqual(await readdir(directory), []);
});

test("the print-to-folder driver fails if its path is a file", async (t) => {
  const file = path.join(await folder(t), "file");
  await writeFile(file, "");
  const order = buildPrintOrder(1);
  await assert.rejects(open(file).print(order, createRecordingWatcher()), (error) =>
    isFault(error, "printer-failed"),
  );
  assert.equal(order.pulled, 0);
});

test("the print-to-folder driver refuses job references and formats that make no valid file name", async (t) => {
  const directory = await folder(t);
  for (const reference of ["../../etc/passwd", "", ".hidden", "a/b", "x".repeat(300)]) {
    await assert.rejects(
      open(directory).print(buildPrintOrder(1, { reference }), createRecordingWatcher()),
      (error) => isFault(error, "printer-failed"),
    );
  }
  await assert.rejects(
    open(directory).print(
      buildPrintOrder(1, { format: "application/octet-stream" }),
      createRecordingWatcher(),
    ),
    (error) => isFault(error, "printer-failed"),
  );
});

test("after a kill mid-job, the print-to-folder driver's log shows exactly the printed pages", async (t) => {
  const directory = await folder(t);
  const source = `
    import { createFolderPrinter } from "${import.meta.dirname}/../../../../../daemon/printing/printers/drivers/folder.ts";
    import { systemClock } from "${import.meta.dirname}/../../../../../daemon/runtime/clock.ts";
    import { buildPrintOrder, createRecordingWatcher } from "${import.meta.dirname}/driver-fixture.ts";
    await createFolderPrinter(${JSON.stringify(directory)}, { clock: systemClock }).print(buildPrintOrder(5000), { ...createRecordingWatcher(), progress: ({ impressions }) => console.log(impressions) });`;
  const child = spawn(process.execPath, ["--input-type=module-typescript", "-e", source], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  let lastCount = 0;
  for await (const chunk of child.stdout) {
    lastCount = Number(String(chunk).trim().split("\n").at(-1));
    if (lastCount >= 20) break;
  }
  child.kill("SIGKILL");
  await new Promise((resolve) => child.once("close", resolve));
  const evidence = await open(directory).recall(buildPrintOrder(1).reference, "x", createRecordingWatcher());
  assert.equal(evidence.final, "aborted");
  assert.ok((evidence.impressions ?? 0) >= lastCount && (evidence.impressions ?? 0) < 5000);
});

test("a truncated line in the print-to-folder driver's log is ignored without losing the next", async (t) => {
  const directory = await folder(t);
  await open(directory).print(buildPrintOrder(2, { reference: "first.1" }), createRecordingWatcher());
  await appendFile(
    path.join(directory, "paper.jsonl"),
    '{"reference":"second.1","impression":1,"copy":1,"si',
  );
  await open(directory).print(buildPrintOrder(3, { reference: "third.1" }), createRecordingWatcher());
  const recalled = async (reference: string) =>
    (await open(directory).recall(buildPrintOrder(1, { reference }).reference, "x", createRecordingWatcher()))
      .impressions;
  assert.deepEqual(
    [await recalled("first.1"), await recalled("second.1"), await recalled("third.1")],
    [2, 0, 3],
  );
});

test("after a crash the print-to-folder driver reports a job never started as unsent, and one whose folder is gone as unknown", async (t) => {
  const directory = await folder(t);
  const { reference } = buildPrintOrder(1);
  assert.deepEqual(await open(directory).recall(reference, undefined, createRecordingWatcher()), {
    source: "paper-log",
    final: "aborted",
    impressions: 0,
    sent: false,
  });
  assert.deepEqual(
    await open(path.join(directory, "gone")).recall(reference, "x", createRecordingWatcher()),
    {
      source: "paper-log",
      final: "unknown",
      sent: true,
    },
  );
});
