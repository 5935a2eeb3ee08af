// Sends one file to an LPD port, as an old machine does.
import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:net";

/** Sends a file as Amélie's to the queue `school`, and expects each step to be acknowledged. */
export async function sendByLpd(port: number, title: string, file: Uint8Array): Promise<void> {
  const control = `Hpc\nPamelie\nJ${title}\nldfA001pc\n`;
  const socket = connect(port, "127.0.0.1");
  for (const message of [
    "\x02school\n",
    `\x02${control.length} cfA001pc\n`,
    `${control}\0`,
    `\x03${file.length} dfA001pc\n`,
    Buffer.concat([file, Buffer.alloc(1)]),
  ]) {
    socket.write(message);
    assert.deepEqual(await once(socket, "data"), [Buffer.alloc(1)]);
  }
  await once(socket.end(), "close");
}
