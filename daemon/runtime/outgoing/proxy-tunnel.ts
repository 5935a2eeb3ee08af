// Talks to the site's HTTP proxy: connects, signs in, opens a tunnel (RFC 9110 §9.3.6) and reads its refusals.
import { once } from "node:events";
import { request } from "node:http";
import { connect, type Socket } from "node:net";
import { ConnectionError, type ConnectionProblem } from "#domain/boxes/connection-failure.ts";
import { parseHostAndPort } from "../network/network-test.ts";
import type { ProxyRoute } from "./proxy-routing.ts";

type AnswerHeaders = Readonly<Record<string, string | string[] | undefined>>;

export const proxyHeadersOf = ({ authorization }: ProxyRoute): Readonly<Record<string, string>> =>
  authorization === undefined ? {} : { "proxy-authorization": authorization };

export async function connectToProxy({ proxy }: ProxyRoute, signal: AbortSignal): Promise<Socket> {
  try {
    const socket = connect({ ...parseHostAndPort(proxy, 80), signal }).on("error", () => undefined);
    await once(socket, "connect");
    return socket;
  } catch (error) {
    const { code = "", syscall } = error as NodeJS.ErrnoException;
    const problem = syscall === "getaddrinfo" ? "proxy-unknown" : "proxy-silent";
    throw new ConnectionError({ problem, host: proxy, detail: code });
  }
}

/** Asks the proxy to connect `socket` to `host`, which is HOST:PORT. Throws a `ConnectionError`. */
export async function openTunnel(socket: Socket, route: ProxyRoute, host: string): Promise<void> {
  const headers = { host, connection: "keep-alive", "user-agent": "Quoin", ...proxyHeadersOf(route) };
  const asking = request({ method: "CONNECT", path: host, headers, createConnection: () => socket }).end();
  const [answer] = await once(asking, "connect").catch(({ code = "" }: NodeJS.ErrnoException) => {
    throw new ConnectionError({ problem: "proxy-garbled", host: route.proxy, detail: code });
  });
  if (answer.statusCode >= 200 && answer.statusCode < 300) return;
  socket.destroy();
  throw toProxyRefusal(route, host, answer.statusCode, answer.headers);
}

/**
 * Says whether the proxy itself wrote an answer that seems to be the server's. When Squid inspects TLS, it grants
 * even a forbidden tunnel, and sends its refusal through it.
 */
export const isProxyAnswer = (status: number, headers: AnswerHeaders): boolean =>
  status === 407 || headers["x-squid-error"] !== undefined;

/** An ordinary web server answers CONNECT with one of these. */
const webServerStatuses: readonly number[] = [400, 404, 405, 501];

export function toProxyRefusal(
  route: ProxyRoute,
  host: string,
  status: number,
  headers: AnswerHeaders,
): ConnectionError {
  const refusal = (problem: ConnectionProblem, at: string, detail = `HTTP ${status}`): ConnectionError =>
    new ConnectionError({ problem, host: at, detail }, "ERR_PROXY_REFUSED");
  if (webServerStatuses.includes(status)) return refusal("proxy-garbled", route.proxy);
  if (status !== 407)
    return refusal(status >= 500 && status !== 511 ? "proxy-no-route" : "proxy-forbids", host);
  const methods = listMethods(String(headers["proxy-authenticate"] ?? ""));
  if (methods.length > 0 && !methods.some((method) => method.toLowerCase() === "basic"))
    return refusal("proxy-method", route.proxy, methods.slice(0, 4).join(", "));
  return refusal(route.authorization === undefined ? "proxy-sign-in" : "proxy-password", route.proxy);
}

/** Commas separate both the challenges of a header and the parameters of one challenge (RFC 9110 §11.7.1). */
const listMethods = (header: string): string[] =>
  header
    .replaceAll(/"[^"]*"/g, "")
    .split(",")
    .flatMap((part) => /^([\w-]{1,20})(?:$| +[^ =])/.exec(part.trim())?.[1] ?? []);
