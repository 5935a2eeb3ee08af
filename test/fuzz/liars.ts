// Printers around a whole box that answer anything: by IPP and SNMP when it asks them, and to all by DNS-SD, while a user searches for
// printers.
import { createSocket, type Socket } from "node:dgram";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { networkInterfaces } from "node:os";
import type { Clock } from "../../daemon/runtime/clock.ts";
import { type Liar, startLiar } from "../fakes/snmp-nonsense.ts";
import { announcement, ippAnswer, snmpAnswer } from "./answers.ts";
import type { FuzzedBox } from "./box.ts";
import { Chance } from "./chance.ts";
import { spoilt } from "./mutate.ts";

/** Answers told. */
export interface LieCounts {
  ipp: number;
  snmp: number;
  dnsSd: number;
}

/** Addresses of this machine alone, each with an agent of its own: a box leaves one that answered nonsense alone for minutes. */
const hosts = Array.from({ length: 8 }, (_, i) => `127.0.77.${i + 1}`);

export async function lieTo(
  box: FuzzedBox,
  seed: number,
  stop: { readonly asked: boolean },
  clock: Clock,
): Promise<LieCounts> {
  const lies: LieCounts = { ipp: 0, snmp: 0, dnsSd: 0 };
  const server = createServer(async (request, response) => {
    const parts: Buffer[] = [];
    for await (const part of request) parts.push(part as Buffer);
    const requestId = Buffer.concat(parts).readInt32BE(4);
    response
      .writeHead(200, { "content-type": "application/ipp" })
      .end(ippAnswer({ requestId }, new Chance(seed, lies.ipp++)));
  }).listen(0);
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const agents = await Promise.all(
    hosts.map((host) =>
      startLiar(({ id, oids }) => snmpAnswer(id, oids, new Chance(seed ^ 0x161, lies.snmp++)), {
        host,
        port: 161,
      }),
    ),
  );
  const asked = hosts.map(async (host, i) => {
    // Each time another address: what was heard at the last one counts no more.
    for (let n = 0; !stop.asked; n++) await box.setPrinter(`liar-${i}`, `ipp://${host}:${port}/ipp/print/${n}`);
  });
  const looking = (async () => {
    while (!stop.asked) await box.discoverPrinters();
  })();
  await Promise.all([...asked, looking, announce(seed, lies, stop, clock)]);
  await Promise.all(agents.map((agent: Liar) => agent.close()));
  server.close();
  return lies;
}

/** Some hundreds a second, on each network of this machine, and no further. */
async function announce(
  seed: number,
  lies: LieCounts,
  stop: { readonly asked: boolean },
  clock: Clock,
): Promise<void> {
  const own = Object.values(networkInterfaces()).flatMap((all) =>
    (all ?? []).filter(({ family }) => family === "IPv4"),
  );
  const sockets = await Promise.all(own.map(({ address }) => speaker(address)));
  while (!stop.asked) {
    for (const socket of sockets) {
      const chance = new Chance(seed ^ 0x5353, lies.dnsSd++);
      socket.send(spoilt(announcement(chance), chance, 4), 5353, "224.0.0.251", () => undefined);
    }
    await clock.sleep(5);
  }
  for (const socket of sockets) socket.close();
}

async function speaker(address: string): Promise<Socket> {
  const socket = createSocket({ type: "udp4", reuseAddr: true });
  socket.on("error", () => undefined);
  // Packets from any other port are ignored (RFC 6762 §6).
  socket.bind(5353);
  await once(socket, "listening");
  socket.setMulticastInterface(address);
  socket.setMulticastTTL(0);
  return socket;
}
