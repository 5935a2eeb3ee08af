// A fake of Chromium's push service, on loopback. It registers browsers, accepts push messages (RFC 8030) and
// forwards each message over the open connection of the browser that it is for. Command-line switches make
// Chromium use this fake. A box reaches the fake through a proxy.
import { once } from "node:events";
import { createServer, type IncomingHttpHeaders, type Server } from "node:http";
import { createServer as createSafeServer } from "node:https";
import { type AddressInfo, connect, type Server as NetServer, type Socket } from "node:net";
import { buffer, text } from "node:stream/consumers";
import { createServer as createTlsServer } from "node:tls";
import { systemRandom } from "#runtime/random.ts";

export interface PushService extends AsyncDisposable {
  /** Chromium switches that point it to this service. */
  readonly switches: readonly string[];
  /** HOST:PORT of the proxy through which a box reaches this service under its public name. */
  readonly proxy: string;
  readonly received: readonly { readonly headers: IncomingHttpHeaders; readonly body: Buffer }[];
}

/** A browser's subscription. */
interface Registration {
  readonly category: string;
  readonly subtype: string;
  readonly sender: string;
}

/** Host name of the push service in Debian's Chromium. */
export const pushHost = "jmt17.google.com";

/** Message tags and protocol version used on the browser's connection to the push service. */
const heartbeatPing = 0;
const heartbeatAck = 1;
const loginRequest = 2;
const loginResponse = 3;
const dataMessage = 8;
const version = 41;

function varint(value: number): Buffer {
  const bytes: number[] = [];
  for (let left = value; ; left >>>= 7) {
    if (left < 128) return Buffer.from([...bytes, left]);
    bytes.push((left & 127) | 128);
  }
}

/** Encodes a string or bytes field of a protocol buffer. */
function field(number: number, value: string | Uint8Array): Buffer {
  const bytes = Buffer.from(value as string);
  return Buffer.concat([varint((number << 3) | 2), varint(bytes.length), bytes]);
}

const packet = (tag: number, ...fields: readonly Buffer[]): Buffer => {
  const body = Buffer.concat(fields);
  return Buffer.concat([Buffer.from([tag]), varint(body.length), body]);
};

/** Builds the response to a browser's check-in: a 64-bit id and a 64-bit secret. */
function buildCheckInResponse(): Buffer {
  const fixed = (number: number): Buffer =>
    Buffer.concat([varint((number << 3) | 1), Buffer.from(systemRandom.bytes(7)), Buffer.from([1])]);
  return Buffer.concat([Buffer.from([8, 1]), fixed(7), fixed(8)]);
}

/** Reads the packets on a browser's connection, and calls `onPacket` with the tag of each. */
function readPackets(socket: Socket, onPacket: (tag: number) => void): void {
  let waiting = Buffer.alloc(0);
  let isGreeted = false;
  socket.on("data", (chunk: Buffer) => {
    waiting = Buffer.concat([waiting, chunk]);
    if (!isGreeted) {
      isGreeted = true;
      waiting = waiting.subarray(1);
    }
    for (;;) {
      let at = 1;
      let length = 0;
      let shift = 0;
      while (at < waiting.length) {
        const byte = waiting[at++] ?? 0;
        length |= (byte & 127) << shift;
        shift += 7;
        if (byte < 128) break;
      }
      if (at < 2 || waiting.length < at + length) return;
      onPacket(waiting[0] ?? 0);
      waiting = waiting.subarray(at + length);
    }
  });
}

async function listenOnFreePort<S extends Server | NetServer>(server: S): Promise<number> {
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  return (server.address() as AddressInfo).port;
}

/**
 * Starts the service. The certificate must cover {@link pushHost} and 127.0.0.1, and come from a CA that the
 * browser and the box trust.
 */
export async function startPushService(tls: {
  readonly key: string;
  readonly cert: string;
}): Promise<PushService> {
  const received: { readonly headers: IncomingHttpHeaders; readonly body: Buffer }[] = [];
  const registrations = new Map<string, Registration>();
  const browsers = new Set<Socket>();
  const sockets = new Set<Socket>();
  let sent = 0;

  const deliver = ({ category, subtype, sender }: Registration, body: Buffer): void => {
    const id = `message-${++sent}`;
    const fact = (key: string, value: string): Buffer =>
      field(7, Buffer.concat([field(1, key), field(2, value)]));
    const facts = [fact("subtype", subtype), fact("content-encoding", "aes128gcm")];
    for (const browser of browsers)
      browser.write(
        packet(
          dataMessage,
          field(2, id),
          field(3, sender),
          field(5, category),
          ...facts,
          field(9, id),
          field(21, body),
        ),
      );
  };

  const front = createServer(async (request, response) => {
    if (request.url === "/checkin") {
      await buffer(request);
      return void response
        .writeHead(200, { "content-type": "application/x-protobuffer" })
        .end(buildCheckInResponse());
    }
    const form = new URLSearchParams(await text(request));
    const token = Buffer.from(systemRandom.bytes(24)).toString("base64url");
    const of = (name: string): string => form.get(name) ?? "";
    registrations.set(token, { category: of("app"), subtype: of("X-subtype"), sender: of("sender") });
    response.writeHead(200, { "content-type": "text/plain" }).end(`token=${token}`);
  });
  const messages = createSafeServer(tls, async (request, response) => {
    const found = registrations.get(request.url?.split("/").at(-1) ?? "");
    const body = await buffer(request);
    received.push({ headers: request.headers, body });
    if (found) deliver(found, body);
    response.writeHead(found ? 201 : 404).end();
  });
  const connections = createTlsServer(tls, (socket) => {
    socket.on("error", () => undefined);
    readPackets(socket, (tag) => {
      if (tag === heartbeatPing) socket.write(packet(heartbeatAck));
      if (tag !== loginRequest) return;
      socket.write(Buffer.concat([Buffer.from([version]), packet(loginResponse, field(1, "quoin"))]));
      browsers.add(socket);
    });
    socket.once("close", () => browsers.delete(socket));
  });
  const messagePort = await listenOnFreePort(messages);
  const proxy = createServer().on("connect", (request, client: Socket) => {
    if (request.url !== `${pushHost}:443`) return void client.end("HTTP/1.1 403 Forbidden\r\n\r\n");
    const service = connect(messagePort, "127.0.0.1", () => {
      client.write("HTTP/1.1 200 OK\r\n\r\n");
      client.pipe(service).pipe(client);
    });
    for (const one of [client, service]) one.on("error", () => undefined);
  });
  const frontPort = await listenOnFreePort(front);
  const connectionPort = await listenOnFreePort(connections);
  const proxyPort = await listenOnFreePort(proxy);
  const servers = [front, messages, connections, proxy];
  for (const server of servers) server.on("connection", (socket: Socket) => sockets.add(socket));
  return {
    received,
    proxy: `127.0.0.1:${proxyPort}`,
    switches: [
      `--gcm-checkin-url=http://127.0.0.1:${frontPort}/checkin`,
      `--gcm-registration-url=http://127.0.0.1:${frontPort}/register`,
      `--gcm-mcs-endpoint=https://127.0.0.1:${connectionPort}`,
    ],
    [Symbol.asyncDispose]: async () => {
      for (const socket of sockets) socket.destroy();
      await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
    },
  };
}
