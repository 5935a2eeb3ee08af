// Tests tracking a printer's page counter between jobs, also across a restart.
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { defined } from "#domain/defined.ts";
import { PageCounts } from "#printing/printers/hourly-counter-log.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { createTempDirectory, discardingLog } from "../spool-fixture.ts";

const hour = 60 * 60_000;

async function setUpCounter(t: TestContext) {
  const file = join(await createTempDirectory(t), "page-counts.json");
  const clock = new ManualClock(1_000 * hour);
  const state = { busy: false, cutOff: false };
  const open = () =>
    PageCounts.open(file, {
      clock,
      log: discardingLog,
      isBusy: () => state.busy,
      isCutOff: () => state.cutOff,
      share: async () => !state.cutOff,
    });
  const pages = await open();
  const note = (count: number, color?: number): void =>
    pages.note("hall", { unit: "impressions", count, ...defined({ color }) });
  return {
    file,
    clock,
    state,
    open,
    pages,
    note,
    seen: () => pages.of("hall")?.stretches.map(({ pages, color }) => [pages, color]),
  };
}

test("increases of a printer's page counter are logged by hour, with colour pages, and survive a restart", async (t) => {
  const { clock, open, pages, note, seen } = await setUpCounter(t);
  assert.equal(pages.of("hall"), undefined);
  note(500, 100);
  assert.deepEqual(seen(), [], "where it stood says nothing of what came");
  clock.advance(60_000);
  note(510, 104);
  note(512, 104);
  clock.advance(hour);
  note(520, 104);
  assert.deepEqual(seen(), [
    [12, 4],
    [8, 0],
  ]);
  await pages.close();
  assert.deepEqual((await open()).of("hall"), pages.of("hall"));
});

test("a rise of a printer's page counter during a job is logged only after the job has ended", async (t) => {
  const { state, pages, note, seen } = await setUpCounter(t);
  note(500);
  state.busy = true;
  note(505);
  assert.deepEqual(seen(), []);
  state.busy = false;
  note(510);
  pages.printedOwn("hall", { min: 4, max: 8 });
  note(516);
  note(517);
  assert.deepEqual(seen(), [[11, 0]]);
  await pages.close();
});

test("pages that the box prints for itself, such as test pages, are subtracted from the logged rise of a printer's counter", async (t) => {
  const { pages, note, seen } = await setUpCounter(t);
  note(500);
  pages.printedOwn("hall", { min: 1, max: 1 });
  pages.printedOwn("hall", { min: 1, max: 1 });
  note(512);
  assert.deepEqual(seen(), [[10, 0]]);
  await pages.close();
});

test("the hourly log of a printer's page counter starts afresh when the counter decreases or its file is damaged", async (t) => {
  const { file, open, pages, note, seen } = await setUpCounter(t);
  note(500);
  note(3);
  note(4);
  assert.deepEqual(seen(), [[1, 0]]);
  await pages.close();
  await writeFile(file, '{"hall":{"at":"yesterday"}}');
  assert.equal((await open()).of("hall"), undefined);
});

test("a test page is subtracted from a printer's counter log if the counter rises late, but no longer after an hour", async (t) => {
  const { clock, open, pages, note } = await setUpCounter(t);
  note(500);
  pages.printedOwn("hall", { min: 1, max: 1 });
  note(500);
  await pages.close();
  const again = await open();
  const look = (count: number): void => again.note("hall", { unit: "impressions", count });
  look(501);
  assert.deepEqual(again.of("hall")?.stretches, []);
  again.printedOwn("hall", { min: 1, max: 1 });
  clock.advance(hour);
  look(501);
  look(521);
  assert.equal(again.of("hall")?.stretches[0]?.pages, 20);
  await again.close();
});

test("a reading during a calibration print does not count its pages as unexplained", async (t) => {
  const { pages, note, seen } = await setUpCounter(t);
  note(500);
  await pages.duringOwn("hall", async () => {
    note(504);
    pages.printedOwn("hall", { min: 6, max: 6 });
  });
  note(507);
  assert.deepEqual(seen(), [[1, 0]]);
  await pages.close();
});

test("pages that are counted while the box is cut off are logged only once its ledger can have their jobs", async (t) => {
  const { state, pages, note, seen } = await setUpCounter(t);
  note(500);
  state.cutOff = true;
  note(520);
  assert.deepEqual(seen(), []);
  state.cutOff = false;
  note(520);
  assert.deepEqual(seen(), [[20, 0]]);
  await pages.close();
});

test("a test page is subtracted from this box's readings only if the other boxes could not be told of it", async (t) => {
  const { state, pages, note, seen } = await setUpCounter(t);
  const testPage = { sides: 1, sheets: 1, large: 0, duplex: false };
  note(500);
  state.cutOff = true;
  await pages.reportOwn("hall", testPage);
  state.cutOff = false;
  note(501);
  assert.deepEqual(seen(), []);
  await pages.reportOwn("hall", testPage);
  note(502);
  assert.deepEqual(seen(), [[1, 0]]);
  await pages.close();
});
