// Tests the protection of the fields that a directory supplies.
import assert from "node:assert/strict";
import { test } from "node:test";
import { checkFieldsNotSynced } from "#domain/people/synced-fields.ts";
import { refuse } from "#domain/refusal.ts";
import { directory } from "#test/daemon/state/school.ts";
import { buildUser } from "./user-builder.ts";

const user = buildUser({
  sources: [{ name: directory, id: "1", digest: "", fields: ["name", "email", "groups"] }],
});

test("a form may send synchronised fields back unchanged, and change the others", () => {
  assert.equal(
    checkFieldsNotSynced(user, { name: user.name, email: "", groups: [], limited: false }, () => true),
    undefined,
  );
});

test("changing a synchronised field is refused as long as its source exists", () => {
  for (const [field, value] of Object.entries({ name: "", email: "a@example.org", groups: ["staff"] })) {
    assert.deepEqual(
      checkFieldsNotSynced(user, { [field]: value }, () => true),
      refuse("field-synced", { field, name: directory }),
    );
    assert.equal(
      checkFieldsNotSynced(user, { [field]: value }, () => false),
      undefined,
    );
  }
});
