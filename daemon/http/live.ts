// Tells open pages that something changed, so that they ask again: within a tenth of a second, and only those it concerns. The data itself
// comes by the usual routes: a lost message costs one question.
import { type IncomingMessage, STATUS_CODES } from "node:http";
import type { FastifyInstance } from "fastify";
import { WebSocketServer, type WebSocket } from "ws";
import type { Fact } from "../accounting.ts";
import type { UserId } from "../domain/ids.ts";
import type { Core } from "../core.ts";
import type { WebApp } from "./web-app.ts";

export const livePath = "/api/v1/live";

/** Subject of a connection: all news, or those of one user. */
type Listener = { readonly user: UserId; readonly address: string } | "all";

/** Pages of one school, open all day. */
const mostListeners = 1_000;
/** A run of jobs is one change. */
const togetherMs = 100;
/** A page that does not answer this is gone; one whose person signed out is closed by then. */
const pingMs = 25_000;
/** A client only listens. */
const maxPayload = 1_024;

export interface AdmittedListener {
  readonly who: Listener;
  /** Says whether the user is still signed in. */
  readonly isStillSignedIn: () => boolean;
}

interface Connection extends AdmittedListener {
  readonly socket: WebSocket;
  answered: boolean;
}

/**
 * `admit` says who asks for it, or with which HTTP status they are sent away. The first message is `{revision}`: a page that saw that revision
 * has missed nothing (every answer of the API names it in a header). Each later one is `{revision}` too, after a change.
 */
export function addLive(
  app: FastifyInstance,
  deps: Core & Pick<WebApp, "followPrinters">,
  admit: (request: IncomingMessage) => AdmittedListener | number,
): void {
  const server = new WebSocketServer({ noServer: true, maxPayload, perMessageDeflate: false });
  const connections = new Set<Connection>();
  const waiting = new Set<Connection>();
  /** Connections that were told of rows which the ledger may have only a moment later, up to this revision: statements are read from it. */
  const ahead = new Map<Connection, number>();
  let stopTelling: (() => void) | undefined;
  let closing = false;

  const message = (): string => JSON.stringify({ revision: deps.accounting.revision });
  const tell = (): void => {
    stopTelling = undefined;
    const news = message();
    for (const connection of waiting) if (connections.has(connection)) connection.socket.send(news);
    waiting.clear();
  };
  const moved = (concerned: (who: Listener, connection: Connection) => boolean): void => {
    for (const connection of connections) if (concerned(connection.who, connection)) waiting.add(connection);
    if (waiting.size > 0) stopTelling ??= deps.clock.after(togetherMs, tell);
  };
  const unfollow = [
    deps.accounting.follow((fact) =>
      moved((who, connection) => {
        const isTold = concerns(fact, who);
        if (isTold && fact.kind === "rows") ahead.set(connection, fact.revision);
        return isTold;
      }),
    ),
    deps.books.follow((revision) =>
      moved((_, connection) => (ahead.get(connection) ?? Infinity) <= revision && ahead.delete(connection)),
    ),
    // Printers and their stops concern all users.
    deps.followPrinters(() => moved(() => true)),
    deps.cutOff.follow(() => moved(() => true)),
  ];
  const beat = (): (() => void) =>
    deps.clock.after(pingMs, () => {
      for (const connection of connections) {
        if (!connection.answered || !connection.isStillSignedIn()) connection.socket.terminate();
        connection.answered = false;
        connection.socket.ping();
      }
      stopBeating = beat();
    });
  let stopBeating = beat();

  app.server.on("upgrade", (request, socket, head) => {
    // Without this listener, a client that breaks off would end the box.
    socket.on("error", () => socket.destroy());
    const admitted = closing ? 503 : request.url === livePath ? admit(request) : 404;
    if (typeof admitted === "number" || connections.size >= mostListeners) {
      const status = typeof admitted === "number" ? admitted : 503;
      socket.end(
        `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`,
        () => socket.destroy(),
      );
      return;
    }
    server.handleUpgrade(request, socket, head, (opened) => {
      const connection: Connection = { socket: opened, ...admitted, answered: true };
      connections.add(connection);
      opened.on("pong", () => (connection.answered = true));
      opened.on("close", () => {
        connections.delete(connection);
        ahead.delete(connection);
      });
      opened.on("error", () => opened.terminate());
      opened.send(message());
    });
  });
  app.addHook("preClose", async () => {
    closing = true;
    for (const stop of unfollow) stop();
    stopBeating();
    stopTelling?.();
    for (const { socket } of connections) socket.terminate();
  });
}

function concerns(fact: Fact, who: Listener): boolean {
  if (who === "all" || fact.kind === "config") return true;
  if (fact.kind === "boxes") return false;
  if (fact.kind === "message") return fact.user === who.user;
  if (fact.kind === "rows") return fact.users.has(who.user);
  const { user, address } = fact.job.sender;
  // A job without owner: the user at that address may claim it.
  return user === who.user || fact.before === who.user || (user === undefined && address === who.address);
}
