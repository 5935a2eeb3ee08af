// The IPP listener: an HTTP/1.1 server that decodes requests, runs them and encodes the responses. A failing
// request does not affect others.

import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { TLSSocket } from "node:tls";
import { unknownAddress } from "#domain/access/network-address.ts";
import { type ClientNetwork, networkAllows } from "#domain/access/place-networks.ts";
import { defined } from "#domain/defined.ts";
import type { User } from "#domain/people/user.ts";
import { textOf } from "#ipp-protocol/build.ts";
import { BadMessage, encode, MessageReader, maxRequestHeaderBytes } from "#ipp-protocol/codec.ts";
import { isSuccess } from "#ipp-protocol/codes.ts";
import type { Message } from "#ipp-protocol/message.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Log } from "#runtime/logs/log.ts";
import type { RecordSecurityEvent } from "#runtime/logs/security-events.ts";
import { addressGroupOf } from "#runtime/network/address-group.ts";
import {
  clientAddressOf,
  clientUsesTls,
  crossesInClear,
  isReverseProxy,
  peerAddressOf,
  type ReverseProxies,
} from "#runtime/network/client-address.ts";
import { ConnectionLimiter } from "#runtime/network/connection-limiter.ts";
import type { ProxyWatch } from "#runtime/network/proxy-watch.ts";
import type { PaceLimits } from "#runtime/network/sender-pace.ts";
import type { Tls } from "#runtime/network/tls.ts";
import { languages } from "#words/index.ts";
import { SignIns } from "./basic-authentication.ts";
import { Body, ClientGone, type DrainLimits } from "./body.ts";
import { statusForClient } from "./client-quirks.ts";
import { type UnpackLimits, unpackLimits } from "./compression.ts";
import { chooseIppLanguage } from "./language.ts";
import { type Notify, openNotify } from "./notify/notify.ts";
import { authChallenge, runOperation } from "./operations.ts";
import type { OutsideCaller } from "./outside-access.ts";
import { type Arrival, findPublished, OutsideAdmission } from "./outside-admission.ts";
import { createIppPort } from "./port.ts";
import type { PrintService } from "./print-service-interface.ts";
import type { Connection, IppContext } from "./request-validation.ts";
import { buildResponseMessage, type IppResponse, statusResponse, toErrorResponse } from "./responses.ts";

export interface IppLimits extends PaceLimits {
  readonly connections: number;
  /**
   * Limit per client address. A print server that forwards jobs for a whole floor needs several connections,
   * but no client needs them all.
   */
  readonly connectionsPerAddress: number;
  /**
   * Timeout for a request's HTTP headers. On a new connection it includes the wait for the first request. It
   * is long because the test program ipptool opens a connection per test file and returns to the first one
   * last. Clients that hoard idle connections are stopped by the connection limits instead.
   */
  readonly headMs: number;
  /**
   * Idle time allowed between two requests on one connection. A client typically queries, prints, and queries
   * again.
   */
  readonly keepAliveMs: number;
  /** Time limit from the first byte of a body to the end of its attributes. */
  readonly attributesMs: number;
  /**
   * Limits for discarding the rest of a refused document. CUPS clients read the response only after sending
   * the whole document, and an earlier response breaks the connection.
   */
  readonly drain: DrainLimits;
  /**
   * A client that has not read its response within this time is disconnected. To read the largest response
   * (500 jobs, 1 MB) in time, a client needs 17 kB/s.
   */
  readonly answerMs: number;
  readonly unpack: UnpackLimits;
}

export const defaultIppLimits: IppLimits = {
  connections: 512,
  connectionsPerAddress: 64,
  headMs: 240_000,
  keepAliveMs: 30_000,
  attributesMs: 15_000,
  // The idle timeout is long because print servers and phones send each page as they render it. An old device
  // can take a minute or more to render a poster.
  idleMs: 120_000,
  minBytesPerSecond: 512,
  maxLagMs: 180_000,
  drain: { withinMs: 30_000, quietMs: 1_000 },
  answerMs: 60_000,
  unpack: unpackLimits,
};

export interface IppServerOptions {
  readonly service: PrintService;
  readonly clock: Clock;
  readonly log: Log;
  readonly limits?: Partial<IppLimits>;
  /** Certificate of the listener: with it the listener speaks ipps beside ipp. */
  readonly tls?: Tls;
  /** Whether every connection must begin with a TLS handshake. */
  readonly onlyTls?: boolean;
  /** Decides which devices may cross the network without TLS, and is told who uses it. By default all may. */
  readonly plainDevices?: { admit(address: string): boolean; noteEncrypted(address: string): void };
  readonly identity?: IppContext["identity"];
  readonly languages?: IppContext["languages"];
  readonly version?: string;
  readonly currency?: string;
  /**
   * The subscriptions, shared between the box's ipp and ipps listeners. If omitted, this server creates its
   * own.
   */
  readonly notify?: Notify;
  readonly ippsPort?: IppContext["ippsPort"];
  readonly web?: IppContext["web"];
  readonly recordSecurityEvent?: RecordSecurityEvent;
  /** Returns the reverse proxies that the settings name at present. */
  readonly proxies?: () => ReverseProxies;
  readonly proxyWatch?: ProxyWatch;
}

export interface IppServer {
  listen(host: string, port: number): Promise<{ port: number }>;
  close(): Promise<void>;
}

/** Size limit of a request's HTTP headers. Browsers and scanners stay below it. */
const maxHttpHeaderBytes = 16 * 1024;

const buildContext = (deps: IppServerOptions, notify: Notify, limits: IppLimits): IppContext => ({
  service: deps.service,
  clock: deps.clock,
  identity: deps.identity ?? (() => "quoin"),
  languages: deps.languages ?? (() => languages),
  version: deps.version ?? "0.0.0",
  currency: deps.currency ?? "EUR",
  unpack: limits.unpack,
  ...notify,
  ippsPort: deps.ippsPort ?? (() => undefined),
  web: deps.web ?? (() => undefined),
  recordSecurityEvent: deps.recordSecurityEvent ?? (() => undefined),
});

/** Creates a listener for ipp and, with `tls`, for ipps. */
export function createIppServer(deps: IppServerOptions): IppServer {
  const { clock, log } = deps;
  const notify = deps.notify ?? openNotify(deps.service, clock);
  const limits: IppLimits = { ...defaultIppLimits, ...deps.limits };
  const context = buildContext(deps, notify, limits);
  const signIns = new SignIns(deps.service, clock);
  const networkAt = (address: string): ClientNetwork =>
    deps.service.query({ name: "client-network", address: address || unknownAddress });
  const limiter = new ConnectionLimiter(limits.connectionsPerAddress, (address) => networkAt(address).shared);
  const { proxies = () => [] } = deps;
  const isFromProxy = (socket: Socket): boolean => isReverseProxy(peerAddressOf(socket), proxies());
  const admission = new OutsideAdmission(context);
  const handle = (request: IncomingMessage, response: ServerResponse, expects: boolean): void => {
    deps.proxyWatch?.observe(request, proxies());
    const address = clientAddressOf(request, proxies());
    // A proxy's connections carry the requests of many clients, so there each client's requests are counted.
    if (isFromProxy(request.socket) && !limiter.count(address, response))
      return sendText(response, 503, "Too many requests at once.\n", { connection: "close" });
    const exchange: Exchange = {
      request,
      response,
      expects,
      address,
      network: networkAt(address),
      secure: clientUsesTls(request, proxies()),
      published: findPublished(request, context),
      hasUnlistedProxy: request.headers["x-forwarded-for"] !== undefined && !isFromProxy(request.socket),
      isInClear: crossesInClear(request, proxies()),
      plainDevices: deps.plainDevices,
      context,
      limits,
      signIns,
      tls: deps.tls,
      log,
    };
    admitAndServe(exchange, admission).catch((error: unknown) => {
      log.error("ipp request failed", { error });
      request.socket.destroy();
    });
  };
  const serverOptions = {
    maxHeaderSize: maxHttpHeaderBytes,
    headersTimeout: limits.headMs,
    requestTimeout: 0,
    keepAliveTimeout: limits.keepAliveMs,
    connectionsCheckingInterval: Math.min(5_000, limits.headMs),
  };
  // The internet gets half of the connections, so that it cannot stop printing on the site.
  const outsiders = new ConnectionLimiter(limits.connections / 2);
  // Counts a connection before its TLS handshake.
  const admit = (socket: Socket): void => {
    if (isFromProxy(socket)) return;
    const peer = peerAddressOf(socket);
    if (networkAllows(networkAt(peer), "print")) limiter.admit(socket);
    else if (!limiter.count(addressGroupOf(peer), socket) || !outsiders.count("all", socket))
      socket.destroy();
  };
  const port = createIppPort({ ...deps, http: serverOptions, connections: limits.connections, admit });
  const server = port.http;
  server.on("request", (request, response) => handle(request, response, false));
  server.on("checkContinue", (request, response) => handle(request, response, true));
  server.on("clientError", (_error, socket) => {
    if (socket.writable)
      socket.end("HTTP/1.1 400 Bad Request\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
    else socket.destroy();
  });
  return {
    listen: port.listen,
    close: () => {
      if (!deps.notify) notify.close();
      return port.close();
    },
  };
}

interface Exchange extends Arrival {
  readonly response: ServerResponse;
  readonly expects: boolean;
  readonly hasUnlistedProxy: boolean;
  readonly outside?: OutsideCaller;
  readonly isInClear: boolean;
  readonly plainDevices: IppServerOptions["plainDevices"];
  readonly context: IppContext;
  readonly limits: IppLimits;
  readonly signIns: SignIns;
  readonly tls: Tls | undefined;
  readonly log: Log;
}

async function admitAndServe(exchange: Exchange, admission: OutsideAdmission): Promise<void> {
  const { response, network, context, hasUnlistedProxy } = exchange;
  // A proxy that the settings forgot must not give the whole internet the rights of its own network.
  const isInDoubt = hasUnlistedProxy && context.service.query({ name: "outside-printing" }) !== undefined;
  if (networkAllows(network, "print") && !isInDoubt) return serve(exchange);
  const refusal = await admission.admit(exchange, (outside) => serve({ ...exchange, outside }));
  if (refusal) sendText(response, refusal.status, refusal.sentence, { connection: "close" });
}

async function serve(exchange: Exchange): Promise<void> {
  const { request, response, address, secure, context, limits, signIns, plainDevices } = exchange;
  const path = (request.url ?? "/").split("?")[0];
  if (request.method === "GET" || request.method === "HEAD") {
    return path === "/"
      ? sendText(response, 200, "Quoin takes print jobs here, over IPP.\n")
      : sendText(response, 404, "There is nothing here.\n");
  }
  if (request.method !== "POST")
    return sendText(response, 405, "Only POST is possible here.\n", { allow: "GET, HEAD, POST" });
  if (!/^application\/ipp\s*(;|$)/i.test(request.headers["content-type"] ?? ""))
    return sendText(response, 415, "Only application/ipp is taken here.\n");
  const { authorization } = request.headers;
  if (secure) plainDevices?.noteEncrypted(address);
  const mustEncrypt = exchange.isInClear && plainDevices?.admit(address) === false;
  // Passwords are never requested or accepted without TLS (RFC 8010 §8).
  if (mustEncrypt || (!secure && authorization !== undefined))
    return sendText(response, 426, "Come again over ipps.\n", {
      upgrade: "TLS/1.2, HTTP/1.1",
      connection: "Upgrade",
    });
  const signedIn =
    authorization === undefined ? undefined : await signIns.userOf(request.socket, authorization, address);
  if (authorization !== undefined && signedIn === undefined) return sendUnauthorized(response);
  if (exchange.expects) response.writeContinue();
  const body = new Body(request, context.clock, limits);
  const connection = connectionOf(exchange, signedIn);
  try {
    const result = await handleIppRequest(body, connection, exchange);
    if (!(await body.drain(limits.drain))) response.setHeader("connection", "close");
    if (result === authChallenge) sendUnauthorized(response);
    else if (result === notIpp) sendText(response, 400, "This is no IPP request.\n");
    else {
      const bytes = encode(result);
      response.writeHead(200, {
        "content-type": "application/ipp",
        "content-length": bytes.length,
        "cache-control": "no-cache",
      });
      response.end(bytes);
      limitResponseTime(exchange);
      if (isSuccess(result.code)) body.free();
    }
  } catch (error) {
    // The client has disconnected, so there is nobody to respond to.
    if (!(error instanceof ClientGone)) throw error;
    request.socket.destroy();
  }
}

/**
 * Closes the connection if the client does not read the response in time, because unsent bytes tie up memory
 * and a connection.
 */
function limitResponseTime({ request: { socket }, response, context, limits }: Exchange): void {
  if (socket.writableLength === 0) return;
  const cancelTimeout = context.clock.after(limits.answerMs, () => socket.destroy());
  response.once("close", cancelTimeout);
}

/** Print-Job, Validate-Job and Create-Job. CUPS checks the certificate before these, but not when it browses. */
const jobOperations = [0x02, 0x04, 0x05];

function noteCupsJob(
  { request: { socket }, tls }: Exchange,
  connection: Connection,
  { code }: Message,
): void {
  if (!jobOperations.includes(code) || !connection.userAgent?.startsWith("CUPS/")) return;
  const shown = socket instanceof TLSSocket && socket.getX509Certificate();
  const host = connection.authority.toLowerCase().replace(/^\[|[\].]?:\d+$/g, "");
  if (shown) tls?.noteCupsJob?.(connection.address, host, shown);
}

/** Reads and runs one IPP request. Every error except ClientGone becomes a response. */
async function handleIppRequest(
  body: Body,
  connection: Connection,
  exchange: Exchange,
): Promise<Message | typeof authChallenge | typeof notIpp> {
  const { context, limits, log } = exchange;
  let message: Message | undefined;
  const toMessage = (response: IppResponse, request: Message): Message =>
    buildResponseMessage(
      { ...response, status: statusForClient(response.status, request.code, connection.userAgent) },
      request,
      chooseIppLanguage(context.languages(), textOf(request.groups[0], "attributes-natural-language")),
    );
  try {
    message = await readMessage(body, context.clock, limits.attributesMs);
    noteCupsJob(exchange, connection, message);
    const result = await runOperation(message, connection, body, context);
    return result === authChallenge ? authChallenge : toMessage(result, message);
  } catch (error) {
    if (body.gone) throw new ClientGone("the client went away", { cause: error });
    if (error instanceof BadMessage) {
      return error.opening === undefined
        ? notIpp
        : buildResponseMessage(statusResponse(error.status, error.sentence), error.opening, "en");
    }
    const { answer: response, known } = toErrorResponse(error);
    if (!known) log.error("ipp operation failed", { error, operation: message?.code });
    return message === undefined ? notIpp : toMessage(response, message);
  }
}

/** Marks a request that lacks even the eight header bytes needed for an IPP response. */
const notIpp = "nonsense";

async function readMessage(body: Body, clock: Clock, withinMs: number): Promise<Message> {
  const reader = new MessageReader(maxRequestHeaderBytes);
  const deadline = clock.monotonic() + withinMs;
  for (;;) {
    const chunk = await body.next(Math.max(1, deadline - clock.monotonic()));
    if (chunk === undefined) throw reader.truncationError();
    const decoded = reader.push(chunk);
    if (decoded === undefined) continue;
    body.giveBack(decoded.rest);
    return decoded.message;
  }
}

function connectionOf(
  { request, secure, address, published, outside }: Exchange,
  signedIn: User | undefined,
): Connection {
  const { localAddress = "localhost", localPort = 631 } = request.socket;
  const host = /^(?:[A-Za-z0-9.-]{1,253}|\[[0-9A-Fa-f:.%]{2,60}\])(:\d{1,5})?$/.exec(
    request.headers.host ?? "",
  );
  const localHost = localAddress.includes(":") ? `[${localAddress}]` : localAddress;
  const authority =
    host === null ? `${localHost}:${localPort}` : host[1] === undefined ? `${host[0]}:${localPort}` : host[0];
  const userAgent = request.headers["user-agent"];
  return {
    address,
    secure,
    path: request.url ?? "/",
    authority,
    ...(userAgent === undefined ? {} : { userAgent: userAgent.slice(0, 200) }),
    ...(secure &&
      published && { authority: `${published.host}:${published.port}`, publicPages: published.pages }),
    ...defined({ signedIn, outside }),
  };
}

function sendText(
  response: ServerResponse,
  status: number,
  sentence: string,
  headers: Record<string, string> = {},
): void {
  response.writeHead(status, {
    "content-type": "text/plain; charset=utf-8",
    "content-length": Buffer.byteLength(sentence),
    ...headers,
  });
  response.end(sentence);
}

const sendUnauthorized = (response: ServerResponse): void =>
  sendText(response, 401, "Sign in with your name and password.\n", {
    "www-authenticate": 'Basic realm="Quoin", charset="UTF-8"',
  });
