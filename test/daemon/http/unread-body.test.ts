// Tests that a client which reads only after it has sent everything gets its refusal.
import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:net";
import { test } from "node:test";
import { startTestApi } from "./api-fixture.ts";

const body = Buffer.alloc(32 * 1024 * 1024, "a");

/** Sends a whole request, and only then reads the start of the answer. */
async function sendThenRead(address: string, path: string, headers: readonly string[]): Promise<string> {
  const { hostname, port, host } = new URL(address);
  const socket = connect(Number(port), hostname).pause();
  try {
    const head = [
      `POST /api/v1/${path} HTTP/1.1`,
      `Host: ${host}`,
      `Content-Length: ${body.length}`,
      ...headers,
    ];
    socket.write(`${head.join("\r\n")}\r\n\r\n`);
    await new Promise((resolve, reject) => socket.on("error", reject).write(body, resolve));
    return String((await once(socket.resume(), "data"))[0]);
  } finally {
    socket.destroy();
  }
}

for (const connection of ["keep-alive", "close"])
  test(`with Connection: ${connection}, a client still receives the refusal of its large upload`, async () => {
    await using it = await startTestApi();
    const send = (path: string, ...headers: string[]) =>
      sendThenRead(it.api.addresses.http, path, [`Connection: ${connection}`, ...headers]);
    const key = `Authorization: Bearer ${it.token}`;
    assert.match(
      await send("print-logs", key, "Content-Type: text/plain"),
      /^HTTP\/1.1 4\d\d .*log-too-large/s,
    );
    assert.match(await send("print-logs", "Content-Type: text/plain"), /^HTTP\/1.1 401 /);
    assert.match(await send("users", key, "Content-Type: application/json"), /^HTTP\/1.1 413 /);
  });
