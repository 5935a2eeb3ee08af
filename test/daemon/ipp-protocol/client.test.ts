// Tests the IPP client: the bytes of a request, its timeouts, certificate checks, and the error for each kind
// of bad response.
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { createServer as createHttpServer, type RequestListener } from "node:http";
import { createServer as createHttpsServer } from "node:https";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { after, before, type TestContext, test } from "node:test";
import { charsetAndLanguage, group } from "#ipp-protocol/build.ts";
import { type IppCallOptions, sendIppRequest } from "#ipp-protocol/client.ts";
import { encode, MessageReader } from "#ipp-protocol/codec.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { type Message, tags } from "#ipp-protocol/message.ts";
import { openTrust } from "#printing/printers/drivers/ipp/certificate-pinning.ts";
import { systemClock } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import { createSelfSigned } from "#test/fakes/clouds/self-signed.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";

const hello: Message = {
  version: [2, 0],
  code: operations.printJob,
  requestId: 7,
  groups: [group(tags.operation, charsetAndLanguage("en"))],
};
const ok = encode({ ...hello, code: statuses.ok });

const callOf = (more: Partial<IppCallOptions> = {}): IppCallOptions => ({
  clock: createFastClock(10),
  signal: AbortSignal.timeout(20_000),
  accept: async () => true,
  ...more,
});

const printerFailed = (retry: string) => (error: unknown) =>
  isFault(error, "printer-failed") && error.retry === retry;

let folder = "";
const keys = [createSelfSigned("ec", ["printer"]), createSelfSigned("ec", ["printer"])];
before(async () => {
  folder = await mkdtemp(path.join(tmpdir(), "quoin-client-"));
});
after(() => rm(folder, { recursive: true }));

async function serve(
  t: TestContext,
  answer: RequestListener,
  secure?: { key: string; cert: string },
  port = 0,
): Promise<{ uri: string; port: number; close: () => void }> {
  const server = secure ? createHttpsServer(secure, answer) : createHttpServer(answer);
  await new Promise<void>((resolve) => server.listen(port, "127.0.0.1", resolve));
  const close = (): void => {
    server.close();
    server.closeAllConnections();
  };
  t.after(close);
  const bound = (server.address() as AddressInfo).port;
  return { uri: `ipp${secure ? "s" : ""}://127.0.0.1:${bound}/ipp/print`, port: bound, close };
}

/** Starts a raw TCP server, for responses that no HTTP library would write. */
async function serveRaw(t: TestContext, each: (socket: Socket) => void): Promise<string> {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket.on("error", () => undefined));
    each(socket);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  t.after(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return `ipp://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

async function* pieces(
  count: number,
  seen: { pulled: number; closed: boolean } = { pulled: 0, closed: false },
): AsyncGenerator<Uint8Array> {
  try {
    for (let i = 0; i < count; i++) {
      seen.pulled += 1;
      yield Buffer.alloc(64 * 1024, i);
    }
  } finally {
    seen.closed = true;
  }
}

const readAll = async (request: AsyncIterable<unknown>): Promise<Buffer> => {
  const parts: Uint8Array[] = [];
  for await (const part of request) parts.push(part as Uint8Array);
  return Buffer.concat(parts);
};

test("the IPP client sends a complete request and returns the response", async (t) => {
  const { uri } = await serve(t, async (request, response) => {
    const body = await readAll(request);
    assert.deepEqual(
      [request.method, request.url, request.headers["content-type"], request.headers["content-length"]],
      ["POST", "/ipp/print", "application/ipp", String(body.length)],
    );
    assert.deepEqual(new MessageReader().push(body)?.message, hello);
    response.end(ok);
  });
  assert.equal((await sendIppRequest(uri, hello, callOf())).code, statuses.ok);
});

test("the IPP client streams the document only after the printer's 100 Continue", async (t) => {
  const seen = { pulled: 0, closed: false };
  const taken: number[] = [];
  let received = 0;
  const server = createHttpServer();
  server.on("checkContinue", async (request, response) => {
    assert.equal(seen.pulled, 0);
    assert.equal(request.headers["transfer-encoding"], "chunked");
    response.writeContinue();
    received = (await readAll(request)).length;
    response.end(ok);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  t.after(() => server.close());
  await sendIppRequest(
    `ipp://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    hello,
    callOf({ document: pieces(50, seen), taken: (bytes) => void taken.push(bytes) }),
  );
  assert.equal(received, 50 * 64 * 1024 + encode(hello).length);
  assert.equal(taken.at(-1), 50 * 64 * 1024);
  assert.ok(seen.closed);
});

test("a printer that rejects Expect: 100-continue with an error gets none of the document", async (t) => {
  for (const [status, retry] of [
    [401, "never"],
    [503, "later"],
    [400, "never"],
  ] as const) {
    const seen = { pulled: 0, closed: false };
    const server = createHttpServer();
    server.on("checkContinue", (_, response) => void response.writeHead(status).end());
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    t.after(() => server.close());
    await assert.rejects(
      sendIppRequest(
        `ipp://127.0.0.1:${(server.address() as AddressInfo).port}/`,
        hello,
        callOf({ document: pieces(5, seen) }),
      ),
      printerFailed(retry),
    );
    assert.equal(seen.pulled, 0);
  }
});

test("an IPP error response stops the upload of the document immediately", async (t) => {
  const seen = { pulled: 0, closed: false };
  const { uri } = await serve(t, (request, response) => {
    request.once("data", () => response.end(encode({ ...hello, code: statuses.busy })));
  });
  const answer = await sendIppRequest(uri, hello, callOf({ document: pieces(100_000, seen) }));
  assert.equal(answer.code, statuses.busy);
  assert.ok(seen.pulled < 100_000 && seen.closed);
});

test("the IPP client switches to TLS on the same port when a printer answers 426", async (t) => {
  const secure = createHttpsServer(keys[0] ?? {}, async (request, response) => {
    await readAll(request);
    response.end(ok);
  });
  const plain = createHttpServer(
    (_, response) => void response.writeHead(426, { upgrade: "TLS/1.2", connection: "Upgrade" }).end(),
  );
  plain.on(
    "checkContinue",
    (_, response) => void response.writeHead(426, { upgrade: "TLS/1.2", connection: "Upgrade" }).end(),
  );
  const uri = await serveRaw(t, (socket) => {
    socket.once("readable", () => {
      const first = socket.read() as Buffer;
      socket.unshift(first);
      (first[0] === 0x16 ? secure : plain).emit("connection", socket);
    });
  });
  for (const document of [undefined, pieces(3)]) {
    const accepted: string[] = [];
    const answer = await sendIppRequest(
      uri,
      hello,
      callOf({
        accept: async (authority) => accepted.push(authority) > 0,
        ...(document ? { document } : {}),
      }),
    );
    assert.deepEqual([answer.code, accepted], [statuses.ok, [new URL(uri).host]]);
  }
});

test("a printer's self-signed certificate is pinned on first use, across restarts", async (t) => {
  const file = path.join(folder, "trust.json");
  const trust = await openTrust(file);
  let requestCount = 0;
  const answer: RequestListener = (_, response) => {
    requestCount += 1;
    response.end(ok);
  };
  const first = await serve(t, answer, keys[0]);
  assert.equal((await sendIppRequest(first.uri, hello, callOf({ accept: trust.accept }))).code, statuses.ok);
  first.close();
  const imposter = await serve(t, answer, keys[1], first.port);
  const again = await openTrust(file);
  for (const accept of [trust.accept, again.accept])
    await assert.rejects(sendIppRequest(imposter.uri, hello, callOf({ accept })), printerFailed("never"));
  assert.equal(requestCount, 1, "not a byte of the request went to the other");
  await again.forget(`127.0.0.1:${first.port}`);
  assert.equal(
    (await sendIppRequest(imposter.uri, hello, callOf({ accept: again.accept }))).code,
    statuses.ok,
  );
});

test("loading a damaged file of pinned printer certificates fails with an error", async () => {
  const file = path.join(folder, "damaged.json");
  const trust = await openTrust(file);
  await trust.accept("a:1", "AA");
  const { writeFile } = await import("node:fs/promises");
  await writeFile(file, '{"a:1": "A');
  await assert.rejects(openTrust(file), (error) => isFault(error, "data-damaged"));
});

test("invalid printer addresses are refused without connecting", async () => {
  for (const uri of ["http://127.0.0.1/", "ipp:", "ipp:///x", "", "ipp://[::1", "file:///etc/passwd"])
    await assert.rejects(sendIppRequest(uri, hello, callOf()), printerFailed("never"));
});

const rawAnswers: readonly [name: string, bytes: string | Buffer, retry: string][] = [
  ["nothing", "", "later"],
  ["not HTTP", "SSH-2.0-dropbear\r\n", "later"],
  ["an endless header", `HTTP/1.1 200 OK\r\nX: ${"a".repeat(100_000)}`, "later"],
  ["a negative length", "HTTP/1.1 200 OK\r\nContent-Length: -5\r\n\r\n", "later"],
  ["chunks of nonsense size", "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nzzzz\r\n", "later"],
  [
    "another protocol",
    "HTTP/1.1 101 Switching Protocols\r\nUpgrade: x\r\nConnection: Upgrade\r\n\r\n",
    "never",
  ],
  ["a redirect", "HTTP/1.1 301 Moved\r\nLocation: http://127.0.0.1:1/\r\nContent-Length: 0\r\n\r\n", "never"],
  ["an empty success", "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n", "later"],
  [
    "a message cut short",
    Buffer.concat([Buffer.from("HTTP/1.1 200 OK\r\nContent-Length: 9000\r\n\r\n"), ok.subarray(0, 20)]),
    "later",
  ],
];
for (const [name, bytes, retry] of rawAnswers) {
  test(`the IPP client fails when the response is ${name}`, async (t) => {
    const uri = await serveRaw(t, (socket) => socket.once("data", () => socket.end(bytes)));
    await assert.rejects(sendIppRequest(uri, hello, callOf()), printerFailed(retry));
    const seen = { pulled: 0, closed: false };
    await assert.rejects(
      sendIppRequest(uri, hello, callOf({ document: pieces(2, seen) })),
      printerFailed(retry),
    );
  });
}

test("endless HTTP 1xx responses end in a timeout", async (t) => {
  const uri = await serveRaw(t, (socket) => {
    const more = (): void =>
      void (
        socket.destroyed ||
        socket.write("HTTP/1.1 102 Processing\r\n\r\n".repeat(100), () => setImmediate(more))
      );
    socket.once("data", more);
  });
  await assert.rejects(
    sendIppRequest(uri, hello, callOf({ answerTimeoutMs: 2_000 })),
    printerFailed("later"),
  );
});

test("a printer that accepts the connection but never responds causes a timeout", async (t) => {
  const uri = await serveRaw(t, () => undefined);
  await assert.rejects(
    sendIppRequest(uri, hello, callOf({ answerTimeoutMs: 2_000 })),
    printerFailed("later"),
  );
  await assert.rejects(sendIppRequest(uri.replace("ipp:", "ipps:"), hello, callOf()), printerFailed("later"));
});

test("an oversized IPP response is an error", async (t) => {
  const { uri } = await serve(t, (_, response) => void response.end(ok));
  await assert.rejects(
    sendIppRequest(uri, hello, callOf({ maxAnswerBytes: ok.length - 1 })),
    printerFailed("later"),
  );
  assert.equal((await sendIppRequest(uri, hello, callOf({ maxAnswerBytes: ok.length }))).code, statuses.ok);
});

test("aborting an IPP request closes the connection and the document stream", async () => {
  const printer = await startFakePrinter({ pages: 1 });
  printer.stall(1_000);
  const stop = new AbortController();
  const seen = { pulled: 0, closed: false };
  const calling = sendIppRequest(
    printer.uri,
    hello,
    callOf({ clock: systemClock, signal: stop.signal, document: pieces(100_000, seen) }),
  );
  while (seen.pulled < 10) await new Promise((resolve) => setImmediate(resolve));
  stop.abort();
  await assert.rejects(calling, printerFailed("later"));
  while (!seen.closed) await new Promise((resolve) => setImmediate(resolve));
  await assert.rejects(
    sendIppRequest(printer.uri, hello, callOf({ signal: stop.signal })),
    printerFailed("later"),
  );
  await printer.close();
});
