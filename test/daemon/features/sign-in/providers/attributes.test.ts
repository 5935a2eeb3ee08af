// Tests how a sign-in service's attributes become groups and a department.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { IdentityProvider } from "#domain/access/identity-provider.ts";
import { readMemberships } from "#features/sign-in/providers/attributes.ts";
import { partial } from "#test/fakes/partial.ts";

const provider = partial<IdentityProvider>({
  groupsAttribute: "groups",
  departmentAttribute: "urn:oid:2.5.4.11",
});

test("groups lose their directory path and count once, and the first department is taken", () => {
  assert.deepEqual(
    readMemberships(provider, {
      groups: ["CN=staff,ou=groups", "/staff", " arts ", ""],
      ou: ["ou=Law\\, civil,dc=school", "maths"],
    }),
    { brought: { groups: ["arts", "staff"], department: "Law, civil" }, unusable: [] },
  );
});

test("names that are too long or hold a separator are reported as unusable", () => {
  const [group, department] = ["g".repeat(64), "d".repeat(200)];
  assert.deepEqual(readMemberships(provider, { groups: [group], ou: [department] }).brought, {
    groups: [group],
    department,
  });
  assert.deepEqual(readMemberships(provider, { groups: [`${group}g`, "a,b"], ou: [`${department}d`] }), {
    brought: { groups: [] },
    unusable: [`${group}g`, "a,b", `${department}d`],
  });
});

test("a missing attribute means no groups, unless Microsoft says that it left them out", () => {
  assert.deepEqual(readMemberships(provider, {}).brought, { groups: [] });
  assert.deepEqual(readMemberships(provider, { hasgroups: ["true"] }).brought, {});
});
