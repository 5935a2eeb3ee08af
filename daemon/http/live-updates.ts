// A WebSocket that tells the affected open pages, within 100 ms, that something changed. Pages then refetch
// through the normal routes, so the messages carry no data.
import { type IncomingMessage, STATUS_CODES } from "node:http";
import type { FastifyInstance } from "fastify";
import { type WebSocket, WebSocketServer } from "ws";
import type { Core } from "#core.ts";
import type { UserId } from "#domain/ids.ts";
import { budgetOwnerOf } from "#domain/limits/purse.ts";
import type { Fact } from "#state/facts.ts";
import type { WebApp } from "./web-app.ts";

export const livePath = "/api/v1/live";
/** The portal's small window says what it is, because a job may wait for its answer. */
const smallWindowPath = `${livePath}?window`;

/** The changes that a connection is notified of: all of them, or one user's. */
type Listener = { readonly user: UserId; readonly address: string } | "all";

/** Connection limit: enough for all the pages that one school keeps open all day. */
const maxListeners = 1_000;
/** Changes within this time, such as a burst of jobs, are sent as one message. */
const batchMs = 100;
/** Ping interval. A connection is closed if it missed the previous ping or its user has signed out. */
const pingMs = 25_000;
/** Clients have nothing to send, so the payload limit is small. */
const maxPayload = 1_024;

export interface AdmittedListener {
  readonly user: UserId;
  readonly address: string;
  readonly who: Listener;
  /** Set for a small window whose person is signed in, so that a job may wait for their answer. */
  readonly canAnswer: boolean;
  /** Says whether the user is still signed in. */
  readonly isStillSignedIn: () => boolean;
}

interface Connection extends AdmittedListener {
  readonly socket: WebSocket;
  answered: boolean;
}

/**
 * Adds the live-update WebSocket. `admit` identifies the client, or returns the HTTP status to reject it
 * with. Every message is `{revision}`, the revision number of the box's state. One is sent on connect, then
 * one after each change. API responses carry a revision in a header, so a web page is up to date if its last
 * response had the announced revision.
 */
export function addLive(
  app: FastifyInstance,
  context: Core & Pick<WebApp, "followPrinters" | "addSmallWindow">,
  admit: (request: IncomingMessage, isSmallWindow: boolean) => AdmittedListener | number,
): void {
  const server = new WebSocketServer({ noServer: true, maxPayload, perMessageDeflate: false });
  const connections = new Set<Connection>();
  const waiting = new Set<Connection>();
  /**
   * The WebSocket connections that were notified of a change before it was written to the ledger, each with that
   * change's revision. Account statements are read from the ledger, so these connections are notified again once
   * the ledger has caught up.
   */
  const awaitingLedger = new Map<Connection, number>();
  let cancelFlush: (() => void) | undefined;
  let closing = false;

  const message = (): string => JSON.stringify({ revision: context.accounting.revision });
  const flush = (): void => {
    cancelFlush = undefined;
    const payload = message();
    for (const connection of waiting) if (connections.has(connection)) connection.socket.send(payload);
    waiting.clear();
  };
  const notify = (isConcerned: (listener: Listener, connection: Connection) => boolean): void => {
    for (const connection of connections)
      if (isConcerned(connection.who, connection)) waiting.add(connection);
    if (waiting.size > 0) cancelFlush ??= context.clock.after(batchMs, flush);
  };
  const unfollow = [
    context.accounting.follow((change) => {
      const fact = connections.size > 0 ? withBudgetHeads(context, change) : change;
      notify((listener, connection) => {
        const isAffected = concerns(fact, listener);
        if (isAffected && fact.kind === "rows") awaitingLedger.set(connection, fact.revision);
        return isAffected;
      });
    }),
    context.books.follow((revision) =>
      notify(
        (_, connection) =>
          (awaitingLedger.get(connection) ?? Infinity) <= revision && awaitingLedger.delete(connection),
      ),
    ),
    // Changes of printers' conditions and of the box's link to the cluster concern all users.
    context.followPrinters(() => notify(() => true)),
    context.cutOff.follow(() => notify(() => true)),
  ];
  const schedulePing = (): (() => void) =>
    context.clock.after(pingMs, () => {
      for (const connection of connections) {
        if (!connection.answered || !connection.isStillSignedIn()) connection.socket.terminate();
        connection.answered = false;
        connection.socket.ping();
      }
      cancelPing = schedulePing();
    });
  let cancelPing = schedulePing();

  app.server.on("upgrade", (request, socket, head) => {
    // Without this listener, a client that disconnects abruptly would crash the process.
    socket.on("error", () => socket.destroy());
    const isSmallWindow = request.url === smallWindowPath;
    const admitted = closing
      ? 503
      : isSmallWindow || request.url === livePath
        ? admit(request, isSmallWindow)
        : 404;
    if (typeof admitted === "number" || connections.size >= maxListeners) {
      const status = typeof admitted === "number" ? admitted : 503;
      socket.end(
        `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`,
        () => socket.destroy(),
      );
      return;
    }
    server.handleUpgrade(request, socket, head, (webSocket) => {
      const connection: Connection = { socket: webSocket, ...admitted, answered: true };
      connections.add(connection);
      if (admitted.canAnswer) webSocket.on("close", context.addSmallWindow(admitted.user, admitted.address));
      webSocket.on("pong", () => (connection.answered = true));
      webSocket.on("close", () => {
        connections.delete(connection);
        awaitingLedger.delete(connection);
      });
      webSocket.on("error", () => webSocket.terminate());
      webSocket.send(message());
    });
  });
  app.addHook("preClose", async () => {
    closing = true;
    for (const stop of unfollow) stop();
    cancelPing();
    cancelFlush?.();
    for (const { socket } of connections) socket.terminate();
  });
}

function concerns(fact: Fact, listener: Listener): boolean {
  if (fact.kind === "limits") return false;
  if (listener === "all" || fact.kind === "config") return true;
  if (fact.kind === "boxes") return false;
  if (fact.kind === "message") return fact.user === listener.user;
  if (fact.kind === "rows") return fact.users.has(listener.user);
  const { user, address } = fact.job.sender;
  // For a job without an owner, notify the user at the IP address that sent the job, because that user may
  // claim it.
  return (
    user === listener.user ||
    fact.before === listener.user ||
    (user === undefined && address === listener.address)
  );
}

/** A budget's head watches its balance, so its ledger rows concern the head too. */
function withBudgetHeads({ accounting }: Core, fact: Fact): Fact {
  if (fact.kind !== "rows" || !fact.purses?.size) return fact;
  const heads = [...fact.purses].flatMap((purse) => {
    const owner = budgetOwnerOf(purse);
    return (owner && accounting.query({ name: "budget", owner })?.manager) ?? [];
  });
  return { ...fact, users: new Set([...fact.users, ...heads]) };
}
