// Plugs a simulated rf IDEAS card reader into a box that runs in another process. Few test machines have
// /dev/uhid, so a Unix socket replaces hidraw and `node-hid-main.ts` replaces the native library. An HID
// report with id 0 keeps that id as its first byte in both directions, as with hidapi on Linux.
import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { PcProx } from "./pcprox.ts";

/** Returns the environment that makes a box look for its USB devices in `folder`. */
export const withHidraw = (folder: string): Readonly<Record<string, string>> => ({
  NODE_OPTIONS: `--import=${pathToFileURL(join(import.meta.dirname, "node-hid-main.ts")).href}`,
  QUOIN_TEST_HIDRAW: folder,
});

/**
 * Serves the reader on a socket: a nine-byte message sets the feature report, and a one-byte message reads
 * it. Returns a function that unplugs the reader.
 */
export async function plugInPcProx(reader: PcProx, folder: string): Promise<() => void> {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    socket.on("error", () => undefined);
    socket.on("data", (request: Buffer) => {
      if (request.length > 1) reader.setFeature(request.subarray(1));
      socket.write(Uint8Array.of(0, ...(request.length > 1 ? [] : reader.getFeature())));
    });
  });
  await once(server.listen(join(folder, "hidraw0")), "listening");
  return () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
}
