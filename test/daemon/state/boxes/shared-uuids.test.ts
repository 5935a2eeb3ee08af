// Tests from which box's id the UUIDs under a shared name derive, at a new site and at one that is upgraded.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { ownFeatureLevel } from "#state/feature-levels.ts";
import { clusterQueries } from "#state/queries/boxes/cluster.ts";
import { keys } from "#state/storage/keys.ts";
import { box, World } from "../world.ts";

const by: Actor = { kind: "operator", name: "cli" };
const [library, attic] = ["box-2", "box-3"] as BoxId[] as [BoxId, BoxId];

function join(world: World, id: BoxId): void {
  world.must({ name: "add-join-token", by, hash: id });
  const who = { box: id, boxName: id, fingerprint: id, serial: id, addresses: [], version: "1" };
  world.must({ name: "join-box", by, hash: id, ...who, level: ownFeatureLevel });
}

function createTwoBoxes(): World {
  const world = new World();
  world.must({ name: "init-box", by, box, boxName: "hall", incarnation: "i", currency: "EUR" });
  join(world, library);
  return world;
}

const addAddress = (world: World, id: string): void =>
  world.apply(new Map([[keys.token(id), { id, createdAt: world.now }]]));

const uuidBoxAt = (world: World, at: BoxId, hash?: string) =>
  clusterQueries["shared-uuid-box"].answer(world.reader, { name: "shared-uuid-box", box: at, hash });

test("at a new site every box gives the first box's UUIDs, also to personal addresses", () => {
  const world = createTwoBoxes();
  addAddress(world, "phone");
  assert.deepEqual(
    [uuidBoxAt(world, box), uuidBoxAt(world, library), uuidBoxAt(world, library, "phone")],
    [box, box, box],
  );
});

test("an upgrade changes the UUID of no personal address, and the first box's UUIDs outlast it", () => {
  const world = createTwoBoxes();
  world.apply(new Map([[keys.meta, { level: 4, incarnation: "i", currency: "EUR" }]]));
  addAddress(world, "old");
  assert.deepEqual([uuidBoxAt(world, box), uuidBoxAt(world, library)], [box, library]);

  world.now += 1000;
  world.must({ name: "raise-level", by, firstBox: library });
  world.now += 1000;
  addAddress(world, "new");
  join(world, attic);
  const atEachBox = (hash?: string) => [box, library, attic].map((at) => uuidBoxAt(world, at, hash));
  assert.deepEqual(atEachBox(), [library, library, library]);
  assert.deepEqual(atEachBox("new"), [library, library, library]);
  assert.deepEqual(atEachBox("old"), [box, library, library]);

  world.must({ name: "remove-box", by, box: library, reason: "broken" });
  assert.equal(uuidBoxAt(world, attic), library);
});

test("a box that restores an upgraded site's backup gives old personal addresses the first box's UUIDs", () => {
  const world = createTwoBoxes();
  world.apply(new Map([[keys.meta, { level: 4, incarnation: "i", currency: "EUR" }]]));
  addAddress(world, "old");
  world.now += 1000;
  world.must({ name: "raise-level", by, firstBox: box });
  world.apply(new Map([[keys.box(attic), { id: attic, name: "hall", role: "voter", replaces: box }]]));
  assert.equal(uuidBoxAt(world, attic, "old"), box);
});
