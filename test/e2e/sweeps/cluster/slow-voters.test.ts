// Tests the setting that gives etcd more time, with three voters and their real etcds.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { systemClock } from "#runtime/clock.ts";
import { type Boxes, type BoxPlan, formCluster, startBoxes, until } from "#test/e2e/support/boxes.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";

const readEtcdPid = async ({ data }: BoxPlan): Promise<number> =>
  Number(await readFile(join(data, "etcd/etcd.pid"), "utf8"));

async function readTimes(plan: BoxPlan): Promise<string> {
  const flags = (await readFile(`/proc/${await readEtcdPid(plan)}/cmdline`, "utf8")).split("\0");
  return flags
    .flatMap((flag) => /^--(?:heartbeat-interval|election-timeout)=(\d+)/.exec(flag)?.[1] ?? [])
    .join();
}

/** Waits until all three are linked and agree on who decides, and returns that box's index. */
const findLeader = async (boxes: Boxes): Promise<number> => {
  const { name } = await until(async () => {
    const views = await Promise.all([0, 1, 2].map((i) => boxes.view(i)));
    const leaders = views.map(
      ({ mayFail, boxes: all }) => mayFail === 1 && all.find(({ executor }) => executor),
    );
    return leaders.every((each) => each && leaders[0] && each.id === leaders[0].id) && leaders[0];
  }, "one box decides");
  return boxes.all.findIndex((plan) => plan.name === name);
};

/** Longer than the longest election timeout of the default, and half of the shortest with five seconds. */
const stallMs = 2_500;

test("with more time, a leader whose etcd stalls stays the leader, and no box is cut off", {
  skip: needs("etcd"),
  timeout: 600_000,
}, async () => {
  await using boxes = await startBoxes(["hosted", "hosted", "own"]);
  await formCluster(boxes, 3);
  assert.deepEqual(await Promise.all(boxes.all.map(readTimes)), Array(3).fill("200,1000"));

  // The third box is the first to start with the change, and the others follow by themselves.
  const values = { "cluster.waitSeconds": "5" };
  await until(() => boxes.at(0).client.call("PATCH /api/v1/settings", { body: { values } }), "the change");
  await until(async () => (await boxes.at(2).client.call("GET /api/v1/settings", {})).waits, "it arrives");
  await boxes.at(2).stop();
  await boxes.restart(2);
  for (const plan of boxes.all)
    await untilEqualInCluster(`${plan.name} has restarted its etcd`, () => readTimes(plan), "500,5000");

  const leader = await findLeader(boxes);
  const other = boxes.at((leader + 1) % 3);
  const pid = await readEtcdPid(boxes.all[leader] ?? assert.fail());
  process.kill(pid, "SIGSTOP");
  const adding = other.client.call("POST /api/v1/users", { body: { login: "zoe", name: "Zoé" } });
  await systemClock.sleep(stallMs).finally(() => process.kill(pid, "SIGCONT"));
  assert.equal((await adding).login, "zoe");
  assert.deepEqual(await other.client.call("GET /api/v1/outage", {}), {});
  assert.equal(await findLeader(boxes), leader);
});
