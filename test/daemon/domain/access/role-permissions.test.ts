// Tests what roles and API keys permit, and where.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  hasPermission,
  isSubScope,
  isWithinReach,
  mayChangePrinter,
  maySeePrinter,
  permissionsOf,
  reachOf,
  scopesGrantPermission,
} from "#domain/access/role-permissions.ts";
import { buildUser } from "../people/user-builder.ts";

const scope = { sites: ["north"], departments: ["maths"] };

test("an API key has only the permissions of its scopes, and a reading key only while it reads", () => {
  for (const [keyScope, granted, denied] of [
    ["read", "money.see", "money.add"],
    ["counting", "prints.count", "jobs.see"],
    ["people", "cards.change", "roles.give"],
    ["jobs", "jobs.release", "printers.change"],
    ["money", "money.correct", "prices.change"],
    ["cashier", "money.add", "money.correct"],
  ] as const) {
    assert.ok(scopesGrantPermission([keyScope], granted, true), granted);
    assert.ok(!scopesGrantPermission([keyScope], denied, true), denied);
  }
  assert.equal(scopesGrantPermission(["read"], "money.see", false), false);
  assert.equal(scopesGrantPermission(["read", "administrator"], "roles.give", false), true);
});

test("a limited administrator cannot change settings, and a person named like a program has just their role", () => {
  assert.equal(hasPermission(buildUser({ roles: ["administrator"], scope }), "settings.change"), false);
  assert.equal(hasPermission(buildUser({ roles: ["administrator"], login: "cli" }), "settings.change"), true);
  const permissionsAs = (login: string) => permissionsOf(buildUser({ roles: ["cashier"], login }));
  assert.deepEqual(permissionsAs("kiosk"), permissionsAs("ann"));
});

test("a permission holds within the role's scope, and for a head in the departments that they manage", () => {
  const nowhere = { sites: [], departments: [] };
  for (const [user, permission, reach] of [
    [{ roles: ["department-head", "auditor"] }, "money.see", "everywhere"],
    [{ roles: ["department-head"] }, "money.see", { sites: [], departments: ["arts"] }],
    [{ roles: ["auditor"], scope }, "money.see", scope],
    [{ roles: ["auditor"], scope }, "ledger.verify", nowhere],
    [{ roles: ["auditor"], scope }, "money.add", nowhere],
  ] as const)
    assert.deepEqual(reachOf(buildUser(user), permission, ["arts"]), reach);
  assert.deepEqual(
    [{ site: "north" }, { department: "maths" }, { site: "maths" }, {}].map((member) =>
      isWithinReach(scope, member),
    ),
    [true, true, false, false],
  );
});

test("a site's operator sees printers without a site, but changes only those of the site", () => {
  for (const [printer, sees, changes] of [
    [{ site: "north" }, true, true],
    [{}, true, false],
    [{ site: "south" }, false, false],
  ] as const) {
    assert.deepEqual([maySeePrinter(scope, printer), mayChangePrinter(scope, printer)], [sees, changes]);
    assert.equal(maySeePrinter({ ...scope, sites: [] }, printer), true);
  }
});

test("a scope lies within another only if all its sites and departments do, and an empty one means everywhere", () => {
  for (const wider of [undefined, {}, { sites: ["north", "south"] }, { ...scope, departments: ["arts"] }])
    assert.deepEqual([isSubScope(wider, scope), isSubScope(wider, undefined)], [false, true]);
  assert.equal(isSubScope({ departments: ["maths"] }, scope), true);
});
