// The TCP port of an IPP server. Like CUPS, it takes plain HTTP and TLS on the same port: a client either
// begins with a TLS handshake (RFC 7472), or asks to switch to TLS with `OPTIONS *` (RFC 2817).
import {
  createServer as createHttpServer,
  type IncomingMessage,
  type Server,
  type ServerOptions,
} from "node:http";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { TLSSocket } from "node:tls";
import type { Clock } from "#runtime/clock.ts";
import type { Log } from "#runtime/logs/log.ts";
import { tlsHandshakeByte } from "#runtime/network/client-hello.ts";
import { acceptTls, type HandshakeParts, type Tls } from "#runtime/network/tls.ts";

interface PortOptions {
  readonly http: ServerOptions & { readonly headersTimeout: number };
  readonly connections: number;
  /** Sees each new connection first, and may destroy it. */
  readonly admit: (socket: Socket) => unknown;
  readonly tls?: Tls;
  /** Whether every connection must begin with a TLS handshake. */
  readonly onlyTls?: boolean;
  readonly clock: Clock;
  readonly log: Log;
}

export interface IppPort {
  /** Emits the requests of all connections, encrypted or not. */
  readonly http: Server;
  listen(host: string, port: number): Promise<{ port: number }>;
  close(): Promise<void>;
}

/** Grace period for requests in progress when the box shuts down. */
const shutdownGraceMs = 2_000;

/** Says whether a request asks for nothing but a switch to TLS. Any other `Upgrade` header is ignored. */
const asksForTls = (request: IncomingMessage): boolean =>
  request.method === "OPTIONS" &&
  !(request.socket instanceof TLSSocket) &&
  /(^|[ ,])TLS\/1\.\d/i.test(request.headers.upgrade ?? "");

export function createIppPort(options: PortOptions): IppPort {
  const { tls, clock, log } = options;
  const http = createHttpServer({
    ...options.http,
    shouldUpgradeCallback: (request) => tls !== undefined && asksForTls(request),
  });
  const serveHttp = (socket: Socket): void => void http.emit("connection", socket);
  const handshake = tls && { tls, clock, protocols: ["http/1.1"] };
  const serveTls = handshake && ((socket: Socket) => acceptTls(socket, handshake, serveHttp));
  if (handshake) acceptUpgrades(http, handshake, serveHttp);
  const open = new Set<Socket>();
  const silent = new Set<Socket>();
  const server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) => {
    options.admit(socket);
    if (socket.destroyed) return;
    open.add(socket);
    socket.on("error", () => socket.destroy());
    socket.once("close", () => {
      open.delete(socket);
      silent.delete(socket);
    });
    if (!serveTls) return serveHttp(socket);
    if (options.onlyTls) return serveTls(socket);
    silent.add(socket);
    peekFirstByte(socket, options.http.headersTimeout, (byte) => {
      silent.delete(socket);
      if (byte === tlsHandshakeByte) return serveTls(socket);
      serveHttp(socket);
      socket.resume();
    });
  });
  server.maxConnections = options.connections;
  return {
    http,
    listen: (host, port) =>
      new Promise((resolve, reject) => {
        server.once("error", reject);
        server.listen(port, host, () => {
          server.off("error", reject);
          server.on("error", (error) => log.error("ipp listener", { error }));
          // Node tracks connections, and enforces the time limit on headers, only after this event.
          http.emit("listening");
          resolve({ port: (server.address() as AddressInfo).port });
        });
      }),
    close: () =>
      new Promise((resolve) => {
        const cancelForcedClose = clock.after(shutdownGraceMs, () => destroyAll(open));
        server.close(() => {
          cancelForcedClose();
          resolve();
        });
        destroyAll(silent);
        http.close();
      }),
  };
}

function destroyAll(sockets: ReadonlySet<Socket>): void {
  for (const socket of sockets) socket.destroy();
}

/**
 * Passes the first byte of a connection to `decide`, and leaves the socket paused with that byte unread.
 * Closes a connection that ends or stays silent before that.
 */
function peekFirstByte(socket: Socket, withinMs: number, decide: (byte: number | undefined) => void): void {
  const close = (): void => void socket.destroy();
  socket.setTimeout(withinMs).once("timeout", close).once("end", close);
  socket.once("data", (chunk: Buffer) => {
    socket.setTimeout(0).off("timeout", close).off("end", close).pause().unshift(chunk);
    decide(chunk[0]);
  });
}

/** Switches a connection to TLS on request, then answers that request over TLS (RFC 2817 §3.3). */
function acceptUpgrades(http: Server, parts: HandshakeParts, serve: (socket: Socket) => void): void {
  // Only CUPS upgrades, and its `ipptool -T` (2.4.2) reconnects for ever after a session ticket of TLS 1.3.
  const handshake = (plain: Socket): void =>
    acceptTls(plain, { ...parts, maxVersion: "TLSv1.2" }, (socket) => {
      socket.write("HTTP/1.1 200 OK\r\nAllow: GET, HEAD, OPTIONS, POST\r\nContent-Length: 0\r\n\r\n");
      serve(socket);
    });
  http.on("upgrade", ({ socket }: IncomingMessage, _stream, early: Buffer) => {
    // Bytes that were sent before the switch must not pass for encrypted ones.
    if (early.length > 0) return void socket.destroy();
    socket.write(
      "HTTP/1.1 101 Switching Protocols\r\nUpgrade: TLS/1.2, HTTP/1.1\r\nConnection: Upgrade\r\n\r\n",
    );
    handshake(socket);
  });
}
