// Tests a cluster whose boxes run two software versions. New features stay off until the last box is
// upgraded. Once they are on, a box with older software no longer executes commands. The cluster can be told
// not to wait for a box that is switched off.
import assert from "node:assert/strict";
import { test } from "node:test";
import { boxOutOfUseMs, getUpgradeStatus } from "#domain/boxes/box.ts";
import type { BoxId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Command, Outcome } from "#state/commands.ts";
import { findCommandEntry } from "#state/decide/command-list.ts";
import { ownFeatureLevel, previousRelease } from "#state/feature-levels.ts";
import type { Meta } from "#state/storage/keys.ts";
import { box, World } from "../world.ts";

const by: Actor = { kind: "operator", name: "cli" };
const [library, attic] = ["box-2", "box-3"] as BoxId[] as [BoxId, BoxId];

/** The cluster feature level that this software version supports, and that of the next version. */
const first = ownFeatureLevel;
const next = ownFeatureLevel + 1;

const join = (world: World, id: BoxId, level = first): Outcome<"join-box"> => {
  world.must({ name: "add-join-token", by, hash: id });
  const who = { box: id, boxName: id, fingerprint: id, serial: id, addresses: [], version: "1" };
  return world.execute({ name: "join-box", by, hash: id, ...who, level });
};

/** Sends the report that a box makes at each start. */
const reportStart = (world: World, id: BoxId, level: number): Outcome<"report-box"> => {
  world.from = id;
  const answer = world.execute({ name: "report-box", by, box: id, level });
  world.from = box;
  return answer;
};

/** Creates a cluster of three boxes on the first version. */
function createThreeBoxes(): World {
  const world = new World();
  world.must({ name: "init-box", by, box, boxName: "hall", incarnation: "i", currency: "EUR" });
  join(world, library);
  join(world, attic);
  for (const id of [box, library, attic]) reportStart(world, id, first);
  return world;
}

const raise = (world: World): Outcome => world.execute({ name: "raise-level", by });
const levelIn = (world: World): number | undefined => (world.get("/q/meta") as Meta).level;
const lateIn = (world: World): string[] =>
  getUpgradeStatus([...world.scan("/q/box/")]).late.map(({ id }) => id);

test("a cluster enables a new version's features once its last box is upgraded, and never disables them again", () => {
  const world = createThreeBoxes();
  for (const id of [library, box]) {
    reportStart(world, id, next);
    assert.deepEqual(raise(world), { level: first });
  }
  assert.deepEqual(lateIn(world), [attic]);
  // A box that was downgraded blocks the new feature level again.
  reportStart(world, library, first);
  reportStart(world, attic, next);
  assert.deepEqual([raise(world), lateIn(world)], [{ level: first }, [library]]);
  reportStart(world, library, next);
  assert.deepEqual([raise(world), lateIn(world)], [{ level: next }, []]);
  assert.equal(levelIn(world), next);
});

test("a removed box does not delay an upgrade, but one that joins during it does", () => {
  const world = createThreeBoxes();
  reportStart(world, box, next);
  reportStart(world, library, next);
  world.must({ name: "remove-box", by, box: attic, reason: "stolen" });
  join(world, "box-4" as BoxId, first);
  assert.deepEqual([raise(world), lateIn(world)], [{ level: first }, ["box-4"]]);
  reportStart(world, "box-4" as BoxId, next);
  assert.deepEqual(raise(world), { level: next });
});

test("a box whose software is too old for the features enabled in its cluster executes no command", () => {
  const world = createThreeBoxes();
  for (const id of [box, library, attic]) reportStart(world, id, next);
  raise(world);
  const before = world.revision;
  assert.deepEqual(world.execute({ name: "add-join-token", by, hash: "x" }), { refused: "box-outdated" });
  assert.equal(world.revision, before);
});

test("a command that is unknown is refused as `upgrade-under-way` and writes nothing", () => {
  const world = createThreeBoxes();
  const before = world.revision;
  for (const name of ["print-on-the-moon", "toString", "__proto__"])
    assert.deepEqual(world.execute({ name, by } as unknown as Command), { refused: "upgrade-under-way" });
  assert.equal(world.revision, before);
});

test("older data takes no command until it is raised, and is raised only to the previous release's level", () => {
  const world = createThreeBoxes();
  world.apply(new Map([["/q/meta", { level: 3, incarnation: "i", currency: "EUR" }]]));
  const addToken = (): Outcome => world.execute({ name: "add-join-token", by, hash: "x" });
  const before = world.revision;
  assert.deepEqual([addToken(), world.revision], [{ refused: "upgrade-under-way" }, before]);
  assert.deepEqual(raise(world), { level: previousRelease.level });
  assert.partialDeepStrictEqual(world.get("/q/meta"), {
    isWithdrawalDue: true,
    lastingCodesSince: world.now,
  });
  assert.deepEqual(addToken(), { done: true });

  const raisedAt = world.now;
  world.now += 600_000;
  assert.deepEqual(raise(world), { level: ownFeatureLevel });
  assert.equal((world.get("/q/meta") as Meta).lastingCodesSince, raisedAt, "older data is raised once");
});

test("data of level 5 keeps the times at which its codes and its shared UUIDs began", () => {
  const world = createThreeBoxes();
  const meta = {
    incarnation: "i",
    currency: "EUR",
    lastingCodesSince: 5,
    sharedUuids: { box: attic, since: 5 },
  };
  world.apply(new Map([["/q/meta", { ...meta, level: 5 }]]));
  raise(world);
  assert.deepEqual(world.get("/q/meta"), { ...meta, level: previousRelease.level });
});

test("a command that is new is refused until every box is updated", (t) => {
  const world = createThreeBoxes();
  const entry = findCommandEntry("add-join-token") as { isNew?: true };
  entry.isNew = true;
  t.after(() => delete entry.isNew);
  const addToken = (): Outcome => world.execute({ name: "add-join-token", by, hash: "x" });
  world.apply(new Map([["/q/meta", { level: previousRelease.level, incarnation: "i", currency: "EUR" }]]));
  assert.deepEqual(addToken(), { refused: "upgrade-under-way" });
  raise(world);
  assert.deepEqual(addToken(), { done: true });
});

test("a box too old for the cluster can neither join nor report its status", () => {
  const world = createThreeBoxes();
  world.records.set("/q/meta", {
    value: { ...(world.get("/q/meta") as Meta), level: first },
    revision: world.revision,
  });
  assert.deepEqual(join(world, "box-5" as BoxId, 0), { refused: "box-outdated" });
  assert.deepEqual(reportStart(world, attic, 0), { refused: "box-outdated" });
});

test("an upgrade stops waiting for a box after 30 days of silence, and waits again if it returns", () => {
  const world = createThreeBoxes();
  const saidAt = world.now;
  const passOver = (): Outcome => world.execute({ name: "pass-over-box", by, box: attic });
  world.now = saidAt + boxOutOfUseMs - 1;
  for (const id of [box, library]) reportStart(world, id, next);
  assert.deepEqual(passOver(), {
    refused: "box-expected",
    with: { name: attic, day: saidAt + boxOutOfUseMs },
  });
  world.now = saidAt + boxOutOfUseMs;
  world.from = library;
  assert.deepEqual(passOver(), { refused: "box-observes" }, "nobody does it by stealing a box");
  world.from = box;
  assert.deepEqual([passOver(), lateIn(world)], [{ done: true }, []]);

  // The switched-off box comes back before the cluster has turned on the new features (raised its feature
  // level). So the cluster waits for that box to be upgraded after all.
  reportStart(world, attic, first);
  assert.deepEqual([raise(world), lateIn(world)], [{ level: first }, [attic]]);

  world.now += boxOutOfUseMs;
  passOver();
  assert.deepEqual(raise(world), { level: next });
});

test("a box records a heartbeat once a day", () => {
  const world = createThreeBoxes();
  const before = world.revision;
  world.now += 23 * 60 * 60_000;
  reportStart(world, attic, first);
  assert.equal(world.revision, before);
  world.now += 60 * 60_000;
  reportStart(world, attic, first);
  assert.equal(world.revision, before + 1);
});
