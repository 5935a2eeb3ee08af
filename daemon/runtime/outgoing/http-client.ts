// The client for all requests to web servers: payment providers, clouds, webhooks, sign-in services, push
// services, certificate orders and updates. Each request has a connection of its own, a checked address, and
// limits of time and size.
import type { LookupFunction } from "node:net";
import type { Readable } from "node:stream";
import { getCACertificates } from "node:tls";
import type { Dispatcher } from "undici";
import type { Clock } from "../clock.ts";
import { assertJsonWithinLimits } from "../json-limits.ts";
import { readAtMost } from "../whole-body.ts";
import { chooseRoute, type HttpRoute, type RouteParts } from "./proxy-routing.ts";
import { loadSiteAuthorities } from "./site-authorities.ts";

export interface HttpRequest {
  readonly method: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array;
  /** A body that is too large for memory. The caller sets Content-Length. */
  readonly stream?: Readable;
  readonly signal?: AbortSignal | undefined;
  /**
   * For `send`, the limit for the whole exchange. For `open`, the limit until the response starts and for
   * each pause in its body. Defaults to ten seconds.
   */
  readonly timeoutMs?: number;
  /** How many redirects a GET follows. Defaults to none. */
  readonly maxRedirects?: number;
  /** An additional CA certificate (PEM) to trust for this request. */
  readonly authority?: string | undefined;
}

type HttpHeaders = Readonly<Record<string, string>>;

export interface HttpResponse {
  readonly status: number;
  /** Names are in lower case. */
  readonly headers: HttpHeaders;
  readonly text: string;
}

/**
 * A response with an unread body. The caller must limit its size, and either read it to the end or close it.
 */
export interface HttpStream {
  readonly status: number;
  readonly headers: HttpHeaders;
  readonly body: AsyncIterable<Uint8Array>;
  close(): void;
}

/**
 * Both methods throw errors with a `code`: a system or TLS code, `ETIMEDOUT`, `ERR_IP_BLOCKED`,
 * `ERR_PROXY_REFUSED` or `ERR_TOO_LARGE`.
 */
export interface HttpClient {
  /** Reads the whole response, of 1 MiB at most. */
  readonly send: (address: string, request: HttpRequest) => Promise<HttpResponse>;
  readonly open: (address: string, request: HttpRequest) => Promise<HttpStream>;
}

export interface HttpClientParts extends RouteParts {
  readonly clock: Pick<Clock, "after">;
}

const defaultTimeoutMs = 10_000;
/** Responses about payments, users or certificates are only a few kilobytes. */
const maxResponseBytes = 1024 * 1024;
const redirectStatuses: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);

const errorWith = (code: string, message: string): Error => Object.assign(new Error(message), { code });

export function createHttpClient(parts: HttpClientParts): HttpClient {
  const withDeadline = async <T>(
    request: HttpRequest,
    action: (signal: AbortSignal) => Promise<T>,
  ): Promise<T> => {
    const deadline = new AbortController();
    request.signal?.throwIfAborted();
    const abort = (): void => deadline.abort(request.signal?.reason);
    request.signal?.addEventListener("abort", abort);
    const expired = new Promise<never>((_, reject) =>
      deadline.signal.addEventListener("abort", () => reject(deadline.signal.reason)),
    );
    const cancel = parts.clock.after(request.timeoutMs ?? defaultTimeoutMs, () =>
      deadline.abort(errorWith("ETIMEDOUT", "the server does not answer in time")),
    );
    // Race against the deadline too, because a DNS lookup cannot be aborted.
    return Promise.race([action(deadline.signal), expired]).finally(() => {
      cancel();
      request.signal?.removeEventListener("abort", abort);
    });
  };
  return {
    open: (address, request) =>
      withDeadline(request, (signal) => followRedirects(parts, new URL(address), request, signal)),
    send: (address, request) =>
      withDeadline(request, async (signal) => {
        const stream = await followRedirects(parts, new URL(address), request, signal);
        const text = await readText(stream, maxResponseBytes);
        if (text === undefined) throw errorWith("ERR_TOO_LARGE", "the answer is too long");
        return { status: stream.status, headers: stream.headers, text };
      }),
  };
}

/** Reads a body as UTF-8 and closes it. Returns undefined if it is longer than `maxBytes`. */
export async function readText(stream: HttpStream, maxBytes: number): Promise<string | undefined> {
  try {
    return (await readAtMost(stream.body, maxBytes))?.toString();
  } finally {
    stream.close();
  }
}

/** Presents the client as `fetch`, for libraries that make their own requests and parse the JSON. */
export const asFetch =
  (client: HttpClient, options: Pick<HttpRequest, "timeoutMs" | "authority"> = {}) =>
  async (input: string | URL | Request, init?: object): Promise<Response> => {
    const request = new Request(input, init);
    const { status, headers, text } = await client.send(request.url, {
      ...options,
      method: request.method,
      headers: Object.fromEntries(request.headers),
      ...(request.body === null ? {} : { body: new Uint8Array(await request.arrayBuffer()) }),
    });
    assertJsonWithinLimits(text);
    return new Response(text === "" ? null : text, { status, headers });
  };

async function followRedirects(
  parts: RouteParts,
  url: URL,
  request: HttpRequest,
  signal: AbortSignal,
): Promise<HttpStream> {
  const stream = await exchange(parts, url, request, signal);
  const { method, maxRedirects = 0 } = request;
  const location = redirectStatuses.has(stream.status) ? stream.headers["location"] : undefined;
  if (location === undefined || method !== "GET" || maxRedirects === 0) return stream;
  stream.close();
  const next = new URL(location, url);
  const headers = next.origin === url.origin ? (request.headers ?? {}) : {};
  return followRedirects(parts, next, { ...request, headers, maxRedirects: maxRedirects - 1 }, signal);
}

async function exchange(
  parts: RouteParts,
  url: URL,
  request: HttpRequest,
  signal: AbortSignal,
): Promise<HttpStream> {
  if (url.protocol !== "https:" && url.protocol !== "http:")
    throw errorWith("ERR_INVALID_PROTOCOL", `${url.protocol} is not the web's`);
  if (url.protocol === "https:") loadSiteAuthorities();
  const dispatcher = await createDispatcher(await chooseRoute(parts, url), request);
  const close = (): void => void dispatcher.destroy().catch(() => undefined);
  try {
    const { statusCode, headers, body } = await dispatcher.request({
      origin: url.origin,
      path: `${url.pathname}${url.search}`,
      method: request.method,
      headers: { "user-agent": "Quoin", ...credentialsOf(url), ...request.headers },
      body: request.stream ?? request.body ?? null,
      // Asks for `Connection: close`.
      reset: true,
      headersTimeout: 0,
      bodyTimeout: request.timeoutMs ?? defaultTimeoutMs,
      signal,
    });
    body.on("error", () => undefined).once("close", close);
    const joined = Object.entries(headers).map(([name, value]) => [name, [value ?? []].flat().join(", ")]);
    return {
      status: statusCode,
      headers: Object.fromEntries(joined),
      body,
      close: () => void body.destroy(),
    };
  } catch (error) {
    close();
    throw explainProxyError(error as Error);
  }
}

/** Turns a user name and password in a URL into a Basic authentication header. */
function credentialsOf({ username, password }: URL): HttpHeaders {
  if (username === "" && password === "") return {};
  const pair = `${decodeURIComponent(username)}:${decodeURIComponent(password)}`;
  return { authorization: `Basic ${Buffer.from(pair).toString("base64")}` };
}

function explainProxyError(error: Error): Error {
  const status = /^Proxy (?:response|Authentication Required) \((\d+)\)/.exec(error.message)?.[1];
  return status === undefined
    ? error
    : errorWith("ERR_PROXY_REFUSED", `the proxy refuses this address (status ${status})`);
}

async function createDispatcher(
  route: HttpRoute,
  { authority, timeoutMs = defaultTimeoutMs }: HttpRequest,
): Promise<Dispatcher> {
  // Loaded lazily, because many boxes never make a request.
  const { Agent, ProxyAgent } = await import("undici");
  const trust = authority === undefined ? {} : { ca: [...getCACertificates(), authority] };
  const options = { allowH2: false, connectTimeout: timeoutMs };
  if ("proxy" in route) return new ProxyAgent({ ...options, uri: route.proxy, requestTls: trust });
  const lookup: LookupFunction = (_host, _options, callback) =>
    queueMicrotask(() => callback(null, [...route.addresses]));
  return new Agent({ ...options, connect: { ...trust, lookup, autoSelectFamily: true } });
}
