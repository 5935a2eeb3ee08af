// Tests which powers a credential opens, given the rights of whoever set it.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  heading,
  intersectRights,
  releasingFor,
  uniteRights,
  withRolesOpenedBy,
} from "#domain/access/credential-trust.ts";
import type { SetterRights } from "#domain/people/user.ts";
import { owner } from "#test/daemon/state/school.ts";
import { buildUser } from "../people/user-builder.ts";

const north: SetterRights = { givesRolesIn: { sites: ["north"], departments: ["maths"] } };
const both: SetterRights = {
  givesRolesIn: { sites: ["north", "south"], departments: [] },
  releasesAll: true,
};
const southern = buildUser({
  roles: ["operator"],
  scope: { sites: ["south"] },
  setWith: { pin: north, password: both, email: {} },
});

test("a credential opens only roles that its setter could have given", () => {
  for (const [kind, opened] of [
    ["pin", []],
    ["email", []],
    ["password", ["operator"]],
    ["code", ["operator"]],
  ] as const)
    assert.deepEqual(withRolesOpenedBy(southern, kind).roles, opened);
});

test("releasing for others and heading a department need a setter with those rights", () => {
  assert.equal(releasingFor(southern)(north), false);
  assert.equal(releasingFor(southern)({ releasesAll: true }), true);
  assert.equal(releasingFor(buildUser())({}), true);
  assert.deepEqual([north, both, {}].map(heading(owner)), [true, false, false]);
  assert.equal(heading({ kind: "activity", name: "maths" })(north), false);
});

test("intersected rights keep what all setters have, and united rights what either has", () => {
  assert.deepEqual(intersectRights([undefined, north]), north);
  assert.deepEqual(intersectRights([both, north]), { givesRolesIn: { sites: ["north"], departments: [] } });
  assert.deepEqual(intersectRights([both, { releasesAll: true }]), { releasesAll: true });
  assert.equal(uniteRights(north, undefined), undefined);
  assert.deepEqual(uniteRights(north, both), {
    givesRolesIn: { sites: ["north", "south"], departments: ["maths"] },
    releasesAll: true,
  });
});
