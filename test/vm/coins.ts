// Connects the simulated ccTalk coin devices to a box in a virtual machine, through a USB serial adapter that
// QEMU emulates.
import { once } from "node:events";
import { rm } from "node:fs/promises";
import { createServer } from "node:net";
import { join } from "node:path";
import { newMachine } from "#test/fakes/devices/cash-machine.ts";

export interface CoinLine {
  readonly machine: ReturnType<typeof newMachine>;
  /** QEMU options that lay the line for `coinAdapter`. */
  readonly devices: readonly string[];
  stop(): void;
}

const serialNumber = "COINS-1";
export const coinAdapter = `usb-serial,chardev=coins,serial=${serialNumber},bus=xhci.0`;
/** Stable path that udev gives the adapter. */
export const coinPort = `/dev/serial/by-id/usb-QEMU_QEMU_USB_SERIAL_${serialNumber}-if00-port0`;

/**
 * Starts the devices. They keep their state while the virtual machine restarts, as separately powered devices
 * do.
 */
export async function openCoinLine(folder: string): Promise<CoinLine> {
  const machine = newMachine();
  const path = join(folder, "coins");
  await rm(path, { force: true });
  const server = createServer((line) => {
    line.on("data", (received) => void line.write(machine.receive(received as Buffer)));
    line.on("error", () => line.destroy());
  });
  server.listen(path);
  await once(server, "listening");
  server.unref();
  const devices = ["-chardev", `socket,id=coins,path=${path}`];
  return { machine, devices, stop: () => void server.close() };
}
