// Tests restoring a cluster's state on one box: the boxes' identities afterwards, and the return of a
// surviving box.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxRecord } from "#domain/boxes/box.ts";
import type { BoxId } from "#domain/ids.ts";
import type { RestoredStore } from "#features/backup/restore/engine.ts";
import { resetClusterMembership } from "#features/backup/restore/first-box.ts";
import { ownFeatureLevel } from "#state/feature-levels.ts";
import { keys, type Prefix } from "#state/storage/keys.ts";
import { World } from "#test/daemon/state/world.ts";

const by = { kind: "operator", name: "cli" } as const;
const [first, second, third, fresh] = ["box-1", "box-2", "box-3", "box-new"] as BoxId[] as [
  BoxId,
  BoxId,
  BoxId,
  BoxId,
];

const joinCommand = (box: BoxId, hash: string, returns = false) =>
  ({
    name: "join-box",
    by,
    hash,
    box,
    boxName: box,
    fingerprint: `f-${box}`,
    serial: box,
    addresses: [],
    version: "1",
    level: ownFeatureLevel,
    returns,
  }) as const;

/**
 * Builds a cluster with two voting boxes and one removed box. The cluster has already applied the first 7
 * entries of the second voting box's journal, in which a box notes what it did while disconnected.
 */
function createCluster(): World {
  const world = new World();
  world.must({ name: "init-box", by, box: first, boxName: "hall", incarnation: "i", currency: "EUR" });
  world.must({
    name: "report-box",
    by,
    box: first,
    role: "voter",
    renewed: { fingerprint: "f", serial: "01" },
  });
  for (const box of [second, third]) {
    world.must({ name: "add-join-token", by, hash: box });
    world.must(joinCommand(box, box));
  }
  world.must({ name: "remove-box", by, box: third, reason: "stolen" });
  world.apply(new Map([[`/q/epoch/${second}`, { epoch: 2, drained: 7, head: "seven" }]]));
  return world;
}

const storeOf = (world: World): RestoredStore => ({
  projection: {
    get: () => assert.fail("only scans are expected"),
    revision: 0,
    *scan(prefix) {
      for (const [key, { value }] of [...world.records])
        if (key.startsWith(prefix)) yield { key, value: JSON.stringify(value) };
    },
  },
  get: async (key) => ({ value: JSON.stringify(world.get(key)) }),
  commit: async ({ writes }) =>
    world.apply(
      new Map(writes.map(({ key, value }) => [key, value === undefined ? undefined : JSON.parse(value)])),
    ),
  close: async () => undefined,
});

const boxesIn = (world: World): BoxRecord[] => [...world.scan("/q/box/" as Prefix)] as BoxRecord[];

test("restoring a cluster's backup on a new box makes it the only voting member, and removed boxes stay removed", async () => {
  const world = createCluster();
  assert.equal(
    await resetClusterMembership(storeOf(world), boxesIn(world), { box: undefined, newId: fresh }),
    fresh,
  );
  const summaries = boxesIn(world).map(({ id, role, awaited, fingerprint, removed }) => [
    id,
    role,
    awaited,
    fingerprint,
    removed !== undefined,
  ]);
  assert.deepEqual(summaries, [
    [first, "observer", true, undefined, false],
    [second, "observer", true, undefined, false],
    [third, "observer", undefined, `f-${third}`, true],
    [fresh, undefined, undefined, undefined, false],
  ]);
  assert.deepEqual(world.get(`/q/epoch/${fresh}`), { epoch: 1 });
  assert.deepEqual([...world.scan("/q/join/")], []);
});

test("a box that is listed in the backup keeps its identity after the restore", async () => {
  const world = createCluster();
  assert.equal(
    await resetClusterMembership(storeOf(world), boxesIn(world), { box: second, newId: fresh }),
    second,
  );
  assert.deepEqual(world.get(`/q/epoch/${second}`), { epoch: 2, drained: 7, head: "seven" });
  assert.equal(world.get(`/q/box/${fresh}`), undefined);
  const alone = new World();
  alone.must({ name: "init-box", by, box: first, boxName: "hall", incarnation: "i", currency: "EUR" });
  assert.equal(
    await resetClusterMembership(storeOf(alone), boxesIn(alone), { box: undefined, newId: fresh }),
    undefined,
  );
});

test("after a restore a former member rejoins once by token, but a box of another cluster cannot", async () => {
  const world = createCluster();
  await resetClusterMembership(storeOf(world), boxesIn(world), { box: undefined, newId: fresh });
  world.from = fresh;
  world.must({ name: "init-box", by, box: fresh, boxName: "new", incarnation: "i2", currency: "EUR" });
  world.must({ name: "add-join-token", by, hash: "t" });
  assert.deepEqual(world.execute(joinCommand("box-other" as BoxId, "t", true)), {
    refused: "box-not-awaited",
  });
  const back = world.must(joinCommand(second, "t", true));
  assert.deepEqual([back.awaited, back.revoked, back.fingerprint], [undefined, [second], `f-${second}`]);
  assert.deepEqual(
    world.get(`/q/epoch/${second}`),
    { epoch: 2, drained: 7, head: "seven" },
    "its journal goes on where the backup has it",
  );
  world.must({ name: "add-join-token", by, hash: "u" });
  assert.deepEqual(world.execute(joinCommand(second, "u", true)), { refused: "box-not-awaited" });
  assert.deepEqual(world.breaches(), []);
});

for (const [box, id, name, replacedBy] of [
  [undefined, fresh, "hall", fresh],
  [second, second, "quoin", undefined],
] as const)
  test(`a restored box that ${box ? "has a post keeps it" : "is new takes the post of the backup's maker"}`, async () => {
    const world = createCluster();
    await resetClusterMembership(storeOf(world), boxesIn(world), { box, newId: fresh }, first);
    world.from = id;
    world.must({ name: "init-box", by, box: id, boxName: "quoin", incarnation: "i2", currency: "EUR" });
    const [own, maker] = [id, first].map((each) => world.reader.get(keys.box(each)));
    assert.deepEqual([own?.name, maker?.replacedBy, maker?.awaited], [name, replacedBy, box && true]);
    assert.deepEqual(world.breaches(), []);
  });
