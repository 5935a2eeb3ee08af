// Tests a PC/SC reader on the image: QEMU's USB CCID reader, through the image's libccid and pcscd. The
// simulated card speaks libcacard's protocol (vscard_common.h): type, reader and length, four bytes each,
// then the data.
import { once } from "node:events";
import { rm } from "node:fs/promises";
import { connect, type Socket } from "node:net";
import { join } from "node:path";
import { cards, type VirtualCard } from "../fakes/pcscd.ts";
import { card, pollSlowly, type Site, terminals } from "./site.ts";

const messages = { readerAdd: 3, atr: 5, apdu: 7 } as const;
const headerBytes = 12;

function send(socket: Socket, type: number, data: Buffer): void {
  const header = Buffer.alloc(headerBytes);
  header.writeUInt32BE(type, 0);
  header.writeUInt32BE(data.length, 8);
  socket.write(Buffer.concat([header, data]));
}

/** Presents a card that answers every command with its UID. */
async function presentCard(path: string, { atr, getUid = "6A81" }: VirtualCard): Promise<Socket> {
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

/**
 * Checks that a plugged-in reader is offered, signs a user in, and is reported missing once it is unplugged.
 */
export async function tryPcscReader({ machine, box, folder, say }: Site): Promise<void> {
  const path = join(folder, "card");
  await rm(path, { force: true });
  await box.sendRequest("PATCH /api/v1/settings", { values: { terminals } });
  await machine.plugCardReader(path);
  const { driver, vendorId, productId, port } = await pollSlowly("the PC/SC reader", async () => {
    const { devices } = await box.sendRequest<{ devices: ListedDevice[] }>("GET /api/v1/discovery/devices");
    return devices.find((device) => device.driver === "pcsc");
  });
  await box.sendRequest("POST /api/v1/terminals/hall/devices", { driver, vendorId, productId, port });
  const becomes = (wanted: string) => async (): Promise<true | undefined> => {
    const { devices } = await box.sendRequest<{ devices: { name: string; state: string }[] }>(
      "GET /api/v1/status",
    );
    return devices.some(({ name, state }) => name === "hall/pcsc" && state === wanted) || undefined;
  };
  await pollSlowly("its driver", becomes("ready"));
  const presented = await presentCard(path, cards.mifareClassic(card));
  await pollSlowly("Amélie at the terminal", async () => {
    const { lines } = await box.sendRequest<{ lines: string[] }>("GET /api/v1/terminals/hall/screen");
    return lines.some((line) => line.includes("Amélie")) || undefined;
  });
  presented.destroy();
  await machine.pullCardReader();
  await pollSlowly("its absence", becomes("absent"));
  await box.sendRequest("PATCH /api/v1/settings", { values: { terminals } });
  say("a PC/SC reader is found through pcscd, reads a card, and is missed when it is pulled");
}
