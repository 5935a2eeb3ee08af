// Tests a data directory that lost a part or was only half restored: the box keeps its identity or reports
// what is missing, and never starts empty.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, type TestContext, test } from "node:test";
import { promisify } from "node:util";
import { openEmbeddedStore } from "#cluster/index.ts";
import { runQuoin } from "#test/daemon/cli/quoin.ts";
import { boxProgram } from "#test/runner/box-program.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import {
  furnishBox,
  hallConfig,
  newDirectory,
  removeDirectory,
  startBoxProcess,
  startExpectingFailure,
} from "../support/box-process.ts";
import { fetchUser, restartBoxProcess } from "../support/hall.ts";

interface StoppedBox {
  readonly data: string;
  readonly id: string;
  readonly backup: string;
}

const made: { box?: Promise<StoppedBox> } = {};
after(async () => made.box && removeDirectory((await made.box).data));

/** Creates a stopped box on which Amélie has six euros, and a backup from when she had five. */
async function makeStopped(): Promise<StoppedBox> {
  const box = await startBoxProcess();
  await furnishBox(box, `folder:${await newDirectory()}`);
  const backup = join(box.data, "monday.backup");
  await box.quoin("backup", backup);
  await box.quoin("topup", "amelie", "1.00", "--reason", "after the backup");
  assert.equal(await box.stop(), 0);
  return { data: box.data, id: box.ready.box, backup };
}

/** Returns a fresh copy of the data directory from `makeStopped`, which runs only once for all tests. */
async function copyStoppedBox(t: TestContext): Promise<StoppedBox> {
  const { data: from, id } = await (made.box ??= makeStopped());
  const data = await newDirectory();
  t.after(() => removeDirectory(data));
  await cp(from, data, { recursive: true });
  return { data, id, backup: join(data, "monday.backup") };
}

test("if box.json is lost, the box recovers its identity from the store", async (t) => {
  const { data, id } = await copyStoppedBox(t);
  await rm(join(data, "box.json"));
  const box = await restartBoxProcess(t, data);
  assert.equal(box.ready.box, id);
  assert.equal(JSON.parse(await readFile(join(data, "box.json"), "utf8")).id, id);
  assert.equal((await fetchUser(box)).balance, 60_000);
});

test("the box refuses to start if its identity file, box.json, is malformed or belongs to another box", async (t) => {
  const { data, id } = await copyStoppedBox(t);
  const file = join(data, "box.json");
  for (const [text, words] of [
    ['{"id":"00000000-0000-7000-8000-000000000000"}', /but the store is of the box/],
    ["{", /does not say who this box is/],
  ] as const) {
    await writeFile(file, text);
    const { code, output } = await startExpectingFailure(data);
    assert.deepEqual([code, words.test(output), output.includes("quoin restore")], [3, true, true], output);
    assert.equal(await readFile(file, "utf8"), text);
  }
  await rm(file);
  assert.equal((await restartBoxProcess(t, data)).ready.box, id);
});

test("lost secrets are never silently regenerated, and a backup restores card sign-in", async (t) => {
  const { data, backup } = await copyStoppedBox(t);
  await rm(join(data, "secrets"), { recursive: true });
  for (const start of [1, 2]) {
    const { code, output } = await startExpectingFailure(data);
    assert.equal(code, 3, `start ${start}`);
    for (const word of [join(data, "secrets"), "cards, codes and PINs", "quoin restore"])
      assert.ok(output.includes(word), output);
  }
  assert.equal((await runQuoin(["restore", backup, "--data", data])).code, 0);
  const box = await restartBoxProcess(t, data);
  assert.equal((await box.quoin("sim", "card", "C0FFEE", "--terminal", "hall"))["state"], "list");
});

test("a store that is lost with its mirror is never silently recreated empty, and a backup restores the balances", async (t) => {
  const { data, backup } = await copyStoppedBox(t);
  for (const name of ["store", "store-mirror"]) await rm(join(data, name), { recursive: true });
  for (const start of [1, 2]) {
    const { code, output } = await startExpectingFailure(data);
    assert.equal(code, 3, `start ${start}`);
    for (const word of [join(data, "store"), "the balances stand", "quoin restore"])
      assert.ok(output.includes(word), output);
  }
  assert.equal((await runQuoin(["restore", backup, "--data", data])).code, 0);
  assert.equal((await fetchUser(await restartBoxProcess(t, data))).balance, 50_000);
});

test("the box refuses to start if its data is in another currency than the settings say, or was written by a newer version", async (t) => {
  const { data } = await copyStoppedBox(t);
  const { code, output } = await startExpectingFailure(data, `${hallConfig}currency: CHF\n`);
  assert.deepEqual([code, /currency: CHF\b.*\bEUR\b/.test(output)], [3, true], output);
  const store = await openEmbeddedStore({ directory: join(data, "store") });
  const meta = JSON.parse((await store.get("/q/meta"))?.value ?? "");
  await store.commit({
    compares: [],
    writes: [{ key: "/q/meta", value: JSON.stringify({ ...meta, level: meta.level + 1 }) }],
  });
  await store.close();
  const newer = await startExpectingFailure(data);
  assert.deepEqual([newer.code, /written by a newer version/.test(newer.output)], [3, true], newer.output);
});

/** Timeout for a restore and a start at every interruption point, on a busy machine. */
const manyStartsMs = 900_000;

test("a restore killed at any rename leaves either all the old data or all the new", {
  skip: needs("strace"),
  timeout: manyStartsMs,
}, async (t) => {
  const { data, backup } = await copyStoppedBox(t);
  const run = promisify(execFile);
  const outcomes = { old: 0, finished: 0, restored: 0 };
  for (let nth = isSweep ? 1 : 3; outcomes.restored === 0; nth += isSweep ? 1 : 8) {
    assert.ok(nth < 60, "it never ends by itself");
    const copy = await newDirectory();
    t.after(() => removeDirectory(copy));
    await cp(data, copy, { recursive: true });
    const kill = [
      "-f",
      "-qq",
      "-o",
      join(copy, "trace"),
      "-e",
      "trace=rename",
      "-e",
      `inject=rename:signal=KILL:when=${nth}`,
    ];
    const killed = await run(
      "strace",
      [...kill, process.execPath, boxProgram(), "restore", backup, "--data", copy],
      {
        env: { ...process.env, UV_THREADPOOL_SIZE: "1" },
      },
    ).then(
      () => false,
      () => true,
    );
    const isDecided = existsSync(join(copy, "restore.unfinished"));
    const box = await startBoxProcess({ data: copy });
    const { balance } = await fetchUser(box);
    await box.kill();
    assert.equal(balance, isDecided || !killed ? 50_000 : 60_000, `at rename ${nth}`);
    assert.ok(
      !existsSync(join(copy, "restore.unfinished")) && !existsSync(join(copy, "restoring")),
      `nothing is left at rename ${nth}`,
    );
    if (!killed) outcomes.restored++;
    else if (isDecided) outcomes.finished++;
    else outcomes.old++;
  }
  assert.ok(outcomes.old > 0 && outcomes.finished > (isSweep ? 3 : 0), JSON.stringify(outcomes));
});
