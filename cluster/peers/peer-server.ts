// Serves requests between boxes over HTTPS with mutual TLS, using the cluster's own certificate authority. A
// client counts as a node only if it presents the unexpired certificate recorded for that node. Any other
// certificate of the authority opens the renewal route alone. TLS session tickets are off and every request
// is checked, so a removed box loses access at once.

import { constants } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import { createServer, type Server } from "node:https";
import type { AddressInfo, Socket } from "node:net";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { TLSSocket } from "node:tls";
import type { Log } from "../log.ts";
import { type Credential, type NodeIdentity, readCredential } from "./certificate-authority.ts";
import { PeerClient, type PeerRequest } from "./peer-client.ts";
import type { PeerReply } from "./peer-reply.ts";

export interface PeerCall {
  /** The calling node; empty if the caller has no valid certificate, which only open routes allow. */
  readonly node: string;
  /** The certificate that the caller proved to hold, if the authority signed it. It may have expired. */
  readonly credential?: Credential;
  /** Source address, without port. */
  readonly from: string;
  readonly query: URLSearchParams;
  readonly body: AsyncIterable<Uint8Array>;
  /** Aborts when the caller disconnects. */
  readonly signal: AbortSignal;
}

export interface PeerAnswer {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: object | AsyncIterable<Uint8Array | string>;
}

export type PeerHandler = (call: PeerCall) => Promise<PeerAnswer>;

/**
 * Who may call a route. `member`: a node with a valid certificate that is on record. `renewal`: the holder of
 * any certificate of the authority, expired or not. `open`: anybody.
 */
export type RouteAccess = "member" | "renewal" | "open";

export interface Peers {
  /** The `host:port` that the server listens on. */
  readonly address: string;
  /** Registers a handler for a path. Only members may call it, unless `access` says otherwise. */
  serve(path: string, handler: PeerHandler, access?: RouteAccess): void;
  /**
   * Throws {@link StoreUnavailable} if the request certainly did not arrive or was refused, and
   * AmbiguousOutcome if the outcome is unknown.
   */
  call(node: string, path: string, request?: PeerRequest): Promise<PeerReply>;
  /** Closes all connections to and from this node at once. */
  cut(node: string): void;
  /** Closes the connections to this node, so that the next request goes to its present address. */
  reconnect(node: string): void;
  /** Uses a new certificate from the next connection on. */
  renew(identity: NodeIdentity): void;
  close(): Promise<void>;
}

/** What the cluster has on record for a node: its addresses and its certificates' fingerprints. */
export interface KnownNode {
  readonly addresses: readonly string[];
  readonly fingerprints: readonly string[];
}

export interface PeersOptions {
  readonly identity: NodeIdentity;
  readonly listen: { readonly host: string; readonly port: number };
  /** Looks up a node; undefined if it is not, or no longer, a member of this cluster. */
  readonly known: (node: string) => KnownNode | undefined;
  readonly clock: { now(): number; monotonic(): number; after(ms: number, act: () => void): () => void };
  readonly log: Pick<Log, "info" | "warn">;
}

/** Timeout for receiving a request's headers. */
const headersTimeoutMs = 10_000;
/**
 * Longer than the client's keep-alive time, so that the client closes first and no connection is lost during
 * a request.
 */
const keepAliveMs = 60_000;
/** Enough for more than 200 boxes with a few connections each. */
const maxConnections = 2_000;
/** Limit of connections from one address that has no node certificate. */
const maxAnonymousConnections = 32;
/** Size limit of a JSON body; documents and feeds are streamed instead. */
const maxJsonBytes = 4 * 1024 * 1024;
const warningIntervalMs = 60_000;

/** Starts the listener for other boxes, with the client that calls them. */
export async function openPeers(options: PeersOptions): Promise<Peers> {
  const peers = new HttpsPeers(options);
  await peers.listen();
  return peers;
}

class HttpsPeers implements Peers {
  readonly #options: PeersOptions;
  #identity: NodeIdentity;
  readonly #server: Server;
  readonly #routes = new Map<string, { readonly handler: PeerHandler; readonly access: RouteAccess }>();
  /** Connections that nodes made to this one. */
  readonly #sockets = new Map<string, Set<TLSSocket>>();
  /** Every accepted connection. The HTTPS server itself knows one only after its TLS handshake. */
  readonly #connections = new Set<Socket>();
  readonly #client: PeerClient;
  /** Caches the certificate presented on each connection; it cannot change while the connection is open. */
  readonly #credentials = new WeakMap<TLSSocket, Credential | undefined>();
  readonly #anonymousConnections = new Map<string, number>();
  readonly #lastWarningAt = new Map<string, number>();

  constructor(options: PeersOptions) {
    this.#options = options;
    this.#identity = options.identity;
    this.#client = new PeerClient(options);
    this.#server = createServer(
      {
        ...this.#tlsOptions(),
        requestCert: true,
        rejectUnauthorized: false, // a joining box has no certificate yet; each route decides whom it accepts
        minVersion: "TLSv1.3",
        // no session resumption, so every connection presents its certificate
        secureOptions: constants.SSL_OP_NO_TICKET,
        keepAliveTimeout: keepAliveMs,
        headersTimeout: headersTimeoutMs,
        requestTimeout: 0, // no limit, because a document upload may take long
        maxHeaderSize: 16 * 1024,
      },
      (request, response) => void this.#handleRequest(request, response),
    );
    this.#server.maxConnections = maxConnections;
    this.#server.on("connection", (socket: Socket) => {
      this.#connections.add(socket);
      socket.once("close", () => this.#connections.delete(socket));
    });
    this.#server.on("secureConnection", (socket: TLSSocket) => this.#onConnection(socket));
    this.#server.on("tlsClientError", (error, socket) =>
      this.#warnThrottled(addressOf(socket), "a connection was not made", error.message),
    );
    // Close the connection without an answer if the request is malformed.
    this.#server.on("clientError", (_error, socket) => socket.destroy());
  }

  get address(): string {
    const { address, family, port } = this.#server.address() as AddressInfo;
    return family === "IPv6" ? `[${address}]:${port}` : `${address}:${port}`;
  }

  listen(): Promise<void> {
    const { host, port } = this.#options.listen;
    return new Promise((resolve, reject) => {
      this.#server.once("error", reject);
      this.#server.listen(port, host, () => {
        this.#server.off("error", reject);
        resolve();
      });
    });
  }

  serve(path: string, handler: PeerHandler, access: RouteAccess = "member"): void {
    this.#routes.set(path, { handler, access });
  }

  call(node: string, path: string, request: PeerRequest = {}): Promise<PeerReply> {
    return this.#client.call(node, path, request);
  }

  cut(node: string): void {
    this.#client.cut(node);
    for (const socket of this.#sockets.get(node) ?? []) socket.destroy();
  }

  reconnect(node: string): void {
    this.#client.cut(node);
  }

  renew(identity: NodeIdentity): void {
    this.#identity = identity;
    this.#server.setSecureContext(this.#tlsOptions());
    this.#client.renew(identity);
  }

  async close(): Promise<void> {
    this.#client.close();
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    this.#server.closeAllConnections();
    for (const sockets of this.#sockets.values()) for (const socket of sockets) socket.destroy();
    // A handshake that is under way would otherwise end later, and deliver a request to a box that has stopped.
    for (const socket of this.#connections) socket.destroy();
    await closed;
  }

  #tlsOptions(): { key: string; cert: string; ca: string } {
    const { key, certificate, ca } = this.#identity;
    return { key, cert: `${certificate.trimEnd()}\n${ca}`, ca };
  }

  #onConnection(socket: TLSSocket): void {
    // ignore the error: the socket closes next, and any request on it notices that
    socket.on("error", () => undefined);
    const node = this.#nodeOf(socket);
    if (node !== undefined) return this.#trackSocket(node, socket);
    const from = addressOf(socket);
    const count = (this.#anonymousConnections.get(from) ?? 0) + 1;
    if (count > maxAnonymousConnections) return void socket.destroy();
    this.#anonymousConnections.set(from, count);
    socket.once("close", () => {
      const left = (this.#anonymousConnections.get(from) ?? 1) - 1;
      if (left > 0) this.#anonymousConnections.set(from, left);
      else this.#anonymousConnections.delete(from);
    });
  }

  #trackSocket(node: string, socket: TLSSocket): void {
    const sockets = this.#sockets.get(node) ?? new Set();
    this.#sockets.set(node, sockets.add(socket));
    socket.once("close", () => sockets.delete(socket));
  }

  /**
   * Returns the node that a connection belongs to: its certificate must be signed by the authority, be on
   * record for that node, and not have expired, which can happen while the connection is open.
   */
  #nodeOf(socket: TLSSocket): string | undefined {
    const credential = socket.authorized ? this.#credentialOf(socket) : undefined;
    if (!credential || this.#hasExpired(credential)) return undefined;
    const { node, fingerprint } = credential;
    return this.#options.known(node)?.fingerprints.includes(fingerprint) ? node : undefined;
  }

  #hasExpired({ until }: Credential): boolean {
    return this.#options.clock.now() >= until;
  }

  /** Reads and caches a connection's certificate, because reading it costs more than a small request. */
  #credentialOf(socket: TLSSocket): Credential | undefined {
    if (!this.#credentials.has(socket))
      this.#credentials.set(socket, readCredential(socket.getPeerX509Certificate(), this.#identity.ca));
    return this.#credentials.get(socket);
  }

  /**
   * Says why a caller is refused. If its certificate has expired, its streams that are still open end too.
   */
  #refuse(socket: TLSSocket): { code: string; problem: string } {
    const credential = this.#credentialOf(socket);
    if (!credential || !this.#hasExpired(credential))
      return {
        code: "no-member",
        problem: `this box is no member of the cluster (${describeRejection(socket)})`,
      };
    for (const other of this.#sockets.get(credential.node) ?? [])
      if (other !== socket && this.#credentialOf(other)?.fingerprint === credential.fingerprint)
        other.destroy();
    return { code: "expired", problem: "the certificate of this box has expired" };
  }

  async #handleRequest(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const socket = request.socket as TLSSocket;
    const from = addressOf(socket);
    const [path = "", search = ""] = (request.url ?? "").slice(1).split("?", 2);
    const route = this.#routes.get(path);
    // Checked with every request: a box may be removed while its connection is open.
    const node = this.#nodeOf(socket);
    const credential = this.#credentialOf(socket);
    const access = route?.access ?? "member";
    if (node === undefined && access !== "open" && !(access === "renewal" && credential)) {
      const refusal = this.#refuse(socket);
      this.#warnThrottled(from, "a stranger was turned away", refusal.problem);
      return sendError(request, response, 403, refusal);
    }
    if (!route)
      return sendError(request, response, 404, {
        code: "no-route",
        problem: `this box does not answer /${path}, only ${[...this.#routes.keys()].join(", ")}`,
      });
    const disconnected = new AbortController();
    response.once("close", () => disconnected.abort());
    try {
      const call: PeerCall = {
        node: node ?? "",
        ...(credential ? { credential } : {}),
        from,
        query: new URLSearchParams(search),
        body: limitBody(request, node === undefined),
        signal: disconnected.signal,
      };
      await send(response, await route.handler(call));
    } catch (error) {
      this.#options.log.warn("a box was not answered", { node: node ?? from, path, error });
      if (response.headersSent) response.destroy();
      else sendError(request, response, 500, { code: "fault", problem: "the box could not answer" });
    }
  }

  /**
   * Logs a warning at most once a minute per address, so that a flood of unknown callers cannot fill the
   * disk.
   */
  #warnThrottled(from: string, event: string, detail: string): void {
    const now = this.#options.clock.monotonic();
    if (now - (this.#lastWarningAt.get(from) ?? Number.NEGATIVE_INFINITY) < warningIntervalMs) return;
    if (this.#lastWarningAt.size > 1_000) this.#lastWarningAt.clear();
    this.#lastWarningAt.set(from, now);
    this.#options.log.warn(event, { from, why: detail });
  }
}

const addressOf = (socket: { remoteAddress?: string | undefined }): string =>
  (socket.remoteAddress ?? "").replace(/^::ffff:/, "");

const describeRejection = (socket: TLSSocket): string =>
  socket.authorized
    ? "its certificate is not the one the ledger knows"
    : `no certificate of this cluster: ${String(socket.authorizationError ?? "none")}`;

/**
 * Limits the size of a request body from an unauthenticated caller, who only needs to send a small join
 * request. For authenticated nodes, the route's handler sets the limit.
 */
async function* limitBody(request: IncomingMessage, isAnonymous: boolean): AsyncGenerator<Uint8Array> {
  let length = 0;
  const maxBytes = isAnonymous ? 64 * 1024 : Number.POSITIVE_INFINITY;
  for await (const chunk of request as AsyncIterable<Uint8Array>) {
    length += chunk.length;
    if (length > maxBytes) throw new RangeError(`more than ${maxBytes} bytes were sent`);
    yield chunk;
  }
}

/** Reads a request's JSON body. Throws RangeError if it is too long, and SyntaxError if it is not JSON. */
export async function readJson<T>(body: AsyncIterable<Uint8Array>): Promise<T> {
  const parts: Uint8Array[] = [];
  let length = 0;
  for await (const part of body) {
    length += part.length;
    if (length > maxJsonBytes) throw new RangeError(`more than ${maxJsonBytes} bytes were sent`);
    parts.push(part);
  }
  return JSON.parse(Buffer.concat(parts).toString()) as T;
}

function sendError(
  request: IncomingMessage,
  response: ServerResponse,
  status: number,
  errorBody: { code: string; problem: string },
): void {
  request.resume();
  response.writeHead(status, { "content-type": "application/json", connection: "close" });
  response.end(JSON.stringify(errorBody));
}

async function send(
  response: ServerResponse,
  { status = 200, headers = {}, body = {} }: PeerAnswer,
): Promise<void> {
  if (Symbol.asyncIterator in body) {
    response.writeHead(status, headers);
    response.flushHeaders();
    await pipeline(Readable.from(body as AsyncIterable<Uint8Array | string>), response);
    return;
  }
  response.writeHead(status, { "content-type": "application/json", ...headers });
  response.end(JSON.stringify(body));
}
