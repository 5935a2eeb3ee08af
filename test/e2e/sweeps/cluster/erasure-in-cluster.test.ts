// Tests an erasure in a cluster with real etcd. It waits for the second run of the clean-up, two minutes later,
// and for etcd to begin a new write-ahead log after that.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join, relative } from "node:path";
import { test } from "node:test";
import { systemClock } from "#runtime/clock.ts";
import { formCluster, startBoxes, until } from "#test/e2e/support/boxes.ts";
import { readIfThere } from "#test/e2e/support/data-folder.ts";
import { needs } from "#test/setup/tools.ts";

/** Lists a box's files that contain the name. */
const listFilesWithName = (data: string): string[] =>
  readdirSync(data, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .filter((path) => /quartz/i.test(readIfThere(path)))
    .map((path) => relative(data, path));

test("a person erased at one box disappears from the files of all four boxes", {
  skip: needs("etcd"),
  timeout: 720_000,
}, async () => {
  await using boxes = await startBoxes(["hosted", "hosted", "hosted", "hosted"]);
  await formCluster(boxes, 3);
  const { client } = boxes.at(1);
  const login = "zoe.quartz";
  await client.call("POST /api/v1/users", { body: { login, name: "Zoé Quartzite" } });
  const rules = [{ id: "hers", when: { logins: [login] }, action: { do: "black" as const } }];
  await client.call("PUT /api/v1/rules", { body: { rules } });
  await client.call("PUT /api/v1/rules", { body: { rules: [] } });
  const listAll = async () => boxes.all.map(({ data }) => listFilesWithName(data));
  await until(async () => (await listAll()).every((files) => files.length > 0), "her name at every box");

  await client.call("DELETE /api/v1/users/{login}/data", { params: { login } });
  await systemClock.sleep(125_000);
  let left = await listAll();
  for (let tries = 0; tries < 20 && left.flat().length > 0; tries++) {
    await systemClock.sleep(20_000);
    left = await listAll();
  }
  assert.deepEqual(left, [[], [], [], []]);
  await client.call("POST /api/v1/users", { body: { login: "next", name: "Next" } });
});
