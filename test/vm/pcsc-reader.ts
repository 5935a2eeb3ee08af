// Tests a PC/SC reader on the image: QEMU's USB CCID reader, through the image's libccid and pcscd. The
// simulated card speaks libcacard's protocol (vscard_common.h): type, reader and length, four bytes each,
// then the data.
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { cards, type VirtualCard } from "#test/fakes/devices/pcscd.ts";
import { card, pollSlowly, type Site, terminals, waitForAmelie, waitForDevice } from "./site.ts";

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
export async function tryPcscReader(site: Site): Promise<void> {
  const { machine, box, say } = site;
  await box.sendRequest("PATCH /api/v1/settings", { values: { terminals } });
  const path = await machine.plugCardReader();
  const { driver, vendorId, productId, port } = await pollSlowly("the PC/SC reader", async () => {
    const { devices } = await box.sendRequest<{ devices: ListedDevice[] }>("GET /api/v1/discovery/devices");
    return devices.find((device) => device.driver === "pcsc");
  });
  await box.sendRequest("POST /api/v1/terminals/hall/devices", { driver, vendorId, productId, port });
  await waitForDevice(site, "pcsc", "ready");
  const presented = await presentCard(path, cards.mifareClassic(card));
  await waitForAmelie(site);
  presented.destroy();
  await machine.pull("ccid");
  await waitForDevice(site, "pcsc", "absent");
  await box.sendRequest("PATCH /api/v1/settings", { values: { terminals } });
  say("a PC/SC reader is found through pcscd, reads a card, and is missed when it is pulled");
}
