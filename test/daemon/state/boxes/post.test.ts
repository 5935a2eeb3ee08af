// Tests that a replacement takes the post of the old box, also when its steps are interrupted or repeated.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Actor } from "#domain/access/actor.ts";
import { joinTokenMs } from "#domain/boxes/join-token.ts";
import type { BoxId } from "#domain/ids.ts";
import { isRefusal } from "#domain/refusal.ts";
import { listPostParts } from "#state/box-post.ts";
import { ownFeatureLevel } from "#state/feature-levels.ts";
import { keys } from "#state/storage/keys.ts";
import { box, World } from "../world.ts";

const by: Actor = { kind: "operator", name: "cli" };
const old = "box-old" as BoxId;
const fresh = "box-new" as BoxId;
const stranger = "box-other" as BoxId;

/** Returns the refusal's code, if any. */
function present(world: World, hash: string, id: BoxId, fingerprint = "f"): string | undefined {
  const details = {
    boxName: "quoin",
    fingerprint,
    serial: fingerprint,
    addresses: [],
    version: "1",
    level: ownFeatureLevel,
  };
  const outcome = world.execute({ name: "join-box", by, hash, box: id, ...details });
  return isRefusal(outcome) ? outcome.refused : undefined;
}

/** Two voters, and the token "r" to replace the second. */
function createCluster(): World {
  const world = new World();
  world.must({ name: "init-box", by, box, boxName: "hall", incarnation: "i", currency: "EUR" });
  world.must({
    name: "add-join-token",
    by,
    hash: "h",
    invited: { name: "library", place: "Upstairs", site: "North" },
  });
  present(world, "h", old);
  for (const each of [box, old]) world.must({ name: "report-box", by, box: each, role: "voter" });
  world.must({ name: "add-join-token", by, hash: "r", replaces: old });
  return world;
}

const fates: Readonly<Record<string, (world: World) => unknown>> = {
  "is silent": () => undefined,
  "was removed": (world) => world.must({ name: "remove-box", by, box: old, reason: "stolen" }),
  "was lost in a recovery": (world) =>
    world.must({ name: "recover-cluster", by, box, others: [old], incarnation: "j" }),
};

for (const [fate, befall] of Object.entries(fates))
  test(`one replacement gets the name, place, site and vote of a voter that ${fate}`, () => {
    const world = createCluster();
    befall(world);
    world.must({ name: "add-join-token", by, hash: "second", replaces: old });
    assert.equal(present(world, "r", fresh), undefined);
    assert.partialDeepStrictEqual(world.get(keys.box(fresh)), {
      name: "library",
      place: "Upstairs",
      promoted: true,
    });
    assert.deepEqual([...listPostParts(world.reader, old)], [{ kind: "site", name: "North" }]);
    assert.ok(world.reader.get(keys.box(old))?.removed);
    assert.equal(present(world, "second", stranger), "join-token-unknown");
  });

test("a replacement whose answer was lost may join again, until it has reported", () => {
  const world = createCluster();
  present(world, "r", fresh);
  assert.equal(present(world, "r", stranger), "join-token-unknown");
  assert.equal(present(world, "r", fresh, "second"), undefined);
  world.now += joinTokenMs;
  assert.equal(present(world, "r", fresh), "join-token-unknown");
  world.must({ name: "add-join-token", by, hash: "later", replaces: fresh });
  assert.equal(present(world, "later", fresh, "third"), undefined);
  assert.partialDeepStrictEqual(world.get(keys.box(fresh)), { name: "library", fingerprint: "third" });
  world.from = fresh;
  world.must({ name: "report-box", by: { kind: "box", name: fresh }, box: fresh });
  world.from = box;
  assert.equal(present(world, "later", fresh), "join-token-unknown");
});

test("what was set up for the old box is handed over once, with the fields of later versions", () => {
  const world = createCluster();
  const recordsOf = (id: BoxId) =>
    Object.entries({
      "/q/unit/site/north": { kind: "site", name: "north", boxes: [box, id], later: 1 },
      "/q/printer/usb": { name: "usb", uri: `ipp://localhost:60000/ipp/print?box=${id}`, later: 1 },
      "/q/copier/big": { name: "big", box: id, later: 1 },
      "/q/till/desk": { name: "desk", box: id, later: 1 },
      "/q/source/pupils": { name: "pupils", options: { box: id, file: "pupils.csv" }, later: 1 },
      "/q/run/pupils": { source: "pupils", box: id, later: 1 },
    });
  for (const [key, value] of recordsOf(old)) world.records.set(key, { value, revision: 1 });
  world.records.set(keys.nightlyBackup, { value: { keep: 3, running: { box: old } }, revision: 1 });
  world.records.set(keys.largeActs, { value: { a: { id: "a", box: old, state: "approved" } }, revision: 1 });
  const command = {
    name: "hand-over-post",
    by,
    box: old,
    parts: [...listPostParts(world.reader, old)],
  } as const;
  assert.ok(isRefusal(world.execute(command)), "a box that is not replaced keeps its post");

  present(world, "r", fresh);
  world.must(command);
  assert.deepEqual([...listPostParts(world.reader, old)], []);
  for (const [key, value] of recordsOf(fresh)) assert.partialDeepStrictEqual(world.get(key), value);
  assert.deepEqual(world.get(keys.nightlyBackup), { keep: 3 });
  assert.partialDeepStrictEqual(world.get(keys.largeActs), { a: { state: "failed" } });
  assert.partialDeepStrictEqual(world.get("/q/till-state/desk"), { former: [{ box: old }] });
  const once = JSON.stringify([...world.records]);
  world.must(command);
  assert.equal(JSON.stringify([...world.records]), once);
});
