// Tests what becomes of a user's revoked cards in a joining and an erasure.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import { keys } from "#state/storage/keys.ts";
import { amelie, operator as by, createSchool } from "../school.ts";
import type { World } from "../world.ts";

const twin = "u-twin" as UserId;
const revokedOf = (world: World, user: UserId) => world.reader.get(keys.user(user))?.revoked;

function createWithLostCards(): World {
  const world = createSchool();
  world.must({ name: "add-user", by, user: twin, login: "twin", displayName: "Twin", limited: true });
  for (const index of ["1.lost", "1.moved"]) {
    world.must({ name: "add-card", by, user: twin, index });
    world.must({ name: "remove-card", by, user: twin, index });
  }
  return world;
}

test("a joined account's revoked cards stay revoked, except one that the kept account holds", () => {
  const world = createWithLostCards();
  world.must({ name: "add-card", by, user: amelie, index: "1.moved" });
  world.must({ name: "join-users", by, from: twin, into: amelie });
  assert.deepEqual([revokedOf(world, amelie), revokedOf(world, twin)], [["1.lost"], undefined]);
});

test("revoked cards outlast a closing, since the person may return, but not an erasure", () => {
  const world = createWithLostCards();
  world.must({ name: "close-user", by, user: twin, jobs: [], reason: "gone" });
  assert.deepEqual(revokedOf(world, twin), ["1.lost", "1.moved"]);
  const marks = { salt: "s", hashes: [] };
  world.must({ name: "erase-user", by, user: twin, marks, tokens: [], sessions: [] });
  assert.equal(revokedOf(world, twin), undefined);
});
