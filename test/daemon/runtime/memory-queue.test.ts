// Tests which work on documents runs, waits or is stopped for a given amount of free memory.
import assert from "node:assert/strict";
import { test } from "node:test";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import { mebibyte, readGroupUsage } from "#runtime/free-memory.ts";
import { MemoryQueue, maxThreadTurnMs, type Need, type Urgency } from "#runtime/memory-queue.ts";
import { ManualClock } from "#test/fakes/clock.ts";

function startBox(freeMebibytes: number) {
  const clock = new ManualClock();
  const memory = { free: freeMebibytes };
  const turns = new MemoryQueue(clock, () => memory.free * mebibyte);
  const running = new Map<string, () => void>();
  const begin = (name: string, size: number, urgency: Urgency = "screen", more: Partial<Need> = {}) =>
    turns.run({ bytes: size * mebibyte, urgency, ...more }, (turn) =>
      new Promise<void>((resolve, reject) => {
        running.set(name, resolve);
        turn.addEventListener("abort", () => reject(new Error("killed")));
      }).finally(() => running.delete(name)),
    );
  const expectRunning = async (...names: string[]): Promise<void> => {
    await yieldToEventLoop();
    assert.deepEqual([...running.keys()].sort(), names.sort());
  };
  return { clock, memory, turns, begin, expectRunning, end: (name: string) => running.get(name)?.() };
}

test("two photos run side by side on a large box", async () => {
  const { begin, expectRunning } = startBox(4_000);
  for (const name of ["first", "second"]) void begin(name, 270);
  await expectRunning("first", "second");
});

test("with little memory, large documents are queued, even one too large, and small ones overtake them", async () => {
  const { begin, end, expectRunning } = startBox(550);
  for (const [name, size] of Object.entries({ photo: 270, atlas: 900, slides: 200, a: 80, b: 80, c: 80 }))
    void begin(name, size);
  void begin("release", 80, "printer");
  await expectRunning("photo", "a", "b", "release");
  for (const name of ["photo", "a", "release"]) end(name);
  await expectRunning("atlas", "b", "c");
  end("atlas");
  await expectRunning("slides", "b", "c");
});

test("a large print displaces a large inspection, which begins again however often that happens", async () => {
  const { begin, end, expectRunning } = startBox(550);
  void begin("inspection", 270);
  for (let i = 0; i < 3; i++) {
    await expectRunning("inspection");
    void begin("print", 270, "printer");
    await expectRunning("print");
    end("print");
  }
});

test("when memory runs out the least urgent work is stopped, tried once more, and then fails", async () => {
  const { clock, memory, begin, expectRunning } = startBox(550);
  void begin("print", 150, "printer");
  const failed = assert.rejects(begin("poster", 80), { code: "out-of-memory" });
  for (let i = 0; i < 2; i++) {
    await expectRunning("print", "poster");
    memory.free = 30;
    clock.advance(100);
    await expectRunning("print");
    memory.free = 400;
    clock.advance(100);
  }
  await failed;
});

test("text recognition lets a photo pass between two pages", async () => {
  const { turns, begin, end, expectRunning } = startBox(550);
  await turns.run({ bytes: 280 * mebibyte, urgency: "background" }, async (_, letOthersPass) => {
    void begin("photo", 270);
    await expectRunning();
    const nextPage = letOthersPass().then(() => expectRunning());
    await expectRunning("photo");
    end("photo");
    await nextPage;
  });
});

test("neither a slow download of a report nor canceled work keeps a photo waiting", async () => {
  const { clock, turns, begin, expectRunning } = startBox(550);
  await turns.takeForThread();
  const cancel = new AbortController();
  const canceled = assert.rejects(begin("canceled", 270, "screen", { signal: cancel.signal }), /canceled/);
  void begin("photo", 270);
  cancel.abort(new Error("canceled"));
  await canceled;
  await expectRunning();
  clock.advance(maxThreadTurnMs);
  await expectRunning("photo");
});

test("a released letter does not wait for two books that are being converted", async () => {
  const { begin, expectRunning } = startBox(400);
  for (const name of ["first", "second"]) void begin(name, 100, "printer", { isLong: true });
  void begin("letter", 140, "printer");
  await expectRunning("first", "second", "letter");
});

test("a photo passes a large book's conversion, and waits for it only if memory runs out", async () => {
  const { clock, memory, begin, end, expectRunning } = startBox(400);
  for (const name of ["book", "next book"]) void begin(name, 300, "printer", { isLong: true });
  void begin("inspection", 250);
  await expectRunning("book", "inspection");
  clock.advance(100);
  end("inspection");
  void begin("photo", 250, "printer");
  await expectRunning("book", "photo");
  memory.free = 30;
  clock.advance(100);
  memory.free = 400;
  await expectRunning("book");
});

test("with little memory, a Word file passes a spreadsheet once that is overdue", async () => {
  const { clock, begin, expectRunning } = startBox(600);
  let isOverdue = false;
  void begin("spreadsheet", 280, "screen", { isOverdue: () => isOverdue });
  for (const name of ["letter", "next letter"]) void begin(name, 280);
  await expectRunning("spreadsheet");
  isOverdue = true;
  await clock.advance(100);
  await expectRunning("spreadsheet", "letter");
});

test("a released photo that fits does not wait for a report's download", async () => {
  const { turns, begin, expectRunning } = startBox(400);
  await turns.takeForThread();
  void begin("photo", 270, "printer");
  await expectRunning("photo");
});

test("a print is not stopped while a stopped worker is still giving its memory back", async () => {
  const { clock, memory, turns, begin, expectRunning } = startBox(400);
  void turns.run({ bytes: mebibyte, urgency: "screen" }, () => new Promise(() => undefined));
  void begin("print", 100, "printer");
  await expectRunning("print");
  memory.free = 30;
  for (let i = 0; i < 3; i++) clock.advance(100);
  await expectRunning("print");
});

test("text recognition that waits between two pages is stopped before the photo that passes it", async () => {
  const { clock, memory, turns, begin, expectRunning } = startBox(400);
  let recognition: AbortSignal | undefined;
  void turns.run({ bytes: 280 * mebibyte, urgency: "background" }, (signal, letOthersPass) => {
    recognition = signal;
    void begin("photo", 270);
    return letOthersPass();
  });
  await expectRunning("photo");
  memory.free = 30;
  clock.advance(100);
  await expectRunning("photo");
  assert.equal(recognition?.aborted, true);
});

test("a container's cached files do not count as used memory, in either version of control groups", () => {
  const readUsage = (groups: string, folder: string, figures: string) =>
    readGroupUsage(
      (path) => ({ "/proc/self/cgroup": groups, [`/sys/fs/cgroup${folder}/memory.stat`]: figures })[path],
    );
  assert.equal(
    readUsage("0::/box\n", "/box", "anon 100\nfile 900\nshmem 20\nanon_thp 50\nactive_anon 70\n"),
    120,
  );
  assert.equal(
    readUsage(
      "4:memory:/docker/1\n0::/\n",
      "/memory",
      "rss 100\ntotal_cache 900\ntotal_rss 100\ntotal_shmem 20\n",
    ),
    120,
  );
  assert.equal(readUsage("", "/elsewhere", ""), undefined);
});
