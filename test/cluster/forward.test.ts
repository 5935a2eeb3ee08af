// Tests the ways of a command when the leading voter does not answer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { AmbiguousOutcome, StoreUnavailable } from "../../cluster/index.ts";
import { forwarding } from "../../cluster/forward.ts";
import type { PeerRequest } from "../../cluster/peer-client.ts";

/** Three that vote; the first decides, and answers with this failure. */
async function askedWhere(failure: Error): Promise<readonly (readonly [string, unknown])[]> {
  const heard: [string, unknown][] = [];
  const call = async (node: string, _path: string, { body }: PeerRequest = {}) => {
    heard.push([node, body]);
    if (node === "first") throw failure;
    return {
      headers: {},
      body: (async function* () {})(),
      json: async <T>() => ({ outcome: "done", revision: 1 }) as T,
    };
  };
  const propose = forwarding<string, string>({
    node: "here",
    executor: () => "first",
    voters: () => ["first", "second"],
    peers: { call },
    isRepeatable: () => true,
    clock: { monotonic: () => 0, sleep: async () => undefined },
  });
  assert.equal((await propose("pay")).outcome, "done");
  return heard;
}

test("whoever is asked next hears that the command may still be under way", async () => {
  assert.deepEqual(await askedWhere(new AmbiguousOutcome("no answer within 800 ms")), [
    ["first", { command: "pay" }],
    ["second", { command: "pay", again: true }],
  ]);
});

test("but not where it surely never left", async () => {
  assert.deepEqual(await askedWhere(new StoreUnavailable("nobody there")), [
    ["first", { command: "pay" }],
    ["second", { command: "pay" }],
  ]);
});
