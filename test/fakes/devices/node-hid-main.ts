// Replaces node-hid in a process that preloads this file, following the interface of HIDAsync. The simulated
// devices are in `hidraw.ts`.
import { EventEmitter, once } from "node:events";
import { readdir } from "node:fs/promises";
import { registerHooks } from "node:module";
import { connect, type Socket } from "node:net";
import { join } from "node:path";

const folder = process.env["QUOIN_TEST_HIDRAW"] ?? "";

class Device extends EventEmitter {
  readonly #socket: Socket;
  readonly #closed = new AbortController();

  constructor(socket: Socket) {
    super();
    this.#socket = socket;
    socket.on("error", () => undefined);
    socket.on("close", () => {
      this.#closed.abort();
      this.emit("error", new Error("could not read from HID device"));
    });
  }

  async sendFeatureReport(report: readonly number[]): Promise<number> {
    await this.#exchange(report);
    return report.length;
  }

  async getFeatureReport(id: number, length: number): Promise<Buffer> {
    return (await this.#exchange([id])).subarray(0, length);
  }

  async close(): Promise<void> {
    this.#socket.destroy();
  }

  async #exchange(request: readonly number[]): Promise<Buffer> {
    this.#socket.write(Uint8Array.from(request));
    const [response] = await once(this.#socket, "data", { signal: this.#closed.signal });
    return response as Buffer;
  }
}

const reader = {
  vendorId: 0x0c27,
  productId: 0x3bfa,
  manufacturer: "RFIDeas",
  product: "USB Keyboard",
  usagePage: 1,
  usage: 6,
};

export const getHidapiVersion = (): string => "0.15.0";
export const devicesAsync = async () =>
  (await readdir(folder))
    .filter((name) => name.startsWith("hidraw"))
    .map((name) => ({ ...reader, path: join(folder, name) }));
export const HIDAsync = {
  open: async (path: string): Promise<Device> => {
    const socket = connect(path);
    await once(socket, "connect");
    return new Device(socket);
  },
};

registerHooks({
  resolve: (name, context, next) => next(name === "node-hid" ? import.meta.url : name, context),
});
