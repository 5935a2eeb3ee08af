// Records prints at printers that misbehave, and replays each to the end that it had.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { FailedPrint } from "#features/recordings/file-format.ts";
import type { PrinterDevice, PrintOrder } from "#printing/printers/drivers/driver-interface.ts";
import { trustWithoutPinning } from "#printing/printers/drivers/ipp/certificate-pinning.ts";
import { createIppPrinter } from "#printing/printers/drivers/ipp/ipp.ts";
import { createLpdPrinter } from "#printing/printers/drivers/lpd/lpd.ts";
import { createRawPrinter } from "#printing/printers/drivers/raw/raw.ts";
import type { Clock } from "#runtime/clock.ts";
import { buildPrintOrder } from "#test/daemon/printing/printers/drivers/driver-fixture.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { type HabitName, habitNames, habits } from "#test/fakes/misbehaving-printer/habits.ts";
import { markedDocument } from "#test/fakes/misbehaving-printer/marks.ts";
import { startMisbehavingPrinter } from "#test/fakes/misbehaving-printer/printer.ts";
import { startLpdServer } from "#test/fakes/printers/lpd-server.ts";
import { startPjlPrinter } from "#test/fakes/printers/pjl-printer.ts";
import { replayFailedPrint, startReplayClock } from "#test/recordings/failed-prints.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { openLog } from "./print-fixture.ts";

const host = "127.0.0.1";
const never = new AbortController().signal;

/** A calibration's print is kept whatever its end. */
async function record(
  t: TestContext,
  open: (clock: Clock) => Promise<PrinterDevice>,
  order: PrintOrder,
): Promise<FailedPrint> {
  using clock = startReplayClock();
  const { print } = await openLog(t, clock);
  const [kept] = await print(
    await open(clock),
    { uri: "any" },
    { ...order, reference: `calibration.${order.reference}` as PrintOrder["reference"] },
  );
  assert.ok(kept);
  return kept;
}

async function replayToSameEnd(protocol: string, print: FailedPrint): Promise<string> {
  const lines = await replayFailedPrint({ printer: { protocol, options: "" } }, print);
  const { site = "", now } = Object.fromEntries(lines);
  assert.equal(
    now,
    site,
    JSON.stringify({
      lines,
      steps: print.steps.map(({ request, answer, ...step }) => [request?.code, answer?.code, step]),
    }),
  );
  return site;
}

async function openRaw(port: number, clock: Clock): Promise<PrinterDevice> {
  const device = createRawPrinter({ host, port }, { clock });
  await device.capabilities(never);
  return device;
}

const usualHabits: readonly HabitName[] = ["rejects-pdf-as-aborted", "wants-password", "cancels-midway"];

for (const name of isSweep ? habitNames : usualHabits)
  test(`a print at a printer with ${name} is replayed to the same end`, {
    skip: needs("gs", "pdftoppm"),
  }, async (t) => {
    const { order = {}, port } = habits[name];
    const essay = markedDocument(4711, 4);
    const ticket = {
      copies: order.copies ?? 1,
      sides: order.isTwoSided ? "two-sided-long-edge" : "one-sided",
    } as const;
    const open = async (clock: Clock): Promise<PrinterDevice> => {
      const { uri, close } = await startMisbehavingPrinter({ habits: [name], clock });
      t.after(close);
      return port === "9100"
        ? openRaw(Number(new URL(uri).port), clock)
        : createIppPrinter(uri, { clock, trust: trustWithoutPinning });
    };
    const print = await record(t, open, {
      ...buildPrintOrder(4 * ticket.copies, { ...order, ticket }),
      bytes: essay.length,
      async *document() {
        yield essay;
      },
    });
    await replayToSameEnd(port === "9100" ? "socket" : "ipp", print);
  });

test("a printer that is switched off is replayed as unreachable, from one folded step", async (t) => {
  const uri = `ipp://${host}:${await freePort()}/ipp/print`;
  const print = await record(
    t,
    async (clock) => createIppPrinter(uri, { clock, trust: trustWithoutPinning }),
    buildPrintOrder(1),
  );
  assert.deepEqual(
    print.steps.map(({ unanswered, times = 1 }) => [unanswered, times > 10]),
    [["unreachable", true]],
  );
  assert.equal(await replayToSameEnd("ipp", print), "not printed, printer-unreachable");
});

test("a jam on port 9100 is replayed with its count of pages", async (t) => {
  const printer = await startPjlPrinter({ pages: 5, pageMs: 1 });
  t.after(() => printer.close());
  printer.jam(2);
  const print = await record(t, (clock) => openRaw(printer.port, clock), buildPrintOrder(5));
  assert.match(await replayToSameEnd("socket", print), /^unknown.* sides 2$/);
});

test("a raw port that hangs up in the middle of a document is replayed to the same end", async (t) => {
  const printer = await startPjlPrinter({ mute: true });
  t.after(() => printer.close());
  printer.hangUp(100_000);
  const print = await record(t, (clock) => openRaw(printer.port, clock), buildPrintOrder(5, { chunks: 300 }));
  assert.ok(print.steps.some(({ bytes }) => bytes && bytes < print.order.bytes));
  assert.doesNotMatch(await replayToSameEnd("socket", print), /completed/);
});

test("an LPD server that refuses the document is replayed to the same end", async (t) => {
  const { port, close } = await startLpdServer({ refuses: 3 });
  t.after(close);
  const pjlPort = await freePort();
  const print = await record(
    t,
    async (clock) => createLpdPrinter({ host, port }, "hall", { clock, pjlPort }),
    buildPrintOrder(1),
  );
  assert.deepEqual(print.steps.flatMap(({ ack }) => ack ?? []).slice(0, 4), [0, 0, 0, 1]);
  assert.match(await replayToSameEnd("lpd", print), /printer-refuses/);
});
