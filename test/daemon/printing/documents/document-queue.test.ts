// Tests that long work on documents leaves its place to short work.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createDocumentQueue, maxShortMs } from "#printing/documents/document-queue.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import { mebibyte } from "#runtime/free-memory.ts";
import { ManualClock } from "#test/fakes/clock.ts";

function startQueue(t: TestContext) {
  const clock = new ManualClock();
  const limits = { maxRunning: 1, maxRunningLarge: 1, maxWaiting: 10, maxPauseMs: 0 };
  const queue = createDocumentQueue({ name: "test", urgency: "screen", clock, ...limits });
  t.after(() => queue.close());
  const running = new Map<string, () => void>();
  const begin = (name: string, isLong = false): Promise<string> =>
    queue
      .run({ bytes: 161 * mebibyte, isLong }, (turn) =>
        new Promise<string>((resolve, reject) => {
          running.set(name, () => resolve(name));
          turn.addEventListener("abort", () => reject(turn.reason));
        }).finally(() => running.delete(name)),
      )
      .catch(() => "closed");
  const listRunning = async (): Promise<string[]> => {
    await yieldToEventLoop();
    return [...running.keys()].sort();
  };
  return { clock, begin, listRunning, end: (name: string) => running.get(name)?.() };
}

test("a letter overtakes spreadsheets that are known to be long", async (t) => {
  const { begin, listRunning } = startQueue(t);
  void begin("sheet", true);
  void begin("next sheet", true);
  void begin("letter");
  assert.deepEqual(await listRunning(), ["letter", "sheet"]);
});

test("work that turns out long frees its place without stopping, as soon as the long lane has room", async (t) => {
  const { clock, begin, listRunning, end } = startQueue(t);
  const first = begin("first sheet");
  void begin("second sheet");
  void begin("letter");
  assert.deepEqual(await listRunning(), ["first sheet"]);
  await clock.advance(maxShortMs);
  assert.deepEqual(await listRunning(), ["first sheet", "second sheet"]);
  await clock.advance(maxShortMs);
  assert.deepEqual(await listRunning(), ["first sheet", "second sheet"]);
  end("first sheet");
  assert.equal(await first, "first sheet");
  assert.deepEqual(await listRunning(), ["letter", "second sheet"]);
});
