// Tests the simulated printer: missing features, stop reasons, and the pages in its tray.
import assert from "node:assert/strict";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { type TestContext, test } from "node:test";
import { isRefusal } from "#domain/refusal.ts";
import type { PrinterDevice, PrinterStatus, Progress } from "#printing/printers/drivers/driver-interface.ts";
import { openPrinter } from "#printing/printers/drivers/registry.ts";
import { createSimulatedPrinters, type SimulatedPrinter } from "#printing/printers/drivers/simulated.ts";
import { systemClock } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";
import { buildPrintOrder, createRecordingWatcher } from "./driver-fixture.ts";

const instantClock = { ...systemClock, sleep: async () => undefined };
const trust = { accept: async () => true, forget: async () => undefined };
const brokenConversion = { make: () => Promise.reject(new Error("no engine")) };
const soon = AbortSignal.timeout(10_000);

async function openSimulated(
  t: TestContext,
  query = "",
): Promise<{ device: PrinterDevice; hand: SimulatedPrinter; uri: string }> {
  const directory = await mkdtemp(path.join(tmpdir(), "quoin-simulated-"));
  t.after(() => rm(directory, { recursive: true, force: true }));
  const simulated = createSimulatedPrinters(instantClock, brokenConversion);
  const uri = `simulated:${directory}${query}`;
  const device = openPrinter(uri, { clock: instantClock, trust, simulated });
  assert.ok(!isRefusal(device));
  const hand = simulated.find(uri);
  assert.ok(hand);
  return { device, hand, uri };
}

async function stateOf(device: PrinterDevice): Promise<Pick<PrinterStatus, "state" | "reasons">> {
  const { state, reasons } = await device.status(soon);
  return { state, reasons };
}

test("a simulated printer's URI is refused when simulation is off", async (t) => {
  const { uri } = await openSimulated(t);
  const refused = openPrinter(uri, { clock: instantClock, trust });
  assert.ok(isRefusal(refused));
  assert.deepEqual([refused.refused, refused.with?.["detail"]], ["bad-input", "scheme"]);
  assert.doesNotMatch(String(refused.with?.["known"]), /simulated/);
});

test("color=no and a3=no in a simulated printer's URI remove those features, and an unknown parameter is refused", async (t) => {
  const { device } = await openSimulated(t, "?color=no&a3=no");
  const { color, colorModes, duplex, media } = await device.capabilities(soon);
  assert.deepEqual({ color, colorModes, duplex }, { color: false, colorModes: ["monochrome"], duplex: true });
  assert.ok(media.some((name) => name.includes("_a4_")) && !media.some((name) => name.includes("_a3_")));
  const wrong = openPrinter("simulated:/tray?colour=no", {
    clock: instantClock,
    trust,
    simulated: createSimulatedPrinters(instantClock, brokenConversion),
  });
  assert.equal(isRefusal(wrong) && wrong.with?.["detail"], "query");
});

test("a simulated printer's URI sets its toner, and a monochrome one has only black", async (t) => {
  const levels = async (query: string) =>
    (await (await openSimulated(t, query)).device.status(soon)).supplies?.map(({ name, level, low }) => [
      name,
      level,
      low,
    ]);
  assert.deepEqual(await levels("?color=no&black=100"), [["Black toner", 100, undefined]]);
  assert.deepEqual((await levels("?yellow=7"))?.at(-1), ["Yellow toner", 7, true]);
  const wrong = openPrinter("simulated:/tray?black=101", {
    clock: instantClock,
    trust,
    simulated: createSimulatedPrinters(instantClock, brokenConversion),
  });
  assert.equal(isRefusal(wrong) && wrong.with?.["detail"], "query");
});

test("a simulated jam pauses printing until it is cleared, and reports its reason", async (t) => {
  const { device, hand } = await openSimulated(t);
  const following = createRecordingWatcher();
  const reports: Progress[] = [];
  const stopped = Promise.withResolvers<void>();
  const printing = device.print(buildPrintOrder(3), {
    ...following,
    progress: (now) => {
      reports.push(now);
      if (now.impressions === 2 && now.state === "printing") hand.setTrouble("jam");
      if (now.state === "stopped") stopped.resolve();
    },
  });
  await stopped.promise;
  assert.deepEqual(reports.at(-1), { state: "stopped", impressions: 2, reasons: ["media-jam"] });
  assert.deepEqual(await stateOf(device), { state: "stopped", reasons: ["media-jam"] });
  assert.equal(hand.sides.length, 2);
  hand.setTrouble(undefined);
  const { final, impressions } = await printing;
  assert.deepEqual({ final, impressions }, { final: "completed", impressions: 3 });
  assert.deepEqual(await stateOf(device), { state: "idle", reasons: [] });
});

test("a job on a simulated printer out of paper can be stopped, and reports the pages printed", async (t) => {
  const { device, hand } = await openSimulated(t);
  const stop = new AbortController();
  const evidence = await device.print(buildPrintOrder(5), {
    ...createRecordingWatcher(),
    signal: stop.signal,
    progress: ({ state, impressions }) => {
      if (state === "stopped") stop.abort();
      else if (impressions === 1) hand.setTrouble("empty");
    },
  });
  assert.deepEqual([evidence.final, evidence.impressions, evidence.sent], ["canceled", 1, true]);
});

test("a simulated printer that is off neither accepts jobs nor responds", async (t) => {
  const { device, hand } = await openSimulated(t);
  hand.setTrouble("off");
  const following = createRecordingWatcher();
  await assert.rejects(device.print(buildPrintOrder(1), following), (error) =>
    isFault(error, "printer-failed"),
  );
  await assert.rejects(device.status(soon), (error) => isFault(error, "printer-failed"));
  assert.deepEqual(following.handles, []);
});

test("each simulated side records its page of the printer's file", async (t) => {
  const { device, hand } = await openSimulated(t);
  await device.print(buildPrintOrder(2, { ticket: { color: "monochrome" } }), createRecordingWatcher());
  assert.deepEqual(
    hand.sides.map(({ page, monochrome }) => [page, monochrome]),
    [
      [1, true],
      [2, true],
    ],
  );
});

test("a job that is stopped before its first side leaves no file", async (t) => {
  const { device, hand, uri } = await openSimulated(t);
  hand.setTrouble("jam");
  const stop = new AbortController();
  await device.print(buildPrintOrder(2), {
    ...createRecordingWatcher(),
    signal: stop.signal,
    progress: () => stop.abort(),
  });
  assert.deepEqual(await readdir(new URL(uri).pathname), ["paper.jsonl"]);
});
