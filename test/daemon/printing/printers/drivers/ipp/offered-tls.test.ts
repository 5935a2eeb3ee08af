// Tests the encryption towards an ipp: printer that offers TLS and does not demand it.
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { type TestContext, test } from "node:test";
import { TLSSocket } from "node:tls";
import { keyword } from "#ipp-protocol/build.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { IppPrinterClient } from "#printing/printers/drivers/ipp/ipp-client.ts";
import { buildStatusRequest } from "#printing/printers/drivers/ipp/ipp-messages.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import { createTlsContext } from "#test/fakes/misbehaving-printer/credentials.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";

const tlsHandshake = 0x16;

/** Starts a printer that takes both plain HTTP and TLS at one port. `tls` is its certificate's serial, or its fault. */
async function startOfferingPrinter(t: TestContext, speed = 2) {
  const printer = await startFakePrinter({ pages: 1 });
  const port = { tls: 1 as number | "drops" | "hangs", wasEncrypted: false, dropsFirst: 0 };
  const server = createServer((socket) => {
    t.after(() => socket.destroy());
    socket.on("error", () => undefined);
    socket.once("readable", () => {
      const first: Buffer | null = socket.read(1);
      if (first) socket.unshift(first);
      port.wasEncrypted = first?.[0] === tlsHandshake;
      const tls = port.wasEncrypted ? port.tls : undefined;
      if (tls === "hangs") return;
      if (tls === "drops" || (tls && port.dropsFirst-- > 0)) return void socket.destroy();
      const line = tls
        ? new TLSSocket(socket, { isServer: true, secureContext: createTlsContext(tls, false) })
        : socket;
      const inner = connect(Number(new URL(printer.uri).port), "127.0.0.1");
      for (const each of [line, inner]) each.on("error", () => each.destroy());
      line.pipe(inner).pipe(line);
    });
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(() => {
    server.close();
    return printer.close();
  });
  const uri = `ipp://127.0.0.1:${(server.address() as AddressInfo).port}/ipp/print`;
  const client = new IppPrinterClient(uri, {
    clock: createFastClock(speed),
    trust: { accept: async () => false },
  });
  const isEncrypted = async (): Promise<boolean> => {
    await client.status(t.signal);
    return port.wasEncrypted;
  };
  assert.equal(await isEncrypted(), false);
  return { printer, port, client, isEncrypted };
}

test("a printer that only offers TLS keeps working with a new certificate, and with TLS switched off", async (t) => {
  const { port, client, isEncrypted } = await startOfferingPrinter(t);
  await client.tryEncryption(t.signal);
  assert.equal(await isEncrypted(), true);
  port.tls = 2;
  assert.equal(await isEncrypted(), true);
  assert.equal(client.habits.has("needs-tls"), false);
  port.tls = "drops";
  assert.equal(await isEncrypted(), false);
});

test("a printer that has encrypted and still lists TLS gets no job in clear while its handshakes fail", async (t) => {
  const { printer, port, client, isEncrypted } = await startOfferingPrinter(t);
  printer.say([keyword("uri-security-supported", "none", "tls")], Infinity);
  await client.tryEncryption(t.signal);
  port.tls = "drops";
  const restarted = new IppPrinterClient(client.uri, {
    clock: client.clock,
    habits: client.habits,
    trust: { accept: async () => false },
  });
  for (const each of [client, restarted]) {
    await assert.rejects(each.status(t.signal), { code: "printer-failed" });
    const request = { ...buildStatusRequest(each.requester()), code: operations.validateJob };
    await assert.rejects(each.send(request, t.signal), { code: "printer-failed" });
  }
  assert.equal(printer.asked.includes(operations.validateJob), false);
  port.tls = 1;
  assert.equal(await isEncrypted(), true);
});

test("a TLS handshake that timed out is retried at the next probe", async (t) => {
  const { port, client, isEncrypted } = await startOfferingPrinter(t);
  port.tls = "hangs";
  await client.tryEncryption(t.signal);
  assert.equal(await isEncrypted(), false);
  port.tls = 1;
  await client.tryEncryption(t.signal);
  assert.equal(await isEncrypted(), true);
});

test("after a TLS handshake timed out, no job is sent unencrypted before a retry with a longer timeout", async (t) => {
  const { port, client } = await startOfferingPrinter(t);
  port.tls = "hangs";
  await client.tryEncryption(t.signal);
  port.tls = 1;
  const request = { ...buildStatusRequest(client.requester()), code: operations.validateJob };
  await assert.rejects(client.send(request, t.signal), /IPP status/, "this printer validates no jobs");
  assert.equal(port.wasEncrypted, true);
});

test("a printer that stays silent at the port where it lists TLS gets no job in clear", async (t) => {
  const { printer, port, client } = await startOfferingPrinter(t, 10);
  const request = { ...buildStatusRequest(client.requester()), code: operations.validateJob };
  port.tls = "hangs";
  await client.tryEncryption(t.signal);
  await assert.rejects(client.send(request, t.signal), { trouble: "printer-tls-failed" });
  assert.equal(printer.asked.includes(operations.validateJob), false);
  await client.tryEncryption(t.signal, { otherPort: printer.port });
  await assert.rejects(client.send(request, t.signal), /IPP status/, "this printer validates no jobs");
});

test("one failed handshake sends no job in clear", async (t) => {
  const { port, client } = await startOfferingPrinter(t);
  port.tls = "drops";
  await client.tryEncryption(t.signal);
  port.tls = 1;
  const request = { ...buildStatusRequest(client.requester()), code: operations.validateJob };
  await assert.rejects(client.send(request, t.signal), /IPP status/, "this printer validates no jobs");
  assert.equal(port.wasEncrypted, true);
});

test("a slow handshake followed by one failed probe sends no job in clear", async (t) => {
  const { port, client } = await startOfferingPrinter(t);
  port.tls = "hangs";
  await client.tryEncryption(t.signal);
  Object.assign(port, { tls: 1, dropsFirst: 2 }); // a probe tries the current versions of TLS, then the old ones
  const request = { ...buildStatusRequest(client.requester()), code: operations.validateJob };
  await assert.rejects(client.send(request, t.signal), /IPP status/, "this printer validates no jobs");
  assert.equal(port.wasEncrypted, true);
});

test("a printer that lists TLS only at another port gets its jobs there", async (t) => {
  const [plain, secure] = [await startOfferingPrinter(t), await startOfferingPrinter(t)];
  plain.port.tls = "drops";
  await plain.client.tryEncryption(t.signal, { otherPort: Number(new URL(secure.client.uri).port) });
  const request = { ...buildStatusRequest(plain.client.requester()), code: operations.validateJob };
  await assert.rejects(plain.client.send(request, t.signal), /IPP status/, "this printer validates no jobs");
  const gotJob = [plain, secure].map(({ printer }) => printer.asked.includes(operations.validateJob));
  assert.deepEqual([gotJob, secure.port.wasEncrypted], [[false, true], true]);
});
