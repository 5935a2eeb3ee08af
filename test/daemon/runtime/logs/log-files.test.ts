// Tests the log files: lines stay whole across restarts and rotations, are read newest first, and never
// exceed their disk budget.
import assert from "node:assert/strict";
import { mkdir, mkdtemp, readdir, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { type LogFiles, openLogFiles } from "#runtime/logs/log-files.ts";

async function createDataDirectory(t: TestContext): Promise<string> {
  const data = await mkdtemp(join(tmpdir(), "quoin-log-"));
  t.after(() => rm(data, { recursive: true, force: true }));
  return data;
}

const filesIn = async (data: string): Promise<string[]> =>
  (await readdir(join(data, "log"))).sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10));

/** Builds a numbered line of about 10 KB, so that a hundred fill a file. */
const lineOf = (n: number): string => JSON.stringify({ n, filling: "x".repeat(10_500) });
function write(log: LogFiles, from: number, to: number): void {
  for (let n = from; n < to; n++) log.write(`${lineOf(n)}\n`);
}
async function numbersOf(log: LogFiles): Promise<number[]> {
  const all: number[] = [];
  for await (const line of log.newestFirst()) all.push((JSON.parse(line) as { n: number }).n);
  return all;
}

test("log files rotate at a megabyte and are read as one, newest first, even after a restart", async (t) => {
  const data = await createDataDirectory(t);
  const log = await openLogFiles(data);
  write(log, 0, 250);
  assert.deepEqual(await filesIn(data), ["1.ndjson", "2.ndjson", "3.ndjson"]);
  for (const name of await filesIn(data)) {
    const { size, mode } = await stat(join(data, "log", name));
    assert.ok(size < 1024 ** 2 + 11_000, `${name}: ${size}`);
    assert.equal(mode & 0o077, 0, "nobody else reads it");
  }
  const all = Array.from({ length: 250 }, (_, i) => 249 - i);
  assert.deepEqual(await numbersOf(log), all);
  const next = await openLogFiles(data);
  write(next, 250, 251);
  assert.deepEqual(await numbersOf(next), [250, ...all]);
  assert.equal((await filesIn(data)).length, 3, "the next life writes on where the last one stopped");
  assert.equal(await next.oldest(), lineOf(0));
});

test("only the newest 32 log files are kept, without partial lines or gaps", async (t) => {
  const data = await createDataDirectory(t);
  const log = await openLogFiles(data);
  write(log, 0, 3_600);
  const files = await filesIn(data);
  assert.ok(files.length <= 32, `${files.length} files`);
  assert.notEqual(files[0], "1.ndjson");
  const kept = await numbersOf(log);
  const oldest = kept.at(-1) ?? 0;
  assert.ok(oldest > 0 && kept.length > 3_000, `${kept.length} lines from ${oldest} on`);
  assert.deepEqual(
    kept,
    Array.from({ length: 3_600 - oldest }, (_, i) => 3_599 - i),
  );
  assert.equal(await log.oldest(), lineOf(oldest));
});

test("an unwritable log directory loses the line but does not crash the box", async (t) => {
  const data = await createDataDirectory(t);
  const log = await openLogFiles(data);
  await rm(join(data, "log"), { recursive: true });
  log.write("lost\n");
  await mkdir(join(data, "log"));
  write(log, 1, 2);
  assert.deepEqual(await numbersOf(log), [1]);
});
