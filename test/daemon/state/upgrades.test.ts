// Tests boxes of two versions on one ledger: new features wait for the last of them, older code decides nothing any more, and a box that is
// switched off can be passed over.
import assert from "node:assert/strict";
import { test } from "node:test";
import { inDrawerMs, upgradeOf } from "../../../daemon/domain/box.ts";
import type { BoxId } from "../../../daemon/domain/ids.ts";
import type { Actor } from "../../../daemon/domain/ledger.ts";
import type { Command, Outcome } from "../../../daemon/state/commands.ts";
import type { Meta } from "../../../daemon/state/keys.ts";
import { box, World } from "./world.ts";
import { ownLevel } from "../../../daemon/state/levels.ts";

const by: Actor = { kind: "operator", name: "ann" };
const [library, attic] = ["box-2", "box-3"] as BoxId[] as [BoxId, BoxId];

/** Levels of this code, and of the version after it. */
const first = ownLevel;
const next = ownLevel + 1;

const join = (world: World, id: BoxId, level = first): Outcome<"join-box"> => {
  world.must({ name: "add-join-token", by, hash: id });
  const who = { box: id, boxName: id, fingerprint: id, serial: id, addresses: [], version: "1" };
  return world.execute({ name: "join-box", by, hash: id, ...who, level });
};

/** Report of that box at each start. */
const starts = (world: World, id: BoxId, level: number): Outcome<"report-box"> => {
  world.from = id;
  const answer = world.execute({ name: "report-box", by, box: id, level });
  world.from = box;
  return answer;
};

/** Three boxes of the first version. */
function three(): World {
  const world = new World();
  world.must({ name: "init-box", by, box, boxName: "hall", incarnation: "i", currency: "EUR" });
  join(world, library);
  join(world, attic);
  for (const id of [box, library, attic]) starts(world, id, first);
  return world;
}

const raise = (world: World): Outcome => world.execute({ name: "raise-level", by });
const levelIn = (world: World): number | undefined => (world.get("/q/meta") as Meta).level;
const lateIn = (world: World): string[] => upgradeOf([...world.scan("/q/box/")]).late.map(({ id }) => id);

test("the level rises with the last box, and never falls", () => {
  const world = three();
  for (const id of [library, box]) {
    starts(world, id, next);
    assert.deepEqual(raise(world), { level: first });
  }
  assert.deepEqual(lateIn(world), [attic]);
  // One that had to go back holds the others back again.
  starts(world, library, first);
  starts(world, attic, next);
  assert.deepEqual([raise(world), lateIn(world)], [{ level: first }, [library]]);
  starts(world, library, next);
  assert.deepEqual([raise(world), lateIn(world)], [{ level: next }, []]);
  assert.equal(levelIn(world), next);
});

test("a removed box holds nothing back; one that joins amid an upgrade does", () => {
  const world = three();
  starts(world, box, next);
  starts(world, library, next);
  world.must({ name: "remove-box", by, box: attic, reason: "stolen" });
  join(world, "box-4" as BoxId, first);
  assert.deepEqual([raise(world), lateIn(world)], [{ level: first }, ["box-4"]]);
  starts(world, "box-4" as BoxId, next);
  assert.deepEqual(raise(world), { level: next });
});

test("code older than the level in force decides nothing, whatever it is asked", () => {
  const world = three();
  for (const id of [box, library, attic]) starts(world, id, next);
  raise(world);
  const before = world.revision;
  assert.deepEqual(world.execute({ name: "add-join-token", by, hash: "x" }), { refused: "box-outdated" });
  assert.equal(world.revision, before);
});

test("what not every box knows yet is refused without harm, as is what this code has never heard of", () => {
  const world = three();
  const before = world.revision;
  for (const name of ["print-on-the-moon", "toString", "__proto__"])
    assert.deepEqual(world.execute({ name, by } as unknown as Command), { refused: "upgrade-under-way" });
  world.records.set("/q/meta", { value: { ...(world.get("/q/meta") as Meta), level: 0 }, revision: before });
  assert.deepEqual(
    world.execute({ name: "add-join-token", by, hash: "x" }),
    { refused: "upgrade-under-way" },
    "one of a later level",
  );
  assert.equal(world.revision, before);
});

test("a box that is too old for the others neither joins nor reports", () => {
  const world = three();
  world.records.set("/q/meta", {
    value: { ...(world.get("/q/meta") as Meta), level: first },
    revision: world.revision,
  });
  assert.deepEqual(join(world, "box-5" as BoxId, 0), { refused: "box-outdated" });
  assert.deepEqual(starts(world, attic, 0), { refused: "box-outdated" });
});

test("after 30 days of silence an upgrade goes on without a box; back, it is waited for again", () => {
  const world = three();
  const saidAt = world.now;
  const passOver = (): Outcome => world.execute({ name: "pass-over-box", by, box: attic });
  world.now = saidAt + inDrawerMs - 1;
  for (const id of [box, library]) starts(world, id, next);
  assert.deepEqual(passOver(), { refused: "box-expected", with: { name: attic, day: saidAt + inDrawerMs } });
  world.now = saidAt + inDrawerMs;
  world.from = library;
  assert.deepEqual(passOver(), { refused: "box-observes" }, "nobody does it by stealing a box");
  world.from = box;
  assert.deepEqual([passOver(), lateIn(world)], [{ done: true }, []]);

  // The box returns before the others have gone on: they wait for it.
  starts(world, attic, first);
  assert.deepEqual([raise(world), lateIn(world)], [{ level: first }, [attic]]);

  world.now += inDrawerMs;
  passOver();
  assert.deepEqual(raise(world), { level: next });
});

test("a box says once a day that it is there", () => {
  const world = three();
  const before = world.revision;
  world.now += 23 * 60 * 60_000;
  starts(world, attic, first);
  assert.equal(world.revision, before);
  world.now += 60 * 60_000;
  starts(world, attic, first);
  assert.equal(world.revision, before + 1);
});
