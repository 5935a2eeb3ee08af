// Simulates a serial card reader or display with a pair of pseudo-terminals held by socat. The box's end has
// a stable path, like a udev symlink.
import { open } from "node:fs/promises";
import { plugInCable } from "./pseudo-terminals.ts";

export interface SerialReader {
  /** Sends bytes to the box in one write, as the reader would. */
  send(bytes: string | Uint8Array): Promise<void>;
  /** Waits for at least one byte, and returns everything that the box wrote since the last call. */
  written(): Promise<Uint8Array>;
  /** Unplugs the reader: the box sees a hang-up, and the serial port's path no longer leads to a device. */
  unplug(): Promise<void>;
}

/** Creates the serial port, and resolves once it exists at `path`. */
export async function plugInSerialReader(path: string): Promise<SerialReader> {
  const cable = await plugInCable(path);
  const hand = await open(cable.far, "r+");
  return {
    written: async () => {
      const { buffer, bytesRead } = await hand.read(Buffer.alloc(4096), 0, 4096, null);
      return buffer.subarray(0, bytesRead);
    },
    send: async (bytes) => void (await hand.write(Buffer.from(bytes as string, "latin1"))),
    unplug: async () => {
      await hand.close();
      await cable.unplug();
    },
  };
}
