// Sends every route's request to two tiny universities, one four times the other, and counts the work: keys
// read from the store, rows read from the ledger by the main thread, and queries of the state.
import assert from "node:assert/strict";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { StatementSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { LmdbFile } from "../../../cluster/lmdb-file.ts";
import { BoxAccounting } from "../../../daemon/accounting.ts";
import { startBox } from "../../../daemon/box.ts";
import { errorMessage } from "../../../daemon/domain/error-message.ts";
import type { PlannedRun } from "../../../daemon/runtime/periodic-tasks.ts";
import { connectToBox, newDirectory, removeDirectory } from "../../e2e/box-process.ts";
import { isSweep } from "../../runner/sweeps.ts";
import { routeNames } from "./caller.ts";
import { type Campus, changeSomething, openCampus } from "./campus.ts";
import type { Case } from "./case.ts";
import { configOf } from "./furnish.ts";
import { furnishOnce, type StartBox } from "./furnished-data.ts";
import { listRouteCases } from "./route-cases.ts";
import type { Size } from "./size.ts";
import { unmeasuredRoutes } from "./unmeasured.ts";

const scale = 4;
/** Work in proportion to the size grows fourfold, and work that pairs two things sixteenfold. */
const maxGrowth = 7;
/** Smaller counts are not judged, because they depend on what a cache happens to hold. */
const minJudgedWork = 150;

const sizeOf = (times: number): Size => ({
  people: 25 * times,
  printers: 4 * times,
  printersOfQueue: 3 * times,
  terminals: 2 * times,
  activities: 6 * times,
  departments: 2 * times,
  groups: 6 * times,
  groupsWithRights: 2 * times,
  rules: 2 * times,
  tills: 2 * times,
  vouchers: 10 * times,
  waitingJobs: 3 * times,
  ledgerRows: 400 * times,
});

const startInProcess: StartBox = async (data, settings) => {
  const config = join(data, "quoin.yaml");
  await writeFile(config, settings);
  const loopback = { host: "127.0.0.1", port: 0 };
  const box = await startBox({
    data,
    config,
    http: loopback,
    ipp: loopback,
    hashCost: { ln: 4, r: 8, p: 1 },
  });
  return { ...connectToBox(data, box.ready), stop: () => box.stop() };
};

/** Counts the calls and the results of the methods that read, until the test ends. */
function countWork(t: TestContext): { work: number } {
  const counter = { work: 0 };
  const methods = [
    [LmdbFile.prototype, "entry"],
    [LmdbFile.prototype, "entries"],
    [StatementSync.prototype, "get"],
    [StatementSync.prototype, "all"],
    [BoxAccounting.prototype, "query"],
  ] as const;
  for (const [owner, name] of methods) {
    const original = Reflect.get(owner, name);
    Reflect.set(owner, name, function (this: unknown, ...args: unknown[]) {
      const result = Reflect.apply(original, this, args);
      counter.work += Array.isArray(result) ? result.length : 1;
      return result;
    });
    t.after(() => void Reflect.set(owner, name, original));
  }
  const cancelRun = (run: unknown): void => (run as PlannedRun).cancel();
  subscribe("quoin:planned-run", cancelRun);
  t.after(() => void unsubscribe("quoin:planned-run", cancelRun));
  return counter;
}

async function openTinyCampus(t: TestContext, size: Size): Promise<Campus> {
  const folder = await newDirectory();
  await furnishOnce(folder, size, startInProcess);
  const box = await startInProcess(join(folder, "data"), configOf(size));
  const campus = await openCampus(box, size);
  t.after(async () => {
    await box.stop();
    await campus.servers.disposeAsync();
    await removeDirectory(folder);
  });
  return campus;
}

test("every route of the contract is measured or listed with a reason, and none is both", () => {
  const measured = new Set(listRouteCases().map(({ name }) => name.split(" ", 2).join(" ")));
  assert.deepEqual([...measured, ...Object.keys(unmeasuredRoutes)].sort(), routeNames.toSorted());
});

test("every measured route answers the benchmark's request, with work that grows no faster than the site", {
  timeout: 900_000,
  skip: !isSweep && "it costs a minute of processor, so it runs in sweeps",
}, async (t) => {
  const counter = countWork(t);
  const small = await openTinyCampus(t, sizeOf(1));
  const large = await openTinyCampus(t, sizeOf(scale));
  const count = async (each: Case, campus: Campus): Promise<{ work: number; lines: number }> => {
    const act = await each.prepare(campus);
    const before = counter.work;
    const lines = await act(t.signal);
    return { work: counter.work - before, lines };
  };
  const cases = listRouteCases().filter(({ name }) => name.split(" ").length === 2);
  const problems: string[] = [];
  let judged = 0;
  await changeSomething(small);
  await changeSomething(large);
  for (const each of cases.toSorted(
    (a, b) => Number(b.name.startsWith("GET")) - Number(a.name.startsWith("GET")),
  )) {
    try {
      const more = await count(each, large);
      if (more.work < minJudgedWork) continue;
      judged++;
      const less = await count(each, small);
      const allowed = maxGrowth * Math.max(1, more.lines / less.lines / scale);
      if (more.work > allowed * less.work)
        problems.push(`${each.name}: ${less.work} reads, then ${more.work}`);
    } catch (error) {
      problems.push(`${each.name}: ${errorMessage(error)}`);
    }
  }
  assert.deepEqual(problems, []);
  assert.ok(judged >= 10, `only ${judged} routes did enough work to be judged`);
});
