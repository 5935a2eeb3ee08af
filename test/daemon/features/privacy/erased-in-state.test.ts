// Tests that an erasure removes a login from the state, and leaves alone what only looks like it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ErasedPeople, hashUserIdentifiers } from "#books/index.ts";
import type { UserId } from "#domain/ids.ts";
import { createRecordEraser } from "#features/privacy/erased-in-records.ts";
import { withoutErasedInRules, withoutNames } from "#features/privacy/erased-in-state.ts";

const user = "gone" as UserId;
const marks = hashUserIdentifiers("box", { user, logins: ["info", "paul"], names: [], ambiguous: ["paul"] });
const erased = new ErasedPeople([{ user, at: 1, marks: { ...marks, since: 0 } }]);
const erase = createRecordEraser(erased, 0);

for (const [what, key, record] of [
  ["the kind of a message", "/q/message/roy", [{ notice: "info" }]],
  ["a directory's attribute", "/q/source/ad", { options: { fields: { comment: "info" } } }],
  ["the name that a namesake taught", "/q/taught-names/roy", { names: [{ named: "paul" }] }],
] as const)
  test(`an erasure does not change ${what}`, () =>
    assert.deepEqual(withoutNames(record, key, erase), record));

test("an erased person leaves the message about their gift, and the reason of somebody's suspension", () => {
  const names = hashUserIdentifiers("box", {
    user,
    logins: ["amartin"],
    names: ["Ann Martin"],
    ambiguous: [],
  });
  const eraseAnn = createRecordEraser(new ErasedPeople([{ user, at: 1, marks: { ...names, since: 0 } }]), 0);
  for (const [key, record] of [
    ["/q/message/roy", [{ facts: { givenBy: "Ann Martin" } }]],
    ["/q/user/roy", { suspension: { reason: "Used the card of Ann Martin" } }],
  ] as const)
    assert.doesNotMatch(JSON.stringify(withoutNames(record, key, eraseAnn)), /Martin/, key);
});

test("the same word leaves a printer's notice", () => {
  assert.deepEqual(withoutNames({ notice: "Ask info" }, "/q/printer/hall", erase), { notice: "Ask …" });
});

test("the rules forget the login of an erased approver, and keep that of another leaver", () => {
  const book = { rules: [], zone: "UTC", namedAt: { paul: 0, roy: 0 } };
  assert.deepEqual(withoutErasedInRules(book, erased, 0).namedAt, { roy: 0 });
});
