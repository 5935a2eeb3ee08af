// Runs small but real network services on loopback: a time server (SNTP), a DNS server (RFC 1035) with a few
// names, and an HTTP proxy.
import { createSocket, type Socket } from "node:dgram";
import { once } from "node:events";
import { createServer } from "node:http";
import { connect } from "node:net";
import { writeTime } from "#features/network/sntp.ts";
import { systemClock } from "#runtime/clock.ts";

export interface SiteService {
  /** The server's address, as host:port. */
  readonly at: string;
  close(): void;
}

async function serve(answer: (packet: Buffer) => Buffer | undefined, port = 0): Promise<SiteService> {
  const socket: Socket = createSocket("udp4");
  socket.on("message", (packet, from) => {
    const reply = answer(packet);
    if (reply) socket.send(reply, from.port, from.address);
  });
  socket.bind(port, "127.0.0.1");
  await once(socket, "listening");
  let open = true;
  return {
    at: `127.0.0.1:${socket.address().port}`,
    close: () => {
      if (open) socket.close();
      open = false;
    },
  };
}

/**
 * Starts an SNTP server (RFC 4330 §6). With `origin: false`, its replies do not echo the request's timestamp.
 */
export const startTimeServer = ({
  offsetMs = 0,
  stratum = 2,
  origin = true,
  version = 4,
  dispersionMs = 0,
  port = 0,
} = {}): Promise<SiteService> =>
  serve((request) => {
    const reply = Buffer.alloc(48);
    reply[0] = (version << 3) | 4;
    reply[1] = stratum;
    reply.writeUInt32BE(Math.round((dispersionMs / 1000) * 2 ** 16), 8);
    if (origin) request.copy(reply, 24, 40, 48);
    writeTime(reply, 32, systemClock.now() + offsetMs);
    writeTime(reply, 40, systemClock.now() + offsetMs);
    return reply;
  }, port);

/** Starts a DNS server with only these A records; any other name does not exist. */
export const startNameServer = (names: Readonly<Record<string, string>>): Promise<SiteService> =>
  serve((request) => {
    const labels: string[] = [];
    let at = 12;
    for (let length = request[at] ?? 0; length > 0; length = request[at] ?? 0) {
      labels.push(request.toString("latin1", at + 1, at + 1 + length));
      at += length + 1;
    }
    const question = request.subarray(12, at + 5);
    const address = names[labels.join(".")];
    const isA = request.readUInt16BE(at + 1) === 1;
    const head = Buffer.alloc(12);
    request.copy(head, 0, 0, 2);
    head.writeUInt16BE(address === undefined ? 0x8183 : 0x8180, 2);
    head.writeUInt16BE(1, 4);
    if (address === undefined || !isA) return Buffer.concat([head, question]);
    head.writeUInt16BE(1, 6);
    return Buffer.concat([
      head,
      question,
      Buffer.from([0xc0, 0x0c, 0, 1, 0, 1, 0, 0, 0, 60, 0, 4, ...address.split(".").map(Number)]),
    ]);
  });

export interface Proxy extends SiteService {
  /** host:port of each requested tunnel. */
  readonly asked: string[];
  /** If true, the proxy refuses all connections. */
  refuses: boolean;
}

/**
 * Starts an HTTP proxy that only tunnels (CONNECT, RFC 9110 §9.3.6), as in schools. It resolves every name to
 * loopback.
 */
export async function startProxy(): Promise<Proxy> {
  const tunnels: string[] = [];
  const sockets = new Set<{ destroy(): unknown }>();
  const server = createServer((_request, response) => void response.writeHead(405).end());
  server.on("connect", (request, client, head) => {
    const [, port = ""] = (request.url ?? "").split(":");
    tunnels.push(request.url ?? "");
    if (proxy.refuses) return void client.end("HTTP/1.1 403 Forbidden\r\n\r\n");
    const tunnel = connect(Number(port), "127.0.0.1", () => {
      client.write("HTTP/1.1 200 Connection Established\r\n\r\n");
      tunnel.write(head);
      tunnel.pipe(client);
      client.pipe(tunnel);
    });
    for (const [one, other] of [
      [tunnel, client],
      [client, tunnel],
    ] as const) {
      sockets.add(one);
      one.on("error", () => other.destroy());
      one.on("close", () => other.destroy());
    }
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const proxy: Proxy = {
    at: `127.0.0.1:${(server.address() as { port: number }).port}`,
    asked: tunnels,
    refuses: false,
    close: () => {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
  return proxy;
}
