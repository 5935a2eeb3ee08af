// Tests the I/O module client against malformed responses.
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, BlockList, createServer, type Socket } from "node:net";
import { type TestContext, test } from "node:test";
import { openIoModule } from "#devices/transport/io-module.ts";

async function startFaultyModule(t: TestContext, answer: (socket: Socket, question: Buffer) => void) {
  const server = createServer(
    (socket) => void socket.on("data", (question: Buffer) => answer(socket, question)),
  ).listen(0, "127.0.0.1");
  await once(server, "listening");
  const module = openIoModule(`127.0.0.1:${(server.address() as AddressInfo).port}`, () => new BlockList());
  t.after(() => {
    module.close();
    server.close();
  });
  return module;
}

test("an empty response from an I/O module is an error, not a count of 0", async (t) => {
  const module = await startFaultyModule(t, (socket, question) =>
    socket.write(Buffer.concat([question.subarray(0, 4), Uint8Array.of(0, 7, 1, 4, 0, 0, 0, 0, 9)])),
  );
  await assert.rejects(module.counts(1), { name: "DeviceFault", code: "absent" });
});

test("an I/O module that disconnects instead of answering causes an immediate error", async (t) => {
  const module = await startFaultyModule(t, (socket) => socket.end());
  await assert.rejects(module.counts(1), (error: Error) => /closed the connection/.test(String(error.cause)));
});
