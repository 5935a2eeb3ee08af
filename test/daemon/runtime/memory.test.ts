// Tests freeing memory explicitly, and that memory still in use is not freed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { freeBuffer } from "#runtime/memory.ts";

test("freeing a buffer empties it at once, but leaves it intact if it is part of a larger one", () => {
  const own = new Uint8Array(40_000).fill(7);
  freeBuffer(own);
  freeBuffer(own);
  assert.equal(own.length, 0, "twice is no mistake");
  const part = new Uint8Array(40_000).fill(7).subarray(100);
  freeBuffer(part);
  assert.deepEqual([part.length, part[0]], [39_900, 7]);
  const pooled = Buffer.from("a few bytes");
  freeBuffer(pooled);
  assert.equal(pooled.toString(), "a few bytes");
});
