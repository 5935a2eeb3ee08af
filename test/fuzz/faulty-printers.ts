// Surrounds a box with printers that send fuzzed IPP and SNMP responses and DNS-SD announcements, while a
// user searches for printers.
import { createSocket, type Socket } from "node:dgram";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { networkInterfaces } from "node:os";
import type { Clock } from "#runtime/clock.ts";
import { type FaultyAgent, startFaultyAgent } from "#test/fakes/printers/snmp-nonsense.ts";
import { announcement, ippAnswer, snmpAnswer } from "./answers.ts";
import type { FuzzedBox } from "./box.ts";
import { Chance } from "./chance.ts";
import { mutateBytes } from "./mutate.ts";

/** Number of fuzzed responses sent. */
export interface FuzzedAnswerCounts {
  ipp: number;
  snmp: number;
  dnsSd: number;
}

/**
 * Loopback addresses, each with its own SNMP agent. Several are needed, because after a malformed response a
 * box avoids that agent for minutes.
 */
const hosts = Array.from({ length: 8 }, (_, i) => `127.0.77.${i + 1}`);

export async function runFaultyPrinters(
  box: FuzzedBox,
  seed: number,
  stop: { readonly asked: boolean },
  clock: Clock,
): Promise<FuzzedAnswerCounts> {
  const lies: FuzzedAnswerCounts = { ipp: 0, snmp: 0, dnsSd: 0 };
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
      startFaultyAgent(({ id, oids }) => snmpAnswer(id, oids, new Chance(seed ^ 0x161, lies.snmp++)), {
        host,
        port: 161,
      }),
    ),
  );
  const probes = hosts.map(async (host, i) => {
    // Change the printer's URI each time, so that the box discards what it learned about the printer and
    // queries it again.
    for (let n = 0; !stop.asked; n++)
      await box.setPrinter(`liar-${i}`, `ipp://${host}:${port}/ipp/print/${n}`);
  });
  const looking = (async () => {
    while (!stop.asked) await box.discoverPrinters();
  })();
  await Promise.all([...probes, looking, announce(seed, lies, stop, clock)]);
  await Promise.all(agents.map((agent: FaultyAgent) => agent.close()));
  server.close();
  return lies;
}

/**
 * Sends a few hundred fuzzed DNS-SD announcements per second on each of this machine's networks. They do not
 * travel beyond those networks.
 */
async function announce(
  seed: number,
  lies: FuzzedAnswerCounts,
  stop: { readonly asked: boolean },
  clock: Clock,
): Promise<void> {
  const own = Object.values(networkInterfaces()).flatMap((all) =>
    (all ?? []).filter(({ family }) => family === "IPv4"),
  );
  const sockets = await Promise.all(own.map(({ address }) => openMdnsSocket(address)));
  while (!stop.asked) {
    for (const socket of sockets) {
      const chance = new Chance(seed ^ 0x5353, lies.dnsSd++);
      socket.send(mutateBytes(announcement(chance), chance, 4), 5353, "224.0.0.251", () => undefined);
    }
    await clock.sleep(5);
  }
  for (const socket of sockets) socket.close();
}

async function openMdnsSocket(address: string): Promise<Socket> {
  const socket = createSocket({ type: "udp4", reuseAddr: true });
  socket.on("error", () => undefined);
  // Send from the mDNS port, because packets from any other port are ignored (RFC 6762 §6).
  socket.bind(5353);
  await once(socket, "listening");
  socket.setMulticastInterface(address);
  socket.setMulticastTTL(0);
  return socket;
}
