// Serves requests between boxes: HTTPS, certified both ways by the cluster's own authority. A connection belongs to a node, by its
// certificate and the ledger; strangers reach only the routes that are open to all. There are no session tickets, and each request is
// checked against the ledger, so that a removed box is cut off at once.
import { constants } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import { createServer, type Server } from "node:https";
import type { AddressInfo } from "node:net";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { TLSSocket } from "node:tls";
import { PeerClient, type PeerRequest } from "./peer-client.ts";
import type { PeerReply } from "./peer-reply.ts";
import type { NodeIdentity } from "./pki.ts";

export interface PeerCall {
  /** Node that asks; "" where it showed no certificate, which only open routes allow. */
  readonly node: string;
  /** Source address, without port. */
  readonly from: string;
  readonly query: URLSearchParams;
  readonly body: AsyncIterable<Uint8Array>;
  /** Aborts when the asking box is gone. */
  readonly signal: AbortSignal;
}

export interface PeerAnswer {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: object | AsyncIterable<Uint8Array | string>;
}

export type PeerHandler = (call: PeerCall) => Promise<PeerAnswer>;

export interface Peers {
  /** Address on which it listens, `host:port`. */
  readonly address: string;
  /** Serves a path. "open": also for boxes without a certificate of this cluster. */
  serve(path: string, handler: PeerHandler, open?: "open"): void;
  /** Throws {@link Unavailable} when the request surely did not arrive or was refused, Ambiguous when the outcome is unknown. */
  call(node: string, path: string, asked?: PeerRequest): Promise<PeerReply>;
  /** Ends every connection of this node, both ways, at once. */
  cut(node: string): void;
  /** Uses a new certificate from the next connection on. */
  renew(identity: NodeIdentity): void;
  close(): Promise<void>;
}

/** Facts of the ledger about a node: its address, and its certificates. */
export interface KnownNode {
  readonly addresses: readonly string[];
  readonly fingerprints: readonly string[];
}

export interface PeersOptions {
  readonly identity: NodeIdentity;
  readonly listen: { readonly host: string; readonly port: number };
  /** undefined: no node of this cluster, or no more. */
  readonly known: (node: string) => KnownNode | undefined;
  readonly clock: { monotonic(): number; after(ms: number, act: () => void): () => void };
  readonly log: { info(event: string, facts?: object): void; warn(event: string, facts?: object): void };
}

interface PeerCertificate {
  readonly node: string;
  readonly fingerprint: string;
}

/** Time limit for the head of a request. */
const headMs = 10_000;
/** A kept connection is closed by the asking side, before this one does: none is lost amid a request. */
const keepsMs = 60_000;
/** Limit of connections: 200 boxes and more, with a few each. */
const mostConnections = 2_000;
/** Limit of connections for one address without a node's certificate. */
const mostOfStranger = 32;
/** Limit of a body that is neither a document nor a feed. */
const longestBody = 4 * 1024 * 1024;
const tellStrangersEveryMs = 60_000;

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
  readonly #routes = new Map<string, { readonly handler: PeerHandler; readonly open: boolean }>();
  /** Connections that nodes made to this one. */
  readonly #sockets = new Map<string, Set<TLSSocket>>();
  readonly #asking: PeerClient;
  /** Certificate of each connection, which stays the same. */
  readonly #shown = new WeakMap<TLSSocket, PeerCertificate>();
  readonly #strangers = new Map<string, number>();
  readonly #toldOf = new Map<string, number>();

  constructor(options: PeersOptions) {
    this.#options = options;
    this.#identity = options.identity;
    this.#asking = new PeerClient(options);
    this.#server = createServer(
      {
        ...this.#secrets(),
        requestCert: true,
        rejectUnauthorized: false, // a box that joins has none; each route says whom it takes
        minVersion: "TLSv1.3",
        secureOptions: constants.SSL_OP_NO_TICKET, // every connection shows its certificate anew
        keepAliveTimeout: keepsMs,
        headersTimeout: headMs,
        requestTimeout: 0, // documents take as long as they take
        maxHeaderSize: 16 * 1024,
      },
      (asked, answer) => void this.#answer(asked, answer),
    );
    this.#server.maxConnections = mostConnections;
    this.#server.on("secureConnection", (socket: TLSSocket) => this.#connected(socket));
    this.#server.on("tlsClientError", (error, socket) =>
      this.#tell(addressOf(socket), "a connection was not made", error.message),
    );
    // A request that is none: the connection ends, nothing is answered.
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

  serve(path: string, handler: PeerHandler, open?: "open"): void {
    this.#routes.set(path, { handler, open: open !== undefined });
  }

  call(node: string, path: string, asked: PeerRequest = {}): Promise<PeerReply> {
    return this.#asking.call(node, path, asked);
  }

  cut(node: string): void {
    this.#asking.cut(node);
    for (const socket of this.#sockets.get(node) ?? []) socket.destroy();
  }

  renew(identity: NodeIdentity): void {
    this.#identity = identity;
    this.#server.setSecureContext(this.#secrets());
    this.#asking.renew(identity);
  }

  async close(): Promise<void> {
    this.#asking.close();
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    this.#server.closeAllConnections();
    for (const sockets of this.#sockets.values()) for (const socket of sockets) socket.destroy();
    await closed;
  }

  #secrets(): { key: string; cert: string; ca: string } {
    const { key, certificate, ca } = this.#identity;
    return { key, cert: `${certificate.trimEnd()}\n${ca}`, ca };
  }

  #connected(socket: TLSSocket): void {
    socket.on("error", () => undefined); // it closes, which its request hears
    const node = this.#nodeOf(socket);
    if (node !== undefined) return this.#keep(node, socket);
    const from = addressOf(socket);
    const many = (this.#strangers.get(from) ?? 0) + 1;
    if (many > mostOfStranger) return void socket.destroy();
    this.#strangers.set(from, many);
    socket.once("close", () => {
      const left = (this.#strangers.get(from) ?? 1) - 1;
      if (left > 0) this.#strangers.set(from, left);
      else this.#strangers.delete(from);
    });
  }

  #keep(node: string, socket: TLSSocket): void {
    const sockets = this.#sockets.get(node) ?? new Set();
    this.#sockets.set(node, sockets.add(socket));
    socket.once("close", () => sockets.delete(socket));
  }

  /** Node of a connection: the authority signed its certificate, and the ledger says that it is that node's own. */
  #nodeOf(socket: TLSSocket): string | undefined {
    if (!socket.authorized) return undefined;
    const { node, fingerprint } = this.#shown.get(socket) ?? this.#read(socket);
    return this.#options.known(node)?.fingerprints.includes(fingerprint) ? node : undefined;
  }

  /** Reading a certificate costs more than a small request. */
  #read(socket: TLSSocket): PeerCertificate {
    const { subject, fingerprint256 = "" } = socket.getPeerCertificate();
    const node = typeof subject?.CN === "string" ? subject.CN : "";
    const shown = { node, fingerprint: fingerprint256.replaceAll(":", "").toLowerCase() };
    this.#shown.set(socket, shown);
    return shown;
  }

  async #answer(asked: IncomingMessage, answer: ServerResponse): Promise<void> {
    const socket = asked.socket as TLSSocket;
    const from = addressOf(socket);
    const [path = "", search = ""] = (asked.url ?? "").slice(1).split("?", 2);
    const route = this.#routes.get(path);
    // Checked with every request: a box may be removed while its connection is open.
    const node = this.#nodeOf(socket);
    if (node === undefined && route?.open !== true) {
      this.#tell(from, "a stranger was turned away", strangeness(socket));
      return turnAway(asked, answer, 403, {
        code: "no-member",
        problem: `this box is no member of the cluster (${strangeness(socket)})`,
      });
    }
    if (!route)
      return turnAway(asked, answer, 404, { code: "no-route", problem: `this box does not answer /${path}` });
    const gone = new AbortController();
    answer.once("close", () => gone.abort());
    try {
      const call: PeerCall = {
        node: node ?? "",
        from,
        query: new URLSearchParams(search),
        body: bounded(asked, node === undefined),
        signal: gone.signal,
      };
      await send(answer, await route.handler(call));
    } catch (error) {
      this.#options.log.warn("a box was not answered", { node: node ?? from, path, error });
      if (answer.headersSent) answer.destroy();
      else turnAway(asked, answer, 500, { code: "fault", problem: "the box could not answer" });
    }
  }

  /** Once a minute an address: a flood of strangers fills no disk. */
  #tell(from: string, event: string, why: string): void {
    const now = this.#options.clock.monotonic();
    if (now - (this.#toldOf.get(from) ?? Number.NEGATIVE_INFINITY) < tellStrangersEveryMs) return;
    if (this.#toldOf.size > 1_000) this.#toldOf.clear();
    this.#toldOf.set(from, now);
    this.#options.log.warn(event, { from, why });
  }
}

const addressOf = (socket: { remoteAddress?: string | undefined }): string =>
  (socket.remoteAddress ?? "").replace(/^::ffff:/, "");

const strangeness = (socket: TLSSocket): string =>
  socket.authorized
    ? "its certificate is not the one the ledger knows"
    : `no certificate of this cluster: ${String(socket.authorizationError ?? "none")}`;

/** Limits a request's body: little for a stranger, who only joins; for a node the handler sets the limit. */
async function* bounded(asked: IncomingMessage, stranger: boolean): AsyncGenerator<Uint8Array> {
  let length = 0;
  const most = stranger ? 64 * 1024 : Number.POSITIVE_INFINITY;
  for await (const chunk of asked as AsyncIterable<Uint8Array>) {
    length += chunk.length;
    if (length > most) throw new RangeError(`more than ${most} bytes were sent`);
    yield chunk;
  }
}

/** A request's JSON. Throws RangeError when it is too long, SyntaxError when it is none. */
export async function readJson<T>(body: AsyncIterable<Uint8Array>): Promise<T> {
  const parts: Uint8Array[] = [];
  let length = 0;
  for await (const part of body) {
    length += part.length;
    if (length > longestBody) throw new RangeError(`more than ${longestBody} bytes were sent`);
    parts.push(part);
  }
  return JSON.parse(Buffer.concat(parts).toString()) as T;
}

function turnAway(
  asked: IncomingMessage,
  answer: ServerResponse,
  status: number,
  why: { code: string; problem: string },
): void {
  asked.resume();
  answer.writeHead(status, { "content-type": "application/json", connection: "close" });
  answer.end(JSON.stringify(why));
}

async function send(
  answer: ServerResponse,
  { status = 200, headers = {}, body = {} }: PeerAnswer,
): Promise<void> {
  if (Symbol.asyncIterator in body) {
    answer.writeHead(status, headers);
    answer.flushHeaders();
    await pipeline(Readable.from(body as AsyncIterable<Uint8Array | string>), answer);
    return;
  }
  answer.writeHead(status, { "content-type": "application/json", ...headers });
  answer.end(JSON.stringify(body));
}
