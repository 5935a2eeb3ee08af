// Tries a PC/SC reader at the image: QEMU's USB CCID reader, through the image's own libccid and pcscd. The card speaks libcacard's
// protocol (vscard_common.h): a type, a reader and a length of four bytes each, then the data.
import { once } from "node:events";
import { rm } from "node:fs/promises";
import { connect, type Socket } from "node:net";
import { join } from "node:path";
import { cards, type VirtualCard } from "../fakes/pcscd.ts";
import { card, patiently, type Site, terminals } from "./site.ts";

const messages = { readerAdd: 3, atr: 5, apdu: 7 } as const;
const headerBytes = 12;

function send(socket: Socket, type: number, data: Buffer): void {
  const header = Buffer.alloc(headerBytes);
  header.writeUInt32BE(type, 0);
  header.writeUInt32BE(data.length, 8);
  socket.write(Buffer.concat([header, data]));
}

/** Lays a card on the reader, which answers each command with its serial number. */
async function present(path: string, { atr, getUid = "6A81" }: VirtualCard): Promise<Socket> {
  const socket = connect(path).on("error", () => undefined);
  await once(socket, "connect");
  let rest = Buffer.alloc(0);
  socket.on("data", (chunk: Buffer) => {
    rest = Buffer.concat([rest, chunk]);
    while (rest.length >= headerBytes && rest.length >= headerBytes + rest.readUInt32BE(8)) {
      if (rest.readUInt32BE(0) === messages.apdu) send(socket, messages.apdu, Buffer.from(getUid, "hex"));
      rest = rest.subarray(headerBytes + rest.readUInt32BE(8));
    }
  });
  send(socket, messages.readerAdd, Buffer.alloc(0));
  send(socket, messages.atr, Buffer.from(atr, "hex"));
  return socket;
}

interface ListedDevice {
  readonly driver: string;
  readonly vendorId: string;
  readonly productId: string;
  readonly port?: string;
}

/** A reader that is plugged in is offered, signs a person in, and is missed when it is pulled. */
export async function tryPcscReader({ machine, box, folder, say }: Site): Promise<void> {
  const path = join(folder, "card");
  await rm(path, { force: true });
  await box.sendRequest("PATCH /api/v1/settings", { values: { terminals } });
  await machine.plugCardReader(path);
  const { driver, vendorId, productId, port } = await patiently("the PC/SC reader", async () => {
    const { devices } = await box.sendRequest<{ devices: ListedDevice[] }>("GET /api/v1/discovery/devices");
    return devices.find((device) => device.driver === "pcsc");
  });
  await box.sendRequest("POST /api/v1/terminals/hall/devices", { driver, vendorId, productId, port });
  const becomes = (wanted: string) => async (): Promise<true | undefined> => {
    const { devices } = await box.sendRequest<{ devices: { name: string; state: string }[] }>("GET /api/v1/status");
    return devices.some(({ name, state }) => name === "hall/pcsc" && state === wanted) || undefined;
  };
  await patiently("its driver", becomes("ready"));
  const presented = await present(path, cards.mifareClassic(card));
  await patiently("Amélie at the terminal", async () => {
    const { lines } = await box.sendRequest<{ lines: string[] }>("GET /api/v1/terminals/hall/screen");
    return lines.some((line) => line.includes("Amélie")) || undefined;
  });
  presented.destroy();
  await machine.pullCardReader();
  await patiently("its absence", becomes("absent"));
  await box.sendRequest("PATCH /api/v1/settings", { values: { terminals } });
  say("a PC/SC reader is found through pcscd, reads a card, and is missed when it is pulled");
}
