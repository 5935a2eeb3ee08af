// Tests scans that are interrupted or stopped, or whose charge cannot be recorded yet. No scan stays in
// progress for ever, and no scanned document is lost.

import assert from "node:assert/strict";
import { mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { BlockList } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import type { BoxId, ScannerName, UserId } from "#domain/ids.ts";
import { noScanning } from "#domain/jobs/scans/scan.ts";
import { refuse } from "#domain/refusal.ts";
import { EsclScanner } from "#features/scans/escl/escl-client.ts";
import { ScanBookings, type ScanBookingsParts } from "#features/scans/scan-charging.ts";
import { type Scan, ScanStore } from "#features/scans/scan-store.ts";
import { Scans, type ScansParts } from "#features/scans/scans.ts";
import { systemClock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import { systemRandom } from "#runtime/random.ts";
import { until } from "#test/e2e/support/box-process.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { startEsclScanner } from "#test/fakes/copiers/escl-scanner.ts";
import { untilEqual } from "#test/runner/deadline.ts";

const log = createLog({ level: "error", sink: { write: () => undefined } });
const scanner = "copier" as ScannerName;

test("a scan can be canceled between two pages", async () => {
  await using device = await startEsclScanner(() => Buffer.from("page"));
  device.sheets = 5;
  const client = new EsclScanner(device.address, {
    clock: systemClock,
    closed: () => new BlockList(),
    accept: async () => true,
  });
  const stop = new AbortController();
  const pages = await client.scan({ color: "grey", duplex: false }, stop.signal);
  assert.ok(!("refused" in pages));
  let received = 0;
  await assert.rejects(async () => {
    for await (const _ of pages) {
      received++;
      stop.abort();
    }
  });
  assert.deepEqual([received, device.canceled], [1, 1]);
});

test("a scan whose final disk write fails frees its reserved space", async () => {
  let dropped = 0;
  const arriving = {
    write: async () => undefined,
    end: async () => {
      throw new Error("no space left on device");
    },
    abort: async () => void dropped++,
  };
  const scans = new Scans({
    box: "here" as BoxId,
    log,
    clock: new ManualClock(),
    zone: "UTC",
    language: () => "en",
    keepDays: () => 14,
    holds: { count: () => undefined, keep: async () => undefined },
    store: { begin: async () => arriving, list: () => [] },
    evidence: { judge: () => ({}), forgetOld: () => undefined },
    accounting: { query: ({ name }: { name: string }) => (name === "scanning" ? noScanning : []) },
  } as unknown as ScansParts);
  const document = async function* (): AsyncGenerator<Uint8Array> {
    yield Buffer.from("%PDF-1.4\n%%EOF");
  };
  await assert.rejects(scans.take({ scanner, document: document() }), /no space/);
  assert.equal(dropped, 1);
  await scans.close();
});

test("a scan that cannot be charged now is charged later, even if its owner deletes it", async () => {
  const directory = await mkdtemp(join(tmpdir(), "quoin-scans-"));
  const limits = { documentBytes: 1e6, totalBytes: 2e6, keepFreeBytes: 0 };
  const opened = () =>
    ScanStore.open({
      directory,
      boxKey: new Uint8Array(32),
      limits,
      clock: systemClock,
      random: systemRandom,
      log,
    });
  let store = await opened();
  const take = async (name: string): Promise<Scan> => {
    const arriving = await store.begin();
    await arriving.write(Buffer.from("%PDF-1.4"));
    return arriving.end("application/pdf", { scanner, name, owner: "u-ann" as UserId, pages: 2 });
  };
  const kept = await take("kept.pdf");
  const deleted = await take("deleted.pdf");
  await store.remove(deleted.id);
  // Simulate a box that shut down before it deleted the scanned document, and that restarts while it cannot
  // yet reach the other boxes.
  await writeFile(join(directory, `${deleted.id}.scan`), "sealed");
  store = await opened();
  assert.ok(!(await readdir(directory)).includes(`${deleted.id}.scan`));
  assert.deepEqual(
    [store.list().map(({ id }) => id), store.get(deleted.id), await store.change(deleted.id, {})],
    [[kept.id], undefined, undefined],
  );
  const clock = new ManualClock();
  const booked: string[] = [];
  const bookings = new ScanBookings({
    clock,
    log,
    store,
    box: "box",
    nextNumber: async () => 1,
    title: () => "Scan",
    scans: { follow: () => () => undefined },
    accounting: {
      query: () => [],
      execute: async ({ job }: { job: string }) => {
        booked.push(job);
        return booked.length <= 2 ? refuse("upgrade-under-way") : { impressions: 2, charged: 0 };
      },
    },
  } as unknown as ScanBookingsParts);
  for (const waiting of [2, 0, 0]) {
    clock.advance(30_000);
    await until("the bookings", () => booked.length >= 4 - waiting || undefined);
    await untilEqual("the unbooked scans", () => store.unbooked().length, waiting);
  }
  assert.deepEqual(booked.toSorted(), [kept.id, deleted.id, kept.id, deleted.id].toSorted());
  // The deleted scan's record leaves the disk at the end of the run, which closing waits for.
  await bookings.close();
  assert.deepEqual(await readdir(directory), [`${kept.id}.about`, `${kept.id}.scan`]);
  await rm(directory, { recursive: true });
});
