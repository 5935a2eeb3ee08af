// Tests the extra fields that people fill in on jobs.
import assert from "node:assert/strict";
import { test } from "node:test";
import { checkJobFieldValues, findMissingJobField, withJobFieldValues } from "#domain/jobs/job-field.ts";
import { badInput, notFound } from "#domain/refusal.ts";

const room = { name: "room", title: "Room", choices: ["A", "B"] };
const order = { name: "order", title: "Order", required: true };
const fields = [room, order];

test("a required field is missing while it is absent or empty", () => {
  assert.equal(findMissingJobField(fields), order);
  assert.equal(findMissingJobField(fields, { order: "" }), order);
  assert.equal(findMissingJobField(fields, { order: "7" }), undefined);
});

test("a field takes one of its choices, a text of up to 100 characters, or nothing", () => {
  assert.equal(checkJobFieldValues(fields, { room: "B", order: "x".repeat(100) }), undefined);
  assert.equal(checkJobFieldValues(fields, { room: "" }), undefined);
  assert.deepEqual(checkJobFieldValues(fields, { order: "x".repeat(101) }), badInput("Order", "choice"));
  assert.deepEqual(checkJobFieldValues(fields, { order: "7", room: "C" }), badInput("Room", "choice"));
  assert.deepEqual(checkJobFieldValues(fields, { floor: "" }), notFound("job-field", "floor"));
});

test("a change replaces or removes the values that it names and keeps the others", () => {
  assert.deepEqual(withJobFieldValues({ a: "1", b: "2", c: "3" }, { a: "9", b: "" }), { a: "9", c: "3" });
});
