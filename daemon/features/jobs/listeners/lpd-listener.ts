// Optional listeners for clients without IPP: LPD (RFC 1179), and a raw TCP port that accepts a document and
// sends no reply.
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import type { Listen } from "#config/index.ts";
import type { Core } from "#core.ts";
import { networkAllows } from "#domain/access/place-networks.ts";
import { handleLpdConnection } from "#lpd/conversation.ts";
import { ClientGone, LpdConnection } from "#lpd/wire.ts";
import type { Clock } from "#runtime/clock.ts";
import { peerAddressOf } from "#runtime/network/client-address.ts";
import { ConnectionLimiter } from "#runtime/network/connection-limiter.ts";
import type { PaceLimits } from "#runtime/network/sender-pace.ts";
import type { LegacyJobs } from "./lpd-raw-intake.ts";

export interface LegacyListenerLimits extends PaceLimits {
  readonly connections: number;
  /**
   * Maximum number of connections from one client address. A print server that forwards jobs needs several,
   * but one client must not use up all of the listener's connections.
   */
  readonly connectionsPerAddress: number;
}

const defaultLimits: LegacyListenerLimits = {
  connections: 128,
  connectionsPerAddress: 16,
  // Old programs pause while they compute the next page, which may be a few lines of text.
  idleMs: 120_000,
  minBytesPerSecond: 32,
  maxLagMs: 180_000,
};

/** Time for the last answer to arrive before the connection is cut. */
const closeGraceMs = 5_000;

export interface LegacyListenerParts extends Pick<Core, "clock" | "log"> {
  readonly machines: LegacyJobs;
  readonly limits?: Partial<LegacyListenerLimits>;
}

export interface LegacyListener {
  readonly port: number;
  close(): Promise<void>;
}

export async function startLegacyListener(
  protocol: "lpd" | "raw",
  { host, port }: Listen,
  parts: LegacyListenerParts,
): Promise<LegacyListener> {
  const { machines, clock, log } = parts;
  const limits = { ...defaultLimits, ...parts.limits };
  const limiter = new ConnectionLimiter(
    limits.connectionsPerAddress,
    (address) => machines.networkAt(address).shared,
  );
  const open = new Set<Socket>();
  const serve = async (socket: Socket): Promise<void> => {
    const wire = new LpdConnection(socket, clock, limits);
    try {
      await (protocol === "lpd" ? handleLpdConnection(wire, machines) : receiveRawJob(wire, machines));
      closeGracefully(socket, clock);
    } catch (error) {
      socket.destroy();
      if (error instanceof ClientGone)
        log.debug("a client went away", { address: wire.address, why: error.message });
      else log.error("a connection failed", { address: wire.address, error });
    }
  };
  // Allow half-open connections, because a client that has finished sending still waits for the reply.
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    socket.on("error", () => undefined); // the code reading the socket handles errors
    const address = peerAddressOf(socket);
    if (!networkAllows(machines.networkAt(address), "print")) {
      log.debug("a client's network does not allow printing", { address });
      // A client of the raw port would take an orderly end for success.
      return void socket.resetAndDestroy();
    }
    open.add(socket);
    socket.once("close", () => open.delete(socket));
    limiter.admit(socket);
    if (!socket.destroyed) void serve(socket);
  });
  server.maxConnections = limits.connections;
  const bound = await startListening(server, host, port);
  server.on("error", (error) => log.error("the listener failed", { error }));
  log.info("old machines may print here", { protocol, host, port: bound });
  return {
    port: bound,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        for (const socket of open) socket.destroy();
      }),
  };
}

/** Submits everything that the client sends as one document. */
async function receiveRawJob(wire: LpdConnection, machines: LegacyJobs): Promise<void> {
  const document = wire.readFile(undefined);
  if (!(await machines.submitBare(document, wire.address))) await document.drain();
}

function closeGracefully(socket: Socket, clock: Clock): void {
  const cancelTimer = clock.after(closeGraceMs, () => socket.destroy());
  socket.once("close", cancelTimer);
  socket.resume();
  socket.end();
}

const startListening = (server: Server, host: string, port: number): Promise<number> =>
  new Promise((resolve, reject) => {
    server.once("error", reject);
    server.listen(port, host, () => {
      server.off("error", reject);
      resolve((server.address() as AddressInfo).port);
    });
  });
