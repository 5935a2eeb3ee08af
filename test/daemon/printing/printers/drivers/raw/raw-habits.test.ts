// Tests raw ports that answer nothing, answer late, talk back, or end a connection in their own way. Each gets
// its document once and whole, and the driver's report claims no more than the printer has shown.
import assert from "node:assert/strict";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { type TestContext, test } from "node:test";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import { createLpdPrinter } from "#printing/printers/drivers/lpd/lpd.ts";
import { createRawPrinter } from "#printing/printers/drivers/raw/raw.ts";
import { isFault } from "#runtime/faults.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import { startLpdServer } from "#test/fakes/printers/lpd-server.ts";
import { startPjlPrinter } from "#test/fakes/printers/pjl-printer.ts";
import { buildPrintOrder, createRecordingWatcher } from "../driver-fixture.ts";

interface Line {
  readonly socket: Socket;
  /** All that has arrived on this connection. */
  text: string;
}

interface Manners {
  readonly opened?: (line: Line) => void;
  readonly received?: (line: Line, chunk: string) => void;
  /** What the printer does once the sender has finished. By default it closes. */
  readonly ended?: (line: Line) => void;
}

interface Setting {
  readonly query?: string;
  readonly format?: string;
  /** How much faster than real time the driver's clock runs. */
  readonly times?: number;
}

async function start(t: TestContext, manners: Manners, { query, times = 5, ...deps }: Setting = {}) {
  const { opened, received, ended = ({ socket }) => socket.end() } = manners;
  const lines: Line[] = [];
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    const line = { socket, text: "" };
    lines.push(line);
    socket.setEncoding("latin1").on("error", () => undefined);
    socket.on("data", (chunk: string) => {
      line.text += chunk;
      received?.(line, chunk);
    });
    socket.on("end", () => ended(line));
    opened?.(line);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  t.after(() => {
    server.close();
    for (const { socket } of lines) socket.destroy();
  });
  const address = { host: "127.0.0.1", port: (server.address() as AddressInfo).port };
  const clock = createFastClock(times);
  const device = createRawPrinter(address, { clock, uriOptions: new URLSearchParams(query), ...deps });
  return {
    address,
    clock,
    server,
    lines,
    ask: () => device.capabilities(new AbortController().signal),
    print: (order = buildPrintOrder(2), watcher = createRecordingWatcher()) => device.print(order, watcher),
    countQueries: () => lines.filter(({ text }) => text.includes("@PJL INFO")).length,
    /** The length of each document that has arrived. */
    listDocuments: () => lines.flatMap(({ text }) => /%{100,}/.exec(text)?.[0].length ?? []),
  };
}

const asSent: Evidence = { source: "quote", final: "completed", sent: true };
const { bytes } = buildPrintOrder(2);
const isBusy = (error: unknown): boolean =>
  isFault(error, "printer-failed") && error.trouble === "printer-busy" && error.retry === "later";

/** Answers the queries in a text as an idle printer with this counter does. */
const answer = (text: string, counter: number): string =>
  [...text.matchAll(/@PJL (INFO \w+|ECHO [^\r]*)/g)]
    .map(([command, asked = ""]) => {
      const values: Readonly<Record<string, string>> = {
        "INFO ID": '"Example Press"',
        "INFO CONFIG": "LANGUAGES [2 ENUMERATED]\r\n\tPOSTSCRIPT\r\n\tPDF",
        "INFO STATUS": "CODE=10001\r\nONLINE=TRUE",
        "INFO PAGECOUNT": String(counter),
      };
      return `${command}\r\n${values[asked] ?? ""}\r\n\f`;
    })
    .join("");

test("a printer that hangs up on a query without a word is not asked again, and prints", async (t) => {
  const printer = await start(t, {});
  for (let i = 0; i < 2; i++) assert.equal((await printer.ask()).askedAt, 0);
  assert.deepEqual(await printer.print(), asSent);
  assert.deepEqual([printer.countQueries(), printer.listDocuments()], [1, [bytes]]);
});

test("a printer that leaves a query unread may be busy, and is asked again", async (t) => {
  const printer = await start(t, { ended: () => undefined }, { times: 20 });
  for (let i = 0; i < 2; i++) await printer.ask();
  assert.equal(printer.countQueries(), 2);
});

test("a document does not follow an unanswered query on the same connection", async (t) => {
  const printer = await start(t, {}, { times: 20 });
  assert.deepEqual(await printer.print(), asSent);
  assert.deepEqual(
    printer.lines.map(({ text }) => [text.includes("@PJL INFO"), text.includes("%%%%")]),
    [
      [true, false],
      [false, true],
    ],
  );
});

test("a printer whose address says pjl=no gets nothing but documents, and is asked for no copies or sides", async (t) => {
  const printer = await start(t, {}, { query: "pjl=no" });
  const { copies, duplex } = await printer.ask();
  assert.deepEqual([copies, duplex], [1, false]);
  assert.deepEqual(await printer.print(), asSent);
  assert.equal(printer.lines.map(({ text }) => text).join(""), "%".repeat(bytes));
});

test("a silent printer is sent the format that its operator chose, and no other that it may not read", async (t) => {
  const printer = await start(t, {}, { format: "application/postscript", times: 20 });
  await printer.ask();
  assert.deepEqual(await printer.print(buildPrintOrder(2, { format: "application/postscript" })), asSent);
  await assert.rejects(printer.print(), /cannot do document-format/);
});

test("a PJL printer is sent the format that its operator chose, although it does not list it", async (t) => {
  const printer = await startPjlPrinter({ pages: 1, pageMs: 5 });
  t.after(() => printer.close());
  const format = "image/pwg-raster";
  const device = createRawPrinter(
    { host: "127.0.0.1", port: printer.port },
    { clock: createFastClock(20), format },
  );
  assert.equal((await device.print(buildPrintOrder(1, { format }), createRecordingWatcher())).impressions, 1);
});

test("a printer that talks back in other words than PJL gets the whole document and no query", async (t) => {
  const printer = await start(t, { received: ({ socket }) => socket.write("%%[ status: busy ]%%\r\n") });
  await printer.ask();
  const order = buildPrintOrder(2, { chunks: 40 });
  assert.deepEqual(await printer.print(order), asSent);
  assert.deepEqual([printer.countQueries(), printer.listDocuments()], [1, [order.bytes]]);
});

test("a printer that sends its state unasked and answers nothing is not taken for one that answers", async (t) => {
  const printer = await start(t, {
    opened: ({ socket }) => socket.write("@PJL USTATUS TIMED\r\nCODE=10001\r\n\f"),
  });
  assert.equal((await printer.ask()).askedAt, 0);
  assert.deepEqual([await printer.print(), printer.listDocuments()], [asSent, [bytes]]);
});

test("a job ends at a printer that never closes, whether it falls silent or talks for ever", async (t) => {
  for (const isTalking of [false, true]) {
    const talk = (line: Line): void => {
      if (!isTalking || line.socket.destroyed) return;
      line.socket.write("busy\r\n");
      printer.clock.after(20_000, () => talk(line));
    };
    const printer = await start(t, { ended: talk }, { query: "pjl=no", times: 300 });
    assert.deepEqual([await printer.print(), printer.listDocuments()], [asSent, [bytes]]);
  }
});

test("a printer that says nothing until the sender has finished is known by its answers, and counts", async (t) => {
  const printer = await start(t, {
    ended({ socket, text }) {
      const name = /EOJ NAME="(\w+)"/.exec(text)?.[1];
      socket.end(name ? `@PJL USTATUS JOB\r\nEND\r\nNAME="${name}"\r\nPAGES=2\r\n\f` : answer(text, 70));
    },
  });
  const { makeModel, formats } = await printer.ask();
  assert.deepEqual([makeModel, formats], ["Example Press", ["application/postscript", "application/pdf"]]);
  const evidence = await printer.print(buildPrintOrder(2, { format: "application/postscript" }));
  assert.deepEqual(evidence, { ...asSent, source: "pjl", impressions: 2 });
});

test("the last page that a printer reported before it hung up is not taken for the job's total", async (t) => {
  const printer = await start(t, {
    ended: ({ socket, text }) => socket.end(text.includes("EOJ") ? "@PJL USTATUS PAGE\r\n1\r\n\f" : ""),
  });
  await printer.ask();
  assert.deepEqual(await printer.print(), asSent);
});

test("a printer that answers queries but prints only once the sender has finished is charged its pages", async (t) => {
  let counter = 70;
  const printer = await start(
    t,
    {
      received: ({ socket }, chunk) => socket.write(answer(chunk, counter)),
      ended({ socket, text }) {
        if (text.includes("EOJ")) counter += 2;
        socket.end();
      },
    },
    { times: 20 },
  );
  assert.deepEqual(await printer.print(), { ...asSent, source: "pjl", impressions: 2 });
});

test("a printer that hangs up after the last byte and refuses connections while it prints is not called stopped", async (t) => {
  let counter = 70;
  const printer = await start(
    t,
    {
      received({ socket }, chunk) {
        if (!chunk.includes("EOJ")) return void socket.write(answer(chunk, counter));
        socket.end();
        printer.server.close();
        counter += 2;
        printer.clock.after(15_000, () => printer.server.listen(printer.address));
      },
    },
    { times: 20 },
  );
  const watcher = createRecordingWatcher();
  assert.deepEqual(await printer.print(undefined, watcher), { ...asSent, source: "pjl", impressions: 2 });
  assert.ok(watcher.updates.every(({ state }) => state !== "stopped"));
});

test("a reset is the job's end only at a printer that ends every connection so", async (t) => {
  for (const isHabit of [true, false]) {
    const printer = await start(t, {
      ended: ({ socket, text }) =>
        isHabit || text.includes("EOJ") ? socket.resetAndDestroy() : socket.end(),
    });
    await printer.ask();
    assert.deepEqual(await printer.print(), { ...asSent, final: isHabit ? "completed" : "unknown" });
  }
});

test("a silent printer that turns a second sender away is busy, and has been sent no document", async (t) => {
  for (const hangUp of ["destroy", "resetAndDestroy"] as const) {
    const printer = await start(t, { opened: ({ socket }) => socket[hangUp]() }, { times: 1 });
    const order = buildPrintOrder(2);
    await printer.ask().catch(() => undefined);
    await assert.rejects(printer.print(order), (error) => isFault(error) && error.retry === "later");
    assert.equal(order.pulled, 0, hangUp);
  }
});

test("a label is not reported as printed by a printer that hung up before it", async (t) => {
  const printer = await start(
    t,
    { opened: ({ socket }) => socket.destroy() },
    { query: "takes=RAW", times: 1 },
  );
  const evidence = await printer.print({ ...buildPrintOrder(1), original: { raw: true } });
  assert.equal(evidence.final, "aborted");
});

test("a printer that closes its own side at once and goes on reading prints", async (t) => {
  const printer = await start(t, { opened: ({ socket }) => socket.end() }, { times: 1 });
  await printer.ask();
  assert.deepEqual([await printer.print(), printer.listDocuments()], [asSent, [bytes]]);
});

test("a printer that has answered before and is silent now is busy, and has been sent no document", async (t) => {
  let isFree = true;
  const printer = await start(
    t,
    { received: ({ socket }, chunk) => isFree && socket.write(answer(chunk, 70)) },
    { times: 20 },
  );
  await printer.ask();
  isFree = false;
  await assert.rejects(printer.print(), isBusy);
  assert.deepEqual(printer.listDocuments(), []);
});

test("the raw port of an LPD print server is asked only once if it hangs up without a word", async (t) => {
  const rawPort = await start(t, {});
  const server = await startLpdServer();
  t.after(() => server.close());
  const device = createLpdPrinter({ host: "127.0.0.1", port: server.port }, "lp", {
    clock: rawPort.clock,
    pjlPort: rawPort.address.port,
    format: "application/postscript",
  });
  for (let i = 0; i < 2; i++) await device.capabilities(new AbortController().signal);
  const order = buildPrintOrder(1, { format: "application/postscript" });
  assert.deepEqual(
    [await device.print(order, createRecordingWatcher()), rawPort.countQueries()],
    [asSent, 1],
  );
});
