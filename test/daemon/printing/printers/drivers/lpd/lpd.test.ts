// Tests successful and failing jobs at an LPD server. The driver's report on what was printed claims no more
// than the server has said.
import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeEvidence } from "#domain/jobs/charges/page-count-evidence.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { createLpdPrinter } from "#printing/printers/drivers/lpd/lpd.ts";
import { isFault } from "#runtime/faults.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import { startCupsd } from "#test/fakes/cupsd.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { startCupsLpd, startLpdServer } from "#test/fakes/printers/lpd-server.ts";
import { startPjlPrinter } from "#test/fakes/printers/pjl-printer.ts";
import { needsCupsd } from "#test/setup/cupsd.ts";
import { buildPrintOrder, createRecordingWatcher } from "../driver-fixture.ts";

const testTimeout = (): AbortSignal => AbortSignal.timeout(20_000);
const deviceOf = async ({ port }: { port: number }, pjlPort?: number, times = 20) =>
  createLpdPrinter({ host: "127.0.0.1", port }, "lp", {
    clock: createFastClock(times),
    pjlPort: pjlPort ?? (await freePort()),
  });

test("an LPD server gets the document unchanged, with its copy count and the box's own names", async (t) => {
  const server = await startLpdServer();
  t.after(() => server.close());
  const device = await deviceOf(server);
  const able = await device.capabilities(testTimeout());
  assert.deepEqual([able.formats, able.duplex, able.askedAt], [["application/pdf"], false, 0]);
  const order = buildPrintOrder(2, {
    ticket: { copies: 2 },
    chunks: 3,
  });
  const evidence = await device.print(order, createRecordingWatcher());
  assert.deepEqual(evidence, { source: "quote", final: "completed", sent: true });
  assert.deepEqual(judgeEvidence(evidence, order.expected, undefined), {
    impressions: 2,
    verified: false,
    none: false,
  });
  const [job] = server.jobs;
  assert.deepEqual([job?.queue, job?.document.length], ["lp", order.bytes]);
  const [host, user, title, ...print] = job?.control.split("\n") ?? [];
  assert.match(`${host} ${user} ${title}`, /^Hquoin Pquoin JQ[0-9a-f]{16}$/);
  assert.deepEqual([print[0], print[1], print.length], [print[0], print[0], 5]);
  if (process.getuid?.() === 0) assert.ok(server.callers.every((port) => port >= 721 && port <= 731));
});

test("over LPD, a PJL printer gets its copies and duplex through PJL", async (t) => {
  const printer = await startPjlPrinter({ pages: 3, pageMs: 5 });
  t.after(() => printer.close());
  const server = await startLpdServer({ arrived: (document) => printer.feed(document) });
  t.after(() => server.close());
  const device = await deviceOf(server, printer.port);
  assert.equal((await device.capabilities(testTimeout())).makeModel, "Example LaserPrinter 400");
  const order = buildPrintOrder(6, { ticket: { copies: 2, sides: "two-sided-long-edge" } });
  const following = createRecordingWatcher();
  const evidence = await device.print(order, following);
  assert.deepEqual(evidence, { source: "pjl", final: "completed", sent: true, impressions: 6 });
  assert.ok(printer.paper.every(({ duplex }) => duplex));
  assert.deepEqual(following.handles, ["counter:1000"]);
});

test("an LPD server that refuses gets no data, and one that disconnects mid-file prints nothing", async (t) => {
  for (const refuses of [0, 2, 3] as const) {
    const server = await startLpdServer({ refuses });
    t.after(() => server.close());
    const order = buildPrintOrder(1);
    await assert.rejects(
      (await deviceOf(server)).print(order, createRecordingWatcher()),
      (error) => isFault(error, "printer-failed") && error.trouble === "printer-refuses",
    );
    assert.equal(order.pulled, 0, `subcommand ${refuses}`);
  }
  const server = await startLpdServer({ hangsUpAfter: 100_000 });
  t.after(() => server.close());
  const evidence = await (await deviceOf(server)).print(
    buildPrintOrder(1, { chunks: 300 }),
    createRecordingWatcher(),
  );
  assert.deepEqual([evidence, server.jobs.length], [{ source: "quote", final: "aborted", sent: true }, 0]);
});

test("a converted document is sent over LPD without its own PJL wrapper, at the announced length", async (t) => {
  const printer = await startPjlPrinter({ pages: 1 });
  t.after(() => printer.close());
  const server = await startLpdServer({ arrived: (document) => printer.feed(document) });
  t.after(() => server.close());
  const uel = "\u001b%-12345X";
  const page = ") HP-PCL XL;2;0;a page";
  const document = Buffer.from(`${uel}@PJL SET RENDERMODE=COLOR\n@PJL ENTER LANGUAGE = PCLXL\n${page}${uel}`);
  const order = {
    ...buildPrintOrder(1, { format: "application/vnd.hp-PCLXL" }),
    bytes: document.length,
    document: async function* () {
      yield document;
    },
  };
  assert.equal(
    (await (await deviceOf(server, printer.port)).print(order, createRecordingWatcher())).impressions,
    1,
  );
  assert.deepEqual(printer.documents.map(String), [page]);
  assert.ok(printer.commands.includes("ENTER LANGUAGE=PCLXL"));
});

test("a document with embedded printer commands is not sent over LPD", async (t) => {
  const server = await startLpdServer();
  t.after(() => server.close());
  const document = Buffer.from("%PDF-1.7 %%EOF\u001b%-12345X@PJL ENTER LANGUAGE=PCL\r\nfree pages");
  const order = {
    ...buildPrintOrder(1),
    bytes: document.length,
    document: async function* () {
      yield document;
    },
  };
  const evidence = await (await deviceOf(server)).print(order, createRecordingWatcher());
  assert.deepEqual([evidence.final, server.jobs.length], ["aborted", 0]);
});

test("a stalled LPD queue is reported as stopped, and an unreachable one as an error", async (t) => {
  const server = await startLpdServer({ state: "lp is not ready\nRank Owner Job\n" });
  t.after(() => server.close());
  const device = await deviceOf(server);
  assert.equal((await device.status(testTimeout())).state, "stopped");
  server.close();
  await assert.rejects(device.status(testTimeout()), (error) => isFault(error, "printer-failed"));
});

test("CUPS's own LPD server takes the job and prints it", { skip: needsCupsd() }, async (t) => {
  const cupsd = await startCupsd();
  t.after(cupsd.close);
  const lpd = await startCupsLpd(Number(new URL(cupsd.uri.replace("ipp:", "http:")).port));
  t.after(() => lpd.close());
  const device = createLpdPrinter({ host: "127.0.0.1", port: lpd.port }, "queue", {
    clock: createFastClock(1),
    pjlPort: await freePort(),
  });
  assert.equal((await device.status(testTimeout())).state, "idle");
  const document = buildCalibrationPdf();
  const order = {
    ...buildPrintOrder(3),
    bytes: document.length,
    document: async function* () {
      yield document;
    },
  };
  assert.deepEqual(await device.print(order, createRecordingWatcher()), {
    source: "quote",
    final: "completed",
    sent: true,
  });
  while (cupsd.paper().length < document.length) await new Promise((resolve) => setImmediate(resolve));
  assert.deepEqual(cupsd.paper(), Buffer.from(document));
});
