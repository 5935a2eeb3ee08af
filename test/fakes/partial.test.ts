// Tests that partial fakes fail when a missing part is used.
import assert from "node:assert/strict";
import { test } from "node:test";
import { answerQueries, partial } from "./partial.ts";

test("a test stub made with `partial` returns the properties it was given, and throws an error naming any other that is read", async () => {
  const fake = await Promise.resolve(partial<{ a: number; b?: number; c: number }>({ a: 1, b: undefined }));
  assert.deepEqual([fake.a, fake.b], [1, undefined]);
  assert.throws(() => fake.c, /has no c/);
});

test("a test stub for database queries passes an unknown query to its fallback, and throws if it has none", () => {
  const query = answerQueries({ level: () => 2 });
  assert.equal(answerQueries({}, { query })({ name: "level" }), 2);
  assert.throws(() => query({ name: "engines" }), /no answer to the query engines/);
});
