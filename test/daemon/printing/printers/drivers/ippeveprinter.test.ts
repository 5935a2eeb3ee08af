// Tests printing to CUPS's sample printer, with a print command that reports impressions and with one that
// does not.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readdir, readFile } from "node:fs/promises";
import { type AddressInfo, connect, createServer } from "node:net";
import path from "node:path";
import { test } from "node:test";
import { judgeEvidence } from "#domain/jobs/charges/page-count-evidence.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { createIppPrinter } from "#printing/printers/drivers/ipp/ipp.ts";
import { withPassingTroubleWaitedOut } from "#printing/printers/passing-trouble.ts";
import { systemClock } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";
import { noIppeveprinter, startIppeveprinter } from "#test/fakes/printers/ippeveprinter.ts";
import { buildPrintOrder, createRecordingWatcher, type TestOrder } from "./driver-fixture.ts";

const skip = noIppeveprinter();
const deviceOf = (uri: string, accept = async () => true) =>
  createIppPrinter(uri, { clock: systemClock, trust: { accept } });
const real = (impressions: number, more: Parameters<typeof buildPrintOrder>[1] = {}): TestOrder => ({
  ...buildPrintOrder(impressions, more),
  document: async function* () {
    yield buildCalibrationPdf();
  },
});

const documents = async (spool: string): Promise<string[]> =>
  (await readdir(spool)).filter((name) => name.endsWith(".pdf"));

/** A print command that reports pages × copies, as a good printer does. */
const counts = `pages=$(grep -ac '/Type/Page/' "$1"); echo "ATTR: job-impressions-completed=$((pages * \${IPP_COPIES:-1}))" >&2`;

test("a job on ippeveprinter is charged by the page count that it reports", { skip }, async (t) => {
  const printer = await startIppeveprinter({ command: counts, duplex: true });
  t.after(printer.close);
  const device = deviceOf(printer.uri);
  const capabilities = await device.capabilities(AbortSignal.timeout(5_000));
  assert.deepEqual(
    [capabilities.makeModel, capabilities.duplex, capabilities.pageRanges, capabilities.copies],
    ["Example Printer", true, true, 999],
  );
  assert.ok(capabilities.formats.includes("application/pdf"));

  const order = real(6, { ticket: { copies: 2, sides: "two-sided-long-edge" } });
  const following = createRecordingWatcher();
  const evidence = await device.print(order, following);
  assert.deepEqual([evidence.final, evidence.impressions, evidence.sent], ["completed", 6, true]);
  assert.deepEqual(
    judgeEvidence(evidence, order.expected, { perCopy: false, countsBlankBacks: false, calibratedAt: 1 }),
    {
      impressions: 6,
      verified: true,
      none: false,
    },
  );
  const [file] = await documents(printer.spool);
  assert.deepEqual(await readFile(path.join(printer.spool, file ?? "")), Buffer.from(buildCalibrationPdf()));

  const recalled = await device.recall(order.reference, following.handles[0], createRecordingWatcher());
  assert.deepEqual([recalled.final, recalled.impressions], ["completed", 6]);
  const byName = await device.recall(order.reference, ":quoin", createRecordingWatcher());
  assert.deepEqual([byName.final, byName.impressions], ["completed", 6]);
  assert.equal(
    (
      await device.recall(
        buildPrintOrder(1, { reference: "never.sent" }).reference,
        ":quoin",
        createRecordingWatcher(),
      )
    ).final,
    "unknown",
  );
  assert.equal((await device.status(AbortSignal.timeout(5_000))).state, "idle");
});

test("a job that ippeveprinter completes without a count is charged as quoted and marked unverified", {
  skip,
}, async (t) => {
  const printer = await startIppeveprinter();
  t.after(printer.close);
  const order = real(3);
  const evidence = await deviceOf(printer.uri).print(order, createRecordingWatcher());
  assert.deepEqual([evidence.final, evidence.impressions ?? 0], ["completed", 0]);
  assert.deepEqual(judgeEvidence(evidence, order.expected, undefined), {
    impressions: 3,
    verified: false,
    none: false,
    review: "no-count",
  });
});

test("a second job sent to the same IPP printer waits while the first prints", { skip }, async (t) => {
  const printer = await startIppeveprinter({ command: "sleep 3" });
  t.after(printer.close);
  const device = withPassingTroubleWaitedOut(deviceOf(printer.uri), { clock: systemClock });
  const first = createRecordingWatcher();
  const second = createRecordingWatcher();
  const printing = device.print(real(3, { reference: "first.1" }), first);
  await first.until(({ state }) => state === "printing");
  const waiting = device.print(real(3, { reference: "second.1" }), second);
  const one = await printing;
  const two = await waiting;
  assert.ok(second.updates.some(({ state }) => state === "waiting"));
  assert.deepEqual([one.final, two.final], ["completed", "completed"]);
  assert.equal((await documents(printer.spool)).length, 2);
});

test("ippeveprinter's self-signed certificate is trusted on first use", { skip }, async (t) => {
  const printer = await startIppeveprinter({ command: counts });
  t.after(printer.close);
  const uri = printer.uri.replace("ipp:", "ipps:");
  const seen: string[] = [];
  const trusting = createIppPrinter(uri, {
    clock: systemClock,
    trust: { accept: async (_, fingerprint) => seen.push(fingerprint) > 0 },
  });
  assert.equal((await trusting.print(real(3), createRecordingWatcher())).impressions, 3);
  assert.match(seen[0] ?? "", /^([0-9A-F]{2}:){31}[0-9A-F]{2}$/);
  assert.equal(new Set(seen).size, 1);
  await assert.rejects(deviceOf(uri, async () => false).print(real(3), createRecordingWatcher()), (error) =>
    isFault(error, "printer-failed"),
  );
});

test("ippeveprinter at an ipp: address outside the box is reached over TLS, because it offers that", {
  skip,
}, async (t) => {
  const printer = await startIppeveprinter({ command: counts });
  t.after(printer.close);
  let onTheLine = "";
  const relay = createServer((socket) => {
    const inner = connect(Number(new URL(printer.uri).port), "127.0.0.1");
    for (const each of [socket, inner]) each.on("error", () => each.destroy());
    socket.on("data", (chunk) => (onTheLine += chunk.toString("latin1")));
    socket.pipe(inner).pipe(socket);
  }).listen(0, "127.0.0.1");
  t.after(() => relay.close());
  await once(relay, "listening");
  const printAt = async (host: string): Promise<[final: string, wasReadable: boolean]> => {
    onTheLine = "";
    const device = deviceOf(`ipp://${host}:${(relay.address() as AddressInfo).port}/ipp/print`);
    const { final } = await device.print(real(1), createRecordingWatcher());
    return [final, onTheLine.includes("%PDF")];
  };
  assert.deepEqual(await printAt("127.0.0.1"), ["completed", true]);
  // The box does not take this spelling of 127.0.0.1 for its own address.
  assert.deepEqual(await printAt("[::ffff:127.0.0.1]"), ["completed", false]);
});
