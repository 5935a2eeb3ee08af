// Tests that a voter learns of a new leader at once, although it seldom asks while the leader stays.
import assert from "node:assert/strict";
import { rm } from "node:fs/promises";
import { test } from "node:test";
import { runEtcd } from "#cluster/etcd/etcd-process.ts";
import { watchLeader } from "#cluster/members/leader-watch.ts";
import { systemClock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { freshMember, killProcess } from "#test/fakes/etcd.ts";
import { etcdBinary } from "#test/setup/etcd.ts";
import { needs } from "#test/setup/tools.ts";
import { until } from "../until.ts";

async function startSettledWatch() {
  const clock = new ManualClock();
  const etcd = { leader: "hall", isDown: false, questions: 0 };
  const watch = watchLeader(async () => {
    etcd.questions++;
    if (etcd.isDown) throw new Error("no answer");
    return etcd.leader;
  }, clock);
  const pass = async (ms: number): Promise<void> => {
    for (let passed = 0; passed < ms; passed += 50) {
      clock.advance(50);
      await new Promise((resolve) => setImmediate(resolve));
    }
  };
  await pass(10_000);
  etcd.questions = 0;
  return { clock, etcd, watch, pass };
}

test("a voter asks etcd every three seconds while the leader stays, and often while it knows none", async () => {
  const { clock, etcd, watch, pass } = await startSettledWatch();
  const reign = watch.reign();
  await pass(30_000);
  assert.deepEqual([etcd.questions, watch.leader(), reign.aborted], [10, "hall", false]);
  etcd.isDown = true;
  await pass(3_000);
  assert.deepEqual([watch.leader(), reign.aborted], [undefined, true]);
  etcd.isDown = false;
  await pass(300);
  assert.equal(watch.leader(), "hall");
  watch.close();
  watch.expectChange();
  await pass(50);
  assert.equal(clock.waiting, 0);
});

test("a voter finds the new leader soon, even if etcd still named the old one after logging the election", async () => {
  const { clock, etcd, watch, pass } = await startSettledWatch();
  const reign = watch.reign();
  watch.expectChange();
  watch.expectChange();
  etcd.leader = "library";
  await pass(100);
  assert.deepEqual([watch.leader(), reign.aborted, watch.reign().aborted], ["library", true, false]);
  assert.equal(clock.waiting, 1);
});

test("the supervisor reports a real etcd's election and its exit", {
  skip: needs("etcd"),
  timeout: 60_000,
}, async (t) => {
  const member = await freshMember("hall");
  let signs = 0;
  const etcd = runEtcd({
    binary: etcdBinary() ?? "",
    member,
    kill: killProcess,
    clock: systemClock,
    log: createLog({ level: "error", sink: { write: () => undefined } }),
    leaderMayHaveChanged: () => signs++,
  });
  t.after(() => etcd.stop().then(() => rm(member.directory, { recursive: true })));
  await until("etcd elects itself", () => signs > 0);
  assert.deepEqual(etcd.state(), { running: true, starts: 1 });
  await etcd.stop();
  assert.equal(signs, 2);
});
