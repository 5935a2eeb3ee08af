// Tests that a request's proof reaches what is done in its caller's name, and nothing else.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import { findCallerProof, withCallerProof } from "#runtime/caller-proof.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";

const ann = { kind: "operator", name: "ann", user: "u-ann" as UserId } as const;
const bob = { kind: "operator", name: "bob", user: "u-bob" as UserId } as const;

test("two requests keep their own proofs in a service's queue, and lend them to nobody else", async () => {
  const enqueue = createSerialQueue();
  const read = () => enqueue(async () => [findCallerProof({ ...ann }), findCallerProof(bob)]);
  assert.deepEqual(await Promise.all([withCallerProof(ann, "a", read), withCallerProof(bob, "b", read)]), [
    ["a", undefined],
    [undefined, "b"],
  ]);
});

test("work that outlives its request has no proof", async () => {
  const ended = Promise.withResolvers<void>();
  const { later } = await withCallerProof(ann, "a", async () => ({
    later: ended.promise.then(() => findCallerProof(ann)),
  }));
  ended.resolve();
  assert.equal(await later, undefined);
});
