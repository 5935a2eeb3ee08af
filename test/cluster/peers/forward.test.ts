// Tests where a command is sent when the cluster's leader does not answer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { AmbiguousOutcome, StoreUnavailable } from "#cluster/index.ts";
import { createForwarder } from "#cluster/peers/forward.ts";
import type { PeerRequest } from "#cluster/peers/peer-client.ts";

/**
 * Sends a command among three voters whose leader fails with `failure`, and returns the calls that were made.
 */
async function recordForwarding(failure: Error): Promise<readonly (readonly [string, unknown])[]> {
  const calls: [string, unknown][] = [];
  const call = async (node: string, _path: string, { body }: PeerRequest = {}) => {
    calls.push([node, body]);
    if (node === "first") throw failure;
    return {
      headers: {},
      body: (async function* () {})(),
      json: async <T>() => ({ outcome: "done", revision: 1 }) as T,
    };
  };
  const propose = createForwarder<string, string>({
    node: "here",
    executor: () => "first",
    voters: () => ["first", "second"],
    peers: { call },
    isRepeatable: () => true,
    clock: { monotonic: () => 0, sleep: async () => undefined },
  });
  assert.equal((await propose("pay")).outcome, "done");
  return calls;
}

test("a command resent because the cluster leader did not answer is marked as possibly already received", async () => {
  assert.deepEqual(await recordForwarding(new AmbiguousOutcome("no answer within 800 ms")), [
    ["first", { command: "pay" }],
    ["second", { command: "pay", again: true }],
  ]);
});

test("a command resent to the cluster leader is not marked as a possible duplicate if the first attempt never left the box", async () => {
  assert.deepEqual(await recordForwarding(new StoreUnavailable("nobody there")), [
    ["first", { command: "pay" }],
    ["second", { command: "pay" }],
  ]);
});

test("patience lengthens the wait for a voter's answer, and the time after which the box gives up", async () => {
  const measure = async (patience: number) => {
    let now = 0;
    const timeouts = new Set<number | undefined>();
    const propose = createForwarder<string, string>({
      node: "here",
      executor: () => "first",
      voters: () => ["first"],
      peers: {
        call: async (_node, _path, request) => {
          timeouts.add(request?.timeoutMs);
          throw new StoreUnavailable("nobody there");
        },
      },
      isRepeatable: () => true,
      patience,
      clock: { monotonic: () => now, sleep: async (ms) => void (now += ms) },
    });
    await assert.rejects(propose("pay"), StoreUnavailable);
    return [...timeouts, now];
  };
  assert.deepEqual(await measure(1), [800, 800]);
  assert.deepEqual(await measure(4), [3_200, 3_200]);
});
