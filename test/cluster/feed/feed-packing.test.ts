// Tests the compressed stream of changes that one box sends to another. Each message arrives without delay,
// repeated content costs almost nothing, and boxes with older software get uncompressed lines.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { compressFeed, decompressFeed } from "#cluster/feed/feed-packing.ts";
import { Relay } from "#cluster/feed/feed-relay.ts";
import { openEmbeddedStore } from "#cluster/lmdb/embedded-store.ts";
import { systemClock } from "#runtime/clock.ts";
import { startNodes } from "#test/fakes/nodes.ts";

const text = (n: number): string =>
  `{"r":${n},"c":[["/q/job/01a28faa-a776-7827-aa7b-${n}","a job whose record says much, and the same of every job"]]}\n`;

test("the stream of database changes between boxes delivers each message without delay and compresses repetition", async () => {
  let received = "";
  const steps = Array.from({ length: 50 }, () => Promise.withResolvers<void>());
  let bytes = 0;
  const produce = async function* (): AsyncGenerator<string> {
    for (const [n, { promise }] of steps.entries()) {
      yield text(n);
      await promise;
    }
  };
  const counted = async function* (): AsyncGenerator<Buffer> {
    for await (const part of compressFeed(produce())) {
      bytes += part.length;
      yield part;
    }
  };
  for await (const part of decompressFeed(counted())) {
    received += part.toString();
    for (const { resolve } of steps.slice(0, received.split("\n").length - 1)) resolve();
  }
  assert.equal(received, steps.map((_, n) => text(n)).join(""));
  assert.ok(bytes < received.length / 4, `${bytes} of ${received.length}`);
});

test("reading a compressed stream of database changes throws an error if the stream is cut short", async () => {
  const cut = async function* (): AsyncGenerator<Buffer> {
    for await (const part of compressFeed(
      (async function* () {
        yield text(1);
        yield text(2);
      })(),
    )) {
      yield part;
      return;
    }
  };
  await assert.rejects(async () => {
    for await (const _ of decompressFeed(cut()));
  });
});

test("a box that does not ask for compression gets database changes uncompressed", async () => {
  const directory = mkdtempSync(join(tmpdir(), "quoin-packing-"));
  const store = await openEmbeddedStore({ directory });
  await store.commit({
    compares: [],
    writes: [{ key: "/q/meta", value: JSON.stringify({ incarnation: "i-1" }) }],
  });
  await using nodes = await startNodes("voter", "observer");
  const relay = new Relay({
    store,
    shows: () => true,
    isVoter: () => false,
    executor: () => "voter",
    clock: systemClock,
  });
  relay.serve(nodes.peers("voter"));
  const first = async (query: Record<string, string>): Promise<string> => {
    for (;;) {
      try {
        const { body } = await nodes
          .peers("observer")
          .call("voter", "feed", { query: { incarnation: "i-1", after: "1", ...query } });
        for await (const part of body) return part.toString();
      } catch {
        // retry: the feed of changes has not read the store's latest revision yet
        await systemClock.sleep(20);
      }
    }
  };
  try {
    assert.equal(await first({}), '{"b":1,"e":"voter"}\n');
    assert.notEqual((await first({ packed: "1" }))[0], "{");
  } finally {
    relay.close();
    await store.close();
    rmSync(directory, { recursive: true });
  }
});
