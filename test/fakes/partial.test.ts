// Tests that partial fakes fail when a missing part is used.
import assert from "node:assert/strict";
import { test } from "node:test";
import { answerQueries, partial } from "./partial.ts";

test("a partial fake returns the given parts and names a missing one", async () => {
  const fake = await Promise.resolve(partial<{ a: number; b?: number; c: number }>({ a: 1, b: undefined }));
  assert.deepEqual([fake.a, fake.b], [1, undefined]);
  assert.throws(() => fake.c, /has no c/);
});

test("a query without a fake answer is passed on, or else fails", () => {
  const query = answerQueries({ level: () => 2 });
  assert.equal(answerQueries({}, { query })({ name: "level" }), 2);
  assert.throws(() => query({ name: "engines" }), /no answer to the query engines/);
});
