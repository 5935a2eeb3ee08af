// Tests the IPP listener over raw sockets with garbage, partial requests, huge lengths, slow clients, many
// clients and disconnects. It must survive and leak nothing.

import assert from "node:assert/strict";
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { test } from "node:test";
import type { IppLimits } from "#ipp/server/server.ts";
import { boolean, integer, keyword, nameValue, textsOf } from "#ipp-protocol/build.ts";
import { encode } from "#ipp-protocol/codec.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { systemClock } from "#runtime/clock.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import {
  buildIppRequest,
  integerValue,
  jobIdOf,
  loggedErrors,
  MemoryService,
  pdf,
  sendIpp,
  startIppServer,
} from "./ipp-client.ts";

async function startServer(
  context: { after(end: () => Promise<void>): void },
  limits: Partial<IppLimits> = {},
) {
  const service = new MemoryService();
  service.addQueue("main");
  service.addUser("ann");
  const port = await startIppServer(
    service,
    { limits: { drain: { withinMs: 500, quietMs: 100 }, ...limits } },
    context,
  );
  const fine = async (): Promise<void> => {
    assert.equal((await sendIpp(port, { code: operations.printJob, document: pdf })).status, statuses.ok);
    assert.deepEqual(loggedErrors, []);
  };
  return { service, port, fine };
}

async function sendRaw(port: number, ...pieces: readonly (string | Uint8Array)[]): Promise<Socket> {
  const socket = connect(port, "127.0.0.1");
  socket.on("error", () => undefined);
  await once(socket, "connect");
  for (const piece of pieces) socket.write(piece);
  return socket;
}

/** Reads everything from the socket until it closes. A server that hangs up on unread bytes resets it. */
async function readUntilClosed(socket: Socket): Promise<string> {
  let text = "";
  socket.on("data", (chunk) => (text += chunk.toString("latin1")));
  if (!socket.closed) await new Promise((resolve) => socket.once("close", resolve));
  return text;
}

const until = async (condition: () => boolean): Promise<void> => {
  while (!condition()) await new Promise((resolve) => setImmediate(resolve));
};

const head = (length: number | "chunked"): string =>
  `POST /ipp/print HTTP/1.1\r\nHost: box\r\nContent-Type: application/ipp\r\n${length === "chunked" ? "Transfer-Encoding: chunked" : `Content-Length: ${length}`}\r\n\r\n`;
const print = encode(buildIppRequest({ code: operations.printJob }));

test("the IPP server survives all kinds of garbage and serves the next client", async (context) => {
  const { port, fine } = await startServer(context);
  const nonsense: readonly (readonly (string | Uint8Array)[])[] = [
    ["\0\0\0\0\0\0\r\n\r\n"],
    ["GET"],
    [Uint8Array.of(0x16, 3, 1, 2, 0, 1, 0, 1, 0xfc)],
    ["POST / HTTP/1.1\r\nContent-Length: -5\r\n\r\n"],
    [`GET / HTTP/1.1\r\nX: ${"y".repeat(20_000)}\r\n\r\n`],
    [head(8), Uint8Array.of(1, 1, 0, 2, 0, 0, 0, 1)],
    [head(40), Uint8Array.of(1, 1, 0, 2, 0, 0, 0, 1, 1), Buffer.alloc(31, 0xff)],
    [head("chunked"), "zz\r\n"],
    [head("chunked"), "ffffffffffffffffff\r\n"],
    [head(print.length), print.subarray(0, 20)],
  ];
  for (const pieces of nonsense) {
    const socket = await sendRaw(port, ...pieces);
    socket.end();
    await readUntilClosed(socket);
  }
  await fine();
});

test("an IPP request that declares an excessive length is refused before the data arrives", async (context) => {
  const { port, fine } = await startServer(context);
  const claim = Uint8Array.of(1, 1, 0, 2, 0, 0, 0, 5, 1, 0x47, 0, 1, 0x61, 0xff, 0xff);
  const socket = await sendRaw(port, head(2_000_000_000), claim);
  const answer = await readUntilClosed(socket);
  assert.match(answer, /^HTTP\/1\.1 200 OK/);
  assert.match(answer, /Connection: close/i, "the rest never came, so the connection is of no more use");
  assert.ok(answer.includes("\u0004\u0008\0\0\0\u0005"), "request-entity-too-large, to request 5");
  await fine();
});

test("a client that disconnects mid-document leaves no job, or an aborted one after Send-Document", async (context) => {
  const { service, port, fine } = await startServer(context);
  const socket = await sendRaw(port, head(1_000_000), print, pdf, Buffer.alloc(100_000));
  await untilEqual("the incoming documents", () => service.incoming, 1);
  socket.destroy();
  await untilEqual("the incoming documents", () => service.incoming, 0);
  assert.equal(service.jobs.size, 0);

  const made = await sendIpp(port, { code: operations.createJob });
  const send = encode(
    buildIppRequest({
      code: operations.sendDocument,
      operation: [integer("job-id", jobIdOf(made)), boolean("last-document", true)],
    }),
  );
  const second = await sendRaw(
    port,
    head("chunked"),
    `${(send.length + pdf.length + 20000).toString(16)}\r\n`,
    send,
    pdf,
    Buffer.alloc(20_000),
  );
  await untilEqual("the incoming documents", () => service.incoming, 1);
  second.resetAndDestroy();
  await untilEqual("the incoming documents", () => service.incoming, 0);
  assert.equal(service.find(jobIdOf(made))?.state, "aborted");
  const probe = await sendIpp(port, {
    code: operations.getJobAttributes,
    operation: [integerValue("job-id", jobIdOf(made))],
  });
  assert.deepEqual(textsOf(probe.jobs[0], "job-state-reasons"), ["submission-interrupted"]);
  await fine();
});

test("a stalled or very slow IPP upload is dropped and creates no job", async (context) => {
  const { service, port, fine } = await startServer(context, {
    idleMs: 150,
    attributesMs: 300,
    maxLagMs: 400,
    minBytesPerSecond: 1000,
  });
  const silent = await sendRaw(port, head(1_000_000), print, pdf);
  const early = await sendRaw(port, head(1_000), print.subarray(0, 30));
  const dripping = await sendRaw(port, head(1_000_000), print, pdf);
  const drip = Uint8Array.of(32);
  let stopped = false;
  const dripped = (async () => {
    while (!stopped) {
      dripping.write(drip);
      await systemClock.sleep(50);
    }
  })();
  await Promise.all([readUntilClosed(silent), readUntilClosed(early), readUntilClosed(dripping)]);
  stopped = true;
  await dripped;
  assert.equal(service.jobs.size, 0);
  assert.equal(service.incoming, 0);
  await fine();
});

test("an IPP client may pause its upload for 100 seconds to render a page", async (context) => {
  const service = new MemoryService();
  service.addQueue("main");
  const clock = new ManualClock();
  const port = await startIppServer(service, { clock }, context);
  const page = Buffer.alloc(100_000, pdf);
  const socket = await sendRaw(port, head(print.length + 2 * page.length), print, page);
  const answered = Promise.race([once(socket, "data"), once(socket, "close")]);
  await untilEqual("the incoming documents", () => service.incoming, 1);
  clock.advance(100_000);
  socket.write(page);
  assert.match(String((await answered)[0]), /^HTTP\/1\.1 200/);
  assert.equal(service.jobs.size, 1);
  socket.destroy();
});

test("IPP connections are limited per client address", async (context) => {
  const { port } = await startServer(context, { connectionsPerAddress: 5 });
  const sockets = await Promise.all(Array.from({ length: 5 }, () => sendRaw(port)));
  const sixth = await sendRaw(port);
  await readUntilClosed(sixth);
  assert.ok(sixth.destroyed || sixth.closed);
  assert.equal(
    (await sendIpp(port, { code: operations.printJob, document: pdf, from: "127.0.0.2" })).status,
    statuses.ok,
    "others are served",
  );
  for (const socket of sockets) socket.destroy();
});

test("a refused document is read to its end, so that its connection serves the next request", async (context) => {
  const { port, fine } = await startServer(context);
  const refused = encode(buildIppRequest({ code: operations.printJob, printer: "/ipp/print/nowhere" }));
  const probe = encode(buildIppRequest({ code: operations.getPrinterAttributes }));
  const socket = await sendRaw(
    port,
    head(refused.length + 3_000_000),
    refused,
    Buffer.alloc(3_000_000, 1),
    head(probe.length),
    probe,
  );
  let text = "";
  socket.on("data", (chunk) => (text += chunk.toString("latin1")));
  await until(() => text.includes("printer-uuid"));
  await untilEqual("the answers", () => text.split("HTTP/1.1 200 OK").length - 1, 2);
  assert.doesNotMatch(text, /connection: close/i);
  socket.destroy();
  await fine();
});

test("three IPP print requests sent byte by byte on one connection create three jobs", async (context) => {
  const { service, port } = await startServer(context);
  const socket = await sendRaw(port);
  let text = "";
  socket.on("data", (chunk) => (text += chunk.toString("latin1")));
  for (let i = 0; i < 3; i++) {
    for (const byte of Buffer.concat([Buffer.from(head(print.length + pdf.length)), print, pdf]))
      socket.write(Uint8Array.of(byte));
  }
  await untilEqual(
    "jobs and answers",
    () => [service.jobs.size, text.split("HTTP/1.1 200 OK").length - 1],
    [3, 3],
  );
  socket.destroy();
});

test("a client that never reads its responses is dropped, freeing its connection slot", async (context) => {
  const clock = new ManualClock();
  const service = new MemoryService();
  service.addQueue("main");
  const port = await startIppServer(
    service,
    { clock, limits: { answerMs: 60_000, connectionsPerAddress: 8 } },
    context,
  );
  const name = nameValue("job-name", "x".repeat(255));
  for (let n = 0; n < 100; n++)
    await sendIpp(port, { code: operations.printJob, operation: [name], document: pdf });
  const list = encode(
    buildIppRequest({ code: operations.getJobs, operation: [keyword("requested-attributes", "all")] }),
  );
  // 100 responses of 100 kB exceed the kernel's socket buffer.
  const asking = Array.from({ length: 100 }, () => Buffer.concat([Buffer.from(head(list.length)), list]));
  const greedy = await Promise.all(Array.from({ length: 8 }, () => sendRaw(port, ...asking)));
  const hello = "GET / HTTP/1.1\r\nHost: box\r\nConnection: close\r\n\r\n";
  const probe = async (): Promise<string> => readUntilClosed(await sendRaw(port, hello)).catch(() => "");
  assert.equal(await probe(), "", "its address has no other place");
  while ((await probe()) === "") clock.advance(10_000);
  assert.deepEqual(loggedErrors, []);
  for (const socket of greedy) socket.destroy();
});
