// Tests that a document that crashes, overloads or stalls an inspector process does not affect other
// documents. The tests really kill inspector processes.

import assert from "node:assert/strict";
import { readdirSync, readFileSync, readlinkSync } from "node:fs";
import { Readable } from "node:stream";
import { after, afterEach, test } from "node:test";
import { isRefusal } from "#domain/refusal.ts";
import type { InspectSettings } from "#printing/documents/inspect/inspection-limits.ts";
import { createInspection, type Inspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";
import { findSandbox } from "#runtime/sandbox.ts";
import { fixture } from "#test/fixtures/make.ts";
import { flatTree, pdfBytes } from "#test/fixtures/pdf-bytes.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { scratchFiles } from "#test/setup/scratch.ts";
import { needs } from "#test/setup/tools.ts";
import {
  eventually,
  inspectFixture,
  isRunning,
  listProcessTree,
  openFilesOf,
  quietLog,
} from "./inspection-fixture.ts";

const open: Inspection[] = [];

function inspectionWith(settings: Partial<InspectSettings> = {}, clock = systemClock): Inspection {
  const inspection = createInspection({ clock, log: quietLog, settings });
  open.push(inspection);
  return inspection;
}

afterEach(async () => {
  for (const inspection of open.splice(0)) await inspection.close();
});

/**
 * An inspection service shared by the tests that do not need their own, because an inspector process takes a
 * second to start.
 */
const single = createInspection({ clock: systemClock, log: quietLog, settings: { inspectors: 1 } });
const narrow = createInspection({ clock: systemClock, log: quietLog, settings: { maxBytes: 1_000 } });
after(() => Promise.all([single.close(), narrow.close()]));

/** Sends half of a document and then waits for ever. */
async function* stallHalfway(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes.subarray(0, bytes.length >> 1);
  await new Promise(() => {});
}

async function* asSingleChunk(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}

test("the processes that analyse documents start on demand and exit when idle", async () => {
  const inspection = inspectionWith({ idleMs: 50 });
  assert.deepEqual(inspection.inspectors(), []);
  await inspectFixture(inspection, await fixture("onepage-a4.pdf"));
  const [pid] = inspection.inspectors();
  assert.ok(pid !== undefined && isRunning(pid));
  await untilEqual("the inspectors to end", () => inspection.inspectors().length, 0);
  assert.equal(isRunning(pid), false);
  const again = await inspectFixture(inspection, await fixture("onepage-a4.pdf"));
  assert.ok(!isRefusal(again));
});

test("a document is inspected again if its process is killed, without affecting others", async () => {
  const inspection = inspectionWith();
  const bytes = readFileSync((await fixture("one-in-21.pdf")).path);
  let opened = 0;
  const looking = inspection.inspect(
    "application/pdf",
    () => (++opened === 1 ? stallHalfway(bytes) : asSingleChunk(bytes)),
    bytes.length,
  );
  const victim = await eventually(() => inspection.inspectors()[0]);
  const others = Promise.all(
    ["document-a4.pdf", "mixed-a3-a4.pdf", "color.urf"].map(async (name) =>
      inspectFixture(inspection, await fixture(name)),
    ),
  );
  await eventually(() => inspection.inspectors()[1]);
  process.kill(victim, "SIGKILL");
  for (const found of await others) assert.ok(!isRefusal(found));
  const found = await looking;
  assert.ok(!isRefusal(found));
  assert.equal(found.pages.filter(({ color }) => color).length, 1);
  assert.equal(opened, 2);
  assert.ok(!inspection.inspectors().includes(victim));
});

test("a document whose inspector is killed twice is held for lack of memory", async () => {
  const inspection = inspectionWith({ inspectors: 1 });
  const bytes = readFileSync((await fixture("document-a4.pdf")).path);
  const looking = inspection.inspect("application/pdf", () => stallHalfway(bytes), bytes.length);
  const first = (await eventually(() => inspection.inspectors()[0])) as number;
  process.kill(first, "SIGKILL");
  const second = await eventually(() => inspection.inspectors().find((pid) => pid !== first));
  process.kill(second, "SIGKILL");
  const found = await looking;
  assert.deepEqual(found, { refused: "document-out-of-memory" });
  assert.ok(!isRefusal(await inspectFixture(inspection, await fixture("document-a4.pdf"))));
});

test("an unresponsive document analysis process is killed after a timeout", async () => {
  const inspection = inspectionWith({ inspectors: 1, timeoutMs: 300 });
  const bytes = readFileSync((await fixture("document-a4.pdf")).path);
  const found = await inspection.inspect("application/pdf", () => stallHalfway(bytes), bytes.length);
  assert.deepEqual(found, { refused: "document-too-large", with: { seconds: 1 } });
});

test("a book gets its time anew as its pages are counted, but ten times at most", async () => {
  const timeoutMs = 123_456;
  let timeouts = 0;
  const inspection = inspectionWith(
    { dpi: 2, timeoutMs },
    {
      ...systemClock,
      after(ms, callback) {
        if (ms === timeoutMs) timeouts++;
        return systemClock.after(ms, callback);
      },
    },
  );
  for (const [pages, expected] of [
    [249, 1],
    [600, 3],
    [2_750, 10],
  ] as const) {
    timeouts = 0;
    const book = pdfBytes({ objects: flatTree(Array(pages).fill("100 100 200 200 re f")) });
    const found = await inspection.inspect("application/pdf", () => Readable.from([book]), book.length);
    assert.deepEqual([isRefusal(found) ? found : found.pages.length, timeouts], [pages, expected]);
  }
});

test("inspecting a large document leaves no plaintext file behind, even after SIGKILL", async () => {
  const inspection = inspectionWith({ inspectors: 1 });
  const before = scratchFiles();
  const bytes = Buffer.alloc(40 * 1024 * 1024, "%PDF-1.4\n");
  const looking = inspection.inspect("application/pdf", () => stallHalfway(bytes), bytes.length);
  for (let life = 0; life < 2; life++) {
    const inspector = await eventually(() => inspection.inspectors()[0]);
    const file = await eventually(() =>
      listProcessTree(inspector)
        .flatMap(({ pid }) => openFilesOf(pid))
        .find((path) => path.startsWith("/dev/shm/")),
    );
    assert.match(file, /\(deleted\)$/);
    assert.deepEqual(scratchFiles(), before);
    process.kill(inspector, "SIGKILL");
    await eventually(() => !inspection.inspectors().includes(inspector));
  }
  assert.deepEqual(await looking, { refused: "document-out-of-memory" });
  assert.deepEqual(scratchFiles(), before);
});

test("a disk read error fails one document's analysis with that error, and the next document is still analysed", async () => {
  const inspection = single;
  const bytes = readFileSync((await fixture("document-a4.pdf")).path);
  const broken = async function* (): AsyncGenerator<Uint8Array> {
    yield bytes.subarray(0, 1000);
    throw new Error("the disk gave up");
  };
  await assert.rejects(inspection.inspect("application/pdf", broken, bytes.length), /the disk gave up/);
  assert.ok(!isRefusal(await inspectFixture(inspection, await fixture("document-a4.pdf"))));
});

test("aborting a document's analysis returns at once, whether it is queued or running", async () => {
  const inspection = inspectionWith({ inspectors: 1 });
  const bytes = readFileSync((await fixture("document-a4.pdf")).path);
  const stop = new AbortController();
  const look = (): Promise<unknown> =>
    inspection.inspect("application/pdf", () => stallHalfway(bytes), bytes.length, stop.signal);
  const both = Promise.all([assert.rejects(look(), /job canceled/), assert.rejects(look(), /job canceled/)]);
  await eventually(() => inspection.inspectors()[0]);
  stop.abort(new Error("job canceled"));
  await both;
  assert.ok(!isRefusal(await inspectFixture(inspection, await fixture("document-a4.pdf"))));
});

test("shutdown fails running and queued document analyses at once with a retry-later error", async () => {
  const inspection = inspectionWith({ inspectors: 1 });
  const bytes = readFileSync((await fixture("document-a4.pdf")).path);
  const look = (): Promise<unknown> =>
    inspection.inspect("application/pdf", () => stallHalfway(bytes), bytes.length);
  const isLater = (error: unknown): boolean => isFault(error, "overloaded") && error.retry === "later";
  const both = Promise.all([assert.rejects(look(), isLater), assert.rejects(look(), isLater)]);
  const pid = await eventually(() => inspection.inspectors()[0]);
  await inspection.close();
  await both;
  assert.equal(isRunning(pid), false);
});

test("forty valid and invalid documents inspected concurrently each get their own result", async () => {
  const inspection = inspectionWith();
  const names = [
    "document-a4.pdf",
    "half.pdf",
    "color.pwg",
    "zero-pages.pdf",
    "color.urf",
    "half.jpg",
    "lying-low.pdf",
    "user-aes256.pdf",
  ];
  const made = await Promise.all(names.map(fixture));
  const answers = await Promise.all(
    Array.from({ length: 40 }, (_, i) =>
      inspectFixture(inspection, made[i % made.length] as (typeof made)[number]),
    ),
  );
  for (const [i, found] of answers.entries()) {
    const expected = made[i % made.length];
    if (isRefusal(found)) assert.equal(found.refused, expected?.refused);
    else
      assert.deepEqual(
        { ...found, raster: undefined, engine: "any" },
        { ...expected?.facts, raster: undefined },
      );
  }
  assert.ok(inspection.inspectors().length <= 2);
});

test("a full queue of documents awaiting analysis gives a retry-later error", async () => {
  const inspection = inspectionWith({ inspectors: 1, maxWaiting: 2 });
  const made = await fixture("onepage-a4.pdf");
  const resume = inspection.pause();
  const waiting = [1, 2].map(() => inspectFixture(inspection, made));
  await assert.rejects(inspectFixture(inspection, made), (error) => isFault(error, "overloaded"));
  resume();
  for (const found of await Promise.all(waiting)) assert.ok(!isRefusal(found));
});

test("a document too large to buffer is refused unread, unless it is a raster", async () => {
  const inspection = narrow;
  const never = (): AsyncIterable<Uint8Array> => assert.fail("was read");
  assert.deepEqual(await inspection.inspect("application/pdf", never, 5_000), {
    refused: "document-too-large",
    with: { limit: 1_000 },
  });
  assert.ok(!isRefusal(await inspectFixture(inspection, await fixture("gray.pwg"))));
});

test("inspection refuses a document longer than its declared size", async () => {
  const inspection = narrow;
  const bytes = Buffer.alloc(50_000, "%PDF-1.4\n");
  const found = await inspection.inspect("application/pdf", () => asSingleChunk(bytes), 10);
  assert.ok(isRefusal(found) && found.refused === "document-too-large");
});

test("the process that analyses documents can neither read the box's files nor use the network", {
  skip: needs("pdftoppm"),
}, async () => {
  const inspection = single;
  await inspectFixture(inspection, await fixture("onepage-a4.pdf"));
  const pid = inspection.inspectors()[0] as number;
  const limits = readFileSync(`/proc/${pid}/limits`, "latin1");
  assert.match(limits, /Max core file size +0/);
  assert.match(limits, /Max data size +\d/);
  const environment = readFileSync(`/proc/${pid}/environ`, "latin1");
  assert.deepEqual(
    environment
      .split("\0")
      .map((line) => line.split("=")[0])
      // ignore PWD, which a shell between the box and this process sets
      .filter((name) => name && name !== "PWD")
      .sort(),
    ["HOME", "LANG", "PATH", "TMPDIR"],
  );
  const [innermost] = listProcessTree(pid).toReversed();
  assert.ok(innermost);
  const sandbox = await findSandbox();
  if (sandbox.network || sandbox.bubblewrap)
    assert.notEqual(readlinkSync(`/proc/${innermost.pid}/ns/net`), readlinkSync("/proc/self/ns/net"));
  if (sandbox.bubblewrap)
    assert.deepEqual(readdirSync(`/proc/${innermost.pid}/root/etc`).includes("passwd"), false);
});
