// Coins for a box in a virtual machine: the tests' ccTalk devices at the far end of a USB serial adapter that QEMU emulates.
import { once } from "node:events";
import { rm } from "node:fs/promises";
import { createServer } from "node:net";
import { join } from "node:path";
import { newMachine } from "../fakes/cash-machine.ts";

export interface CoinLine {
  readonly machine: ReturnType<typeof newMachine>;
  /** Options of QEMU that plug it in. */
  readonly devices: readonly string[];
  stop(): void;
}

const serialNumber = "COINS-1";
/** Lasting name that udev gives the adapter. */
export const coinPort = `/dev/serial/by-id/usb-QEMU_QEMU_USB_SERIAL_${serialNumber}-if00-port0`;

/** Keeps its coins while the virtual machine restarts, as devices with their own power do. */
export async function openCoinLine(folder: string): Promise<CoinLine> {
  const machine = newMachine();
  const path = join(folder, "coins");
  await rm(path, { force: true });
  const server = createServer((line) => {
    line.on("data", (heard) => void line.write(machine.hear(heard as Buffer)));
    line.on("error", () => line.destroy());
  });
  server.listen(path);
  await once(server, "listening");
  server.unref();
  const devices = [
    "-chardev",
    `socket,id=coins,path=${path}`,
    "-device",
    `usb-serial,chardev=coins,serial=${serialNumber},bus=xhci.0`,
  ];
  return { machine, devices, stop: () => void server.close() };
}
