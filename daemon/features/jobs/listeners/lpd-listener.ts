// Listeners for machines without IPP, where the settings open them: LPD (RFC 1179), and a raw TCP port that takes a document and answers
// nothing.
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import type { Listen } from "../../../../config/index.ts";
import { converse } from "../../../lpd/conversation.ts";
import { ClientGone, LpdConnection } from "../../../lpd/wire.ts";
import type { Clock } from "../../../runtime/clock.ts";
import { ConnectionLimiter } from "../../../runtime/connection-limiter.ts";
import type { Log } from "../../../runtime/log.ts";
import type { LegacyJobs } from "./legacy-jobs.ts";

export interface LegacyListenerLimits {
  readonly connections: number;
  /** Limit for one address: a print server that forwards for a floor needs some, none needs all. */
  readonly connectionsPerAddress: number;
  /** Old programs print while they compute, and pause. */
  readonly idleMs: number;
}

const usualLimits: LegacyListenerLimits = { connections: 128, connectionsPerAddress: 16, idleMs: 120_000 };

/** Time for the last answer to arrive before the connection is cut. */
const partingMs = 5_000;

export interface LegacyListenerParts {
  readonly machines: LegacyJobs;
  readonly clock: Clock;
  readonly log: Log;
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
  const limits = { ...usualLimits, ...parts.limits };
  const limiter = new ConnectionLimiter(limits.connectionsPerAddress);
  const open = new Set<Socket>();
  const serve = async (socket: Socket): Promise<void> => {
    const wire = new LpdConnection(socket, clock, limits.idleMs);
    try {
      await (protocol === "lpd" ? converse(wire, machines) : takeBare(wire, machines));
      part(socket, clock);
    } catch (error) {
      socket.destroy();
      if (error instanceof ClientGone)
        log.debug("a client went away", { address: wire.address, why: error.message });
      else log.error("a connection failed", { address: wire.address, error });
    }
  };
  // A client that has said everything still waits for an answer.
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    socket.on("error", () => undefined); // the reader hears of it
    open.add(socket);
    socket.once("close", () => open.delete(socket));
    limiter.admit(socket);
    if (!socket.destroyed) void serve(socket);
  });
  server.maxConnections = limits.connections;
  const bound = await listening(server, host, port);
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

/** Takes everything until the client ends as one document. */
async function takeBare(wire: LpdConnection, machines: LegacyJobs): Promise<void> {
  const document = wire.readFile(undefined);
  if (!(await machines.submitBare(document, wire.address))) await document.drain();
}

function part(socket: Socket, clock: Clock): void {
  const cut = clock.after(partingMs, () => socket.destroy());
  socket.once("close", cut);
  socket.resume();
  socket.end();
}

const listening = (server: Server, host: string, port: number): Promise<number> =>
  new Promise((resolve, reject) => {
    server.once("error", reject);
    server.listen(port, host, () => {
      server.off("error", reject);
      resolve((server.address() as AddressInfo).port);
    });
  });
