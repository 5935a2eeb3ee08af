// Tests printing a test page. The page takes one side and is free of charge. It is logged with the name of
// whoever requested it, and the reported result matches what happened.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { PrinterName } from "#domain/ids.ts";
import type { Refusal } from "#domain/refusal.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { printTestPage } from "#printing/documents/test-page.ts";
import { createDelivery } from "#printing/jobs/delivery.ts";
import { createIppPrinter } from "#printing/printers/drivers/ipp/ipp.ts";
import { systemClock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import { systemRandom } from "#runtime/random.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { type FakePrinter, type FakePrinterOptions, startFakePrinter } from "#test/fakes/printer.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";

const hall = "hall" as PrinterName;
const trust = { accept: async () => true };
const maxTimeoutMs = 2_000;

/** A clock with short timeouts that moves only while the driver pauses, so that none ends during a request. */
class PauseClock extends ManualClock {
  override timeout(ms: number): AbortSignal {
    return super.timeout(Math.min(ms, maxTimeoutMs));
  }

  override async sleep(ms: number, signal?: AbortSignal): Promise<void> {
    await systemClock.sleep(ms, signal);
    this.advance(ms);
  }
}

async function requestTestPage(
  t: TestContext,
  options: FakePrinterOptions = {},
  before: (printer: FakePrinter) => void | Promise<void> = () => undefined,
) {
  const printer = await startFakePrinter(options);
  t.after(() => printer.close());
  const lines: Record<string, unknown>[] = [];
  const log = createLog({ level: "debug", sink: { write: (line) => void lines.push(JSON.parse(line)) } });
  const clock = new PauseClock();
  const device = createIppPrinter(printer.uri, { clock, trust });
  const delivery = createDelivery({
    clock,
    log,
    addressOf: () => printer.uri,
    deviceFor: () => device,
    record: {
      sending: () => assert.fail("no job of anybody's"),
      handle: () => assert.fail("no job of anybody's"),
    },
  });
  await before(printer);
  const parts = { delivery, clock, random: systemRandom, log };
  const outcome = await printTestPage(parts, hall, { kind: "operator", name: "odile (1)" });
  const noted = lines
    .filter(({ msg }) => msg === "test page")
    .map(({ printer: name, by, outcome: result }) => [name, by, result]);
  return { printer, outcome, noted, delivery, clock };
}

const toSentence = (refused: unknown): string => refusalSentence("en", refused as Refusal, "EUR");

test("a test page prints one side, with the requester's name on it and in the log", async (t) => {
  const { printer, outcome, noted } = await requestTestPage(t);
  assert.deepEqual(outcome, { done: true });
  assert.equal(printer.paper.length, 1);
  const page = printer.documents[0]?.toString("latin1") ?? "";
  assert.match(page, /Quoin test page: hall\)/);
  assert.ok(page.includes("asked for by odile \\(1\\)) Tj"), "a bracket ends no string");
  assert.deepEqual(noted, [["hall", "odile (1)", "printed"]]);
});

test("a test page reports a printer that refuses, is off or does not support PDF", async (t) => {
  const refusing = await requestTestPage(t, {}, (printer) =>
    printer.refuse(operations.createJob, statuses.notAcceptingJobs, 9),
  );
  assert.match(toSentence(refusing.outcome), /didn't print at hall: it isn't accepting jobs now/);
  assert.deepEqual(refusing.noted, [["hall", "odile (1)", "printer-not-accepting"]]);
  const off = await requestTestPage(t, {}, (printer) => printer.close());
  assert.match(toSentence(off.outcome), /it does not answer/);
  const old = await requestTestPage(t, { formats: ["image/urf"] });
  assert.match(toSentence(old.outcome), /it doesn't accept PDF/);
  assert.equal(old.printer.jobs.length, 0);
});

test("a jam during a test page is reported, and the page is canceled", async (t) => {
  const { printer, outcome } = await requestTestPage(t, {}, (fake) => fake.jam(0));
  assert.match(toSentence(outcome), /didn't print at hall: the paper is jammed/);
  assert.deepEqual([printer.paper.length, printer.jobs.map(({ state }) => state)], [0, ["canceled"]]);
});

test("a test page waits while another job prints, and then reports the printer as busy", async (t) => {
  const held = Promise.withResolvers<void>();
  const { printer, outcome, delivery, clock } = await requestTestPage(t);
  assert.deepEqual(outcome, { done: true });
  const job = delivery.runExclusive(hall, new AbortController().signal, () => held.promise);
  const log = createLog({ level: "error" });
  const busy = printTestPage({ delivery, clock, random: systemRandom, log }, hall, {
    kind: "operator",
    name: "odile",
  });
  clock.advance(maxTimeoutMs);
  assert.match(toSentence(await busy), /it is busy/);
  held.resolve();
  await job;
  assert.equal(printer.paper.length, 1, "it does not come out later");
});
